'use client';

import { useMutation } from '@tanstack/react-query';
import { request } from './fetcher';

/** The console may have to read a whole backup before it can answer. */
const checkMs = 300_000;

export interface Downloads {
  /** Why the last one was refused. */
  readonly error: Error | null;
  /** The properties of a link to a route that takes `downloadQuery`. */
  readonly linkTo: (href: string) => {
    readonly href: string;
    readonly download: true;
    readonly onClick: (event: { preventDefault(): void }) => void;
  };
}

/** For links to files that the console may refuse. */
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
