import type { Metadata } from 'next';
import { AuditPage } from '@/components/audit/audit-page';
import { pageTitle } from '../../page-title';
import { ValueChange } from '../value-change';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('audit');
}

export default function Page() {
  return <AuditPage valueChange={ValueChange} />;
}
