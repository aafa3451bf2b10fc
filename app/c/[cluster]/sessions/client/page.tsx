import type { Metadata } from 'next';
import { pageTitle } from '../../../page-title';
import { ClientWithChanges } from './client-with-changes';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('sessions');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <ClientWithChanges cluster={decodeURIComponent((await params).cluster)} />;
}
