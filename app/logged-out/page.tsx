import type { Metadata } from 'next';
import { headers } from 'next/headers';
import { redirect } from 'next/navigation';
import { LoggedOutPage } from '@/components/account/logged-out-page';
import { HomeBar } from '@/components/layout/home-bar';
import { pagePaths } from '@/lib/queries/paths';
import { pageVisitor } from '@/lib/services/entry/login/page-visitor';
import { pageTitle } from '../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('loggedOut');
}

interface PageProps {
  readonly searchParams: Promise<{ readonly cause?: unknown }>;
}

export default async function Page({ searchParams }: PageProps) {
  const isRevoked = (await searchParams).cause === 'revoked';
  // A tab that wakes late must not say "logged out" while somebody has logged in since.
  if (isRevoked && pageVisitor(await headers()).visitor.person !== null) redirect(pagePaths.home());
  return (
    <>
      <HomeBar />
      <LoggedOutPage isRevoked={isRevoked} />
    </>
  );
}
