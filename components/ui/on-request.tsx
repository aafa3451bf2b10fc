'use client';

import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';

/** A read that puts load on the members, and so may need the user's request. */

interface Read {
  readonly isPending: boolean;
  readonly error: Error | null;
  mutate(): void;
}

/** Renders its children once the data has been read. Until then, pass `false` as the children. */
export function OnRequest(props: {
  readonly query: { readonly isPending: boolean; readonly error: Error | null; refetch(): unknown };
  readonly read: Read;
  /** The prompt to show if the page waits for the user. Null if it reads automatically. */
  readonly prompt: {
    readonly icon: LucideIcon;
    readonly title: string;
    readonly next: string;
    readonly action: string;
  } | null;
  readonly skeletonClassName?: string;
  readonly children: ReactNode | false;
}) {
  const { query, read, prompt, skeletonClassName = 'h-96', children } = props;
  return (
    <>
      {read.error !== null && <ErrorNote error={read.error} />}
      {children !== false ? (
        children
      ) : query.error !== null ? (
        <ErrorState error={query.error} onRetry={() => void query.refetch()} />
      ) : prompt !== null && !query.isPending && !read.isPending ? (
        <EmptyState
          icon={prompt.icon}
          title={prompt.title}
          actions={
            <Button tone="primary" onClick={() => read.mutate()}>
              {prompt.action}
            </Button>
          }
        >
          {prompt.next}
        </EmptyState>
      ) : (
        read.error === null && <Skeleton className={skeletonClassName} />
      )}
    </>
  );
}
