import type { Metadata } from 'next';
import { pageTitle } from '../../page-title';
import { OverviewClient } from './overview-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('overview');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <OverviewClient cluster={decodeURIComponent((await params).cluster)} />;
}
