import type { Metadata } from 'next';
import { ClientsTabs } from '@/components/layout/page-tabs';
import { LocksPage } from '@/components/locks/locks-page';
import { pageTitle } from '../../page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('locks');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  const cluster = decodeURIComponent((await params).cluster);
  return <LocksPage cluster={cluster} tabs={<ClientsTabs cluster={cluster} page="locks" />} />;
}
