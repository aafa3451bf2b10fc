import type { Metadata } from 'next';
import { WatchesPage } from '@/components/watches/watches-page';
import { pageTitle } from '../../page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('watches');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <WatchesPage cluster={decodeURIComponent((await params).cluster)} />;
}
