import type { Metadata } from 'next';
import { UsagePage } from '@/components/usage/usage-page';
import { pageTitle } from '../../page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('usage');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <UsagePage cluster={decodeURIComponent((await params).cluster)} />;
}
