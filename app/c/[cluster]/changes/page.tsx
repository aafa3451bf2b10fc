import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { pagePaths } from '@/lib/queries/paths';
import { pageTitle } from '../../page-title';
import { ChangesWithPlans } from './changes-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('changes');
}

type Query = Readonly<Record<string, string | string[] | undefined>>;

interface PageProps {
  readonly params: Promise<{ readonly cluster: string }>;
  readonly searchParams: Promise<Query>;
}

/** Released addresses of this page also show jobs and watches, which have addresses of their own. */
function movedTo(cluster: string, { view, opened, watch, ...filters }: Query): string | null {
  if (typeof opened === 'string') return pagePaths.jobs(cluster, opened);
  if (view === 'jobs') return pagePaths.jobs(cluster);
  // An address with a filter was copied for its list, and had its watches added automatically.
  if (typeof watch !== 'string' || Object.keys(filters).length > 0) return null;
  return `${pagePaths.watches(cluster)}?${new URLSearchParams({ watch }).toString()}`;
}

export default async function Page({ params, searchParams }: PageProps) {
  const cluster = decodeURIComponent((await params).cluster);
  const moved = movedTo(cluster, await searchParams);
  if (moved !== null) redirect(moved);
  return <ChangesWithPlans cluster={cluster} />;
}
