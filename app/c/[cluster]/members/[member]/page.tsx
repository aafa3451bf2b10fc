import type { Metadata } from 'next';
import { pageTitle } from '../../../page-title';
import { MemberClient } from './member-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('members');
}

interface PageProps {
  readonly params: Promise<{ readonly cluster: string; readonly member: string }>;
}

export default async function Page({ params }: PageProps) {
  const { cluster, member } = await params;
  return <MemberClient cluster={decodeURIComponent(cluster)} member={decodeURIComponent(member)} />;
}
