import type { Metadata } from 'next';
import { RolesPage } from '@/components/settings/roles-page';
import { withLogin } from '../../account/with-login';
import { pageTitle } from '../../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('roles');
}

export default function Page() {
  return withLogin(<RolesPage />);
}
