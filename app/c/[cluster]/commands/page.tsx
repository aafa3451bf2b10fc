import type { Metadata } from 'next';
import { pageTitle } from '../../page-title';
import { CommandsWithTerminal } from './commands-client';

export function generateMetadata(): Promise<Metadata> {
  return pageTitle('commands');
}

export default async function Page({ params }: { readonly params: Promise<{ readonly cluster: string }> }) {
  return <CommandsWithTerminal cluster={decodeURIComponent((await params).cluster)} />;
}
