import type { Metadata } from 'next';
import { PasswordPage } from '@/components/settings/users/password-page';
import { pageTitle } from '../../c/page-title';
import { withLogin } from '../with-login';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('password');
}

export default function Page() {
  return withLogin(<PasswordPage />);
}
