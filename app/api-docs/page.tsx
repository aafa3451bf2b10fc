import type { Metadata } from 'next';
import { ApiPage } from '@/components/api-docs/api-page';
import { pageTitle } from '../c/page-title';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('api');
}

export default function Page() {
  return <ApiPage />;
}
