import type { Metadata } from 'next';
import { TokensPage } from '@/components/tokens/tokens-page';
import { pageTitle } from '../../c/page-title';
import { withLogin } from '../with-login';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('tokens');
}

export default function Page() {
  return withLogin(<TokensPage />);
}
