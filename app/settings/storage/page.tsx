import type { Metadata } from 'next';
import { StoragePage } from '@/components/settings/storage/storage-page';
import { pageTitle } from '../../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('storage');
}

export default function Page() {
  return <StoragePage />;
}
