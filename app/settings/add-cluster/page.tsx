import type { Metadata } from 'next';
import { ConnectPage } from '@/components/settings/connect/connect-page';
import { pageTitle } from '../../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('addCluster');
}

export default function Page() {
  return <ConnectPage />;
}
