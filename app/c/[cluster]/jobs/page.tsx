import type { Metadata } from 'next';
import { pageTitle } from '../../page-title';
import { JobsWithDialogs } from './jobs-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('jobs');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <JobsWithDialogs cluster={decodeURIComponent((await params).cluster)} />;
}
