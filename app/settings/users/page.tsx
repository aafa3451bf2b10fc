import type { Metadata } from 'next';
import { UsersPage } from '@/components/settings/users/users-page';
import { withLogin } from '../../account/with-login';
import { pageTitle } from '../../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('users');
}

export default function Page() {
  return withLogin(<UsersPage />);
}
