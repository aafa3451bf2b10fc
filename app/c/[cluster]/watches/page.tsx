import type { Metadata } from 'next';
import { pageTitle } from '../../page-title';
import { WatchesWithDialogs } from './watches-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('watches');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <WatchesWithDialogs cluster={decodeURIComponent((await params).cluster)} />;
}
