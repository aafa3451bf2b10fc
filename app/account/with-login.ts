import { headers } from 'next/headers';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { pagePaths } from '@/lib/queries/paths';
import { pageVisitor } from '@/lib/services/entry/login/page-visitor';

export const hasLogin = async (): Promise<boolean> => pageVisitor(await headers()).visitor.needsLogin;

/** Returns a page about users and their permissions. Without a login there are none, so it opens Access instead. */
export async function withLogin(page: ReactNode): Promise<ReactNode> {
  if (!(await hasLogin())) redirect(pagePaths.access());
  return page;
}
