'use client';

import { use } from 'react';
import { Providers, type ProvidersProps } from '@/components/layout/providers';
import type { Messages } from '@/lib/i18n/messages';
import { takeEarlyResponse } from '@/lib/queries/early-responses';
import { serverMessages } from './server-messages';

const catalogues = new Map<string, Promise<Messages>>();

async function load(url: string): Promise<Messages> {
  const response = (await takeEarlyResponse(url))?.response ?? (await fetch(url));
  if (!response.ok)
    throw new Error(`The texts at ${url} could not be loaded: HTTP status ${response.status}.`);
  return (await response.json()) as Messages;
}

/** Returns the catalogue at the URL. The page keeps its present HTML until the browser has it. */
function useMessagesAt(url: string): Messages {
  if (typeof window === 'undefined') return serverMessages().get(url)!;
  if (!catalogues.has(url)) catalogues.set(url, load(url));
  return use(catalogues.get(url)!);
}

interface RootProvidersProps extends Omit<ProvidersProps, 'messages'> {
  readonly messagesUrl: string;
}

/** The texts are a file of their own, which the browser keeps. They are larger than all the rest of a page's HTML. */
export function RootProviders({ messagesUrl, ...props }: RootProvidersProps) {
  return <Providers {...props} messages={useMessagesAt(messagesUrl)} />;
}
