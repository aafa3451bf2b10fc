import type { Metadata } from 'next';
import { pageTitle } from '../../page-title';
import { ChangesWithPlans } from './changes-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('changes');
}

interface PageProps {
  readonly params: Promise<{ readonly cluster: string }>;
}

export default async function Page({ params }: PageProps) {
  const cluster = decodeURIComponent((await params).cluster);
  return <ChangesWithPlans cluster={cluster} />;
}
