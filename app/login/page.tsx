import type { Metadata } from 'next';
import { headers } from 'next/headers';
import { redirect } from 'next/navigation';
import { LoginPage } from '@/components/account/login-page';
import { HomeBar } from '@/components/layout/home-bar';
import { safeRedirectPath } from '@/lib/base/redirect-path';
import { storedLoginError } from '@/lib/services/entry/login/login-errors';
import { pageVisitor } from '@/lib/services/entry/login/page-visitor';
import { pageTitle } from '../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('login');
}

export interface LoginRouteProps {
  readonly searchParams: Promise<Readonly<Record<string, string | string[] | undefined>>>;
}

export default async function Page({ searchParams }: LoginRouteProps) {
  const { next, fault } = await searchParams;
  const target = safeRedirectPath(typeof next === 'string' ? next : null);
  const { visitor } = pageVisitor(await headers());
  if (!visitor.needsLogin || visitor.person !== null) redirect(target);
  return (
    <>
      <HomeBar />
      <LoginPage next={target} fault={storedLoginError(typeof fault === 'string' ? fault : undefined)} />
    </>
  );
}
