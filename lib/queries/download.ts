'use client';

import { useMutation } from '@tanstack/react-query';
import { request } from './fetcher';

/** The console may have to read a whole backup before it can answer. */
const checkMs = 300_000;

export interface Downloads {
  /** The error of the last download's check. */
  readonly error: Error | null;
  /** Returns the props of a link to a route that accepts `downloadQuery`. */
  readonly linkTo: (href: string) => {
    readonly href: string;
    readonly download: true;
    readonly onClick: (event: { preventDefault(): void }) => void;
  };
}

/** Checks a download before starting it, so that the page can show the error if the console rejects it. */
export function useDownloads(): Downloads {
  const { error, mutate, isPending, variables } = useMutation({
    mutationFn: (href: string) => request(`${href}?check=1`, { timeoutMs: checkMs }),
    onSuccess: (_, href) => Object.assign(document.createElement('a'), { href, download: '' }).click(),
  });
  const linkTo: Downloads['linkTo'] = (href) => ({
    href,
    download: true,
    onClick(event) {
      event.preventDefault();
      if (!isPending || variables !== href) mutate(href);
    },
  });
  return { error, linkTo };
}
