import type { Metadata } from 'next';
import { PermissionsPage } from '@/components/account/permissions-page';
import { pageTitle } from '../../c/page-title';
import { withLogin } from '../with-login';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('rights');
}

export default function Page() {
  return withLogin(<PermissionsPage />);
}
