import type { Metadata } from 'next';
import { ChecksPage } from '@/components/checks/checks-page';
import { pageTitle } from '../../page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('checks');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <ChecksPage cluster={decodeURIComponent((await params).cluster)} />;
}
