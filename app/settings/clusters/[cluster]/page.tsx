import type { Metadata } from 'next';
import { CredentialsPage } from '@/components/settings/form/credentials-page';
import { EditClusterPage } from '@/components/settings/form/form-pages';
import { pageTitle } from '../../../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('editCluster');
}

interface PageProps {
  readonly params: Promise<{ readonly cluster: string }>;
  readonly searchParams: Promise<{ readonly credentials?: string | string[] }>;
}

export default async function Page({ params, searchParams }: PageProps) {
  const id = decodeURIComponent((await params).cluster);
  const { credentials: path } = await searchParams;
  return typeof path === 'string' ? <CredentialsPage id={id} path={path} /> : <EditClusterPage id={id} />;
}
