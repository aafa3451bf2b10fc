import type { Metadata } from 'next';
import { ClientsTabs } from '@/components/layout/page-tabs';
import { SessionsPage } from '@/components/sessions/sessions-page';
import { pageTitle } from '../../page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('sessions');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  const cluster = decodeURIComponent((await params).cluster);
  return <SessionsPage cluster={cluster} tabs={<ClientsTabs cluster={cluster} page="sessions" />} />;
}
