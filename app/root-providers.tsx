'use client';

import { startTransition, use, useEffect, useReducer, useState } from 'react';
import { Providers, type ProvidersProps } from '@/components/layout/providers';
import { lastFailedUrl, reportFailedLoad, TextsLoadError, withdrawFailedLoad } from '@/lib/base/failed-loads';
import type { Messages } from '@/lib/i18n/messages';
import { takeEarlyResponse } from '@/lib/queries/early-responses';
import { serverMessages } from './server-messages';

const catalogues = new Map<string, Promise<Messages | TextsLoadError>>();

async function load(url: string): Promise<Messages | TextsLoadError> {
  try {
    const response = (await takeEarlyResponse(url))?.response ?? (await fetch(url));
    if (!response.ok) throw new Error(`HTTP status ${response.status}`);
    return (await response.json()) as Messages;
  } catch (cause) {
    lastFailedUrl.set(url);
    return new TextsLoadError(`The texts at ${url} could not be loaded: ${String(cause)}`, { cause });
  }
}

/** Returns the catalogue at the URL. The page keeps its present HTML until the browser has it. */
function useMessagesAt(url: string): Messages | TextsLoadError {
  if (typeof window === 'undefined') return serverMessages().get(url)!;
  if (!catalogues.has(url)) catalogues.set(url, load(url));
  return use(catalogues.get(url)!);
}

interface RootProvidersProps extends Omit<ProvidersProps, 'messages'> {
  readonly messagesUrl: string;
}

/** The texts are a file of their own, which the browser keeps. They are larger than all the rest of a page's HTML. */
export function RootProviders({ messagesUrl, locale, ...props }: RootProvidersProps) {
  const loaded = useMessagesAt(messagesUrl);
  // If another language fails to load, the page keeps its present one, and so its input.
  const [shown, setShown] = useState(loaded instanceof TextsLoadError ? null : { locale, messages: loaded });
  if (!(loaded instanceof TextsLoadError) && loaded !== shown?.messages)
    setShown({ locale, messages: loaded });
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (!(loaded instanceof TextsLoadError)) return;
    const retry = (): void => {
      catalogues.delete(messagesUrl);
      startTransition(renderAgain);
    };
    reportFailedLoad(loaded, retry);
    return () => withdrawFailedLoad(retry);
  }, [loaded, messagesUrl]);
  if (shown === null) throw loaded as TextsLoadError;
  return <Providers {...props} {...shown} />;
}
