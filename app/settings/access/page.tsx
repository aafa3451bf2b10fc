import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { AccessPage } from '@/components/settings/access-page';
import { pagePaths } from '@/lib/queries/paths';
import { hasLogin } from '../../account/with-login';
import { pageTitle } from '../../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('access');
}

export default async function Page() {
  // A user who followed the page's steps reloads it after the restart.
  if (await hasLogin()) redirect(pagePaths.rights());
  return <AccessPage />;
}
