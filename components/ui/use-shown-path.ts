'use client';

import { useLayoutEffect, useMemo, useSyncExternalStore, type ClipboardEvent } from 'react';
import { clockOf } from '@/lib/base/format';
import type { ShownPath } from './neighbours';
import { readableName, summaryName, utcClock, type Clock } from '@/lib/base/readable-names';
import { Store } from '@/lib/base/store';
import { useDisplay } from './display';

/** Each row of a list compares itself with the same neighbours, and decoding a long URL is slow. */
let decoded = { clock: utcClock, names: new Map<string, string>() };
const decodedMax = 2_000;

function shownName(name: string, clock: Clock): string {
  if (decoded.clock !== clock || decoded.names.size > decodedMax) decoded = { clock, names: new Map() };
  if (!decoded.names.has(name)) decoded.names.set(name, summaryName(name, clock));
  return decoded.names.get(name)!;
}

export function shownPathOf(path: string, clock: Clock): ShownPath {
  const stored = path === '/' ? [path] : path.replace(/^\//, '').split('/');
  return { path, stored, shown: stored.map((name) => shownName(name, clock)) };
}

export function useShownPath(path: string): ShownPath {
  const { zone } = useDisplay();
  return useMemo(() => shownPathOf(path, clockOf(zone)), [path, zone]);
}

export const isDecoded = ({ stored, shown }: ShownPath): boolean =>
  shown.some((name, at) => name !== stored[at]);

/** All rendered paths. Each adds itself, so no list has to pass them down. */
const rendered = new Set<ShownPath>();
const none: readonly ShownPath[] = [];
const published = new Store(none);
let isStale = false;

/** Many rows mount in one commit, and are published together. */
function publish(): void {
  if (isStale) return;
  isStale = true;
  queueMicrotask(() => {
    isStale = false;
    published.set([...rendered]);
  });
}

/** Counts the path among those on the page. */
export function useListed(own: ShownPath | null): void {
  useLayoutEffect(() => {
    if (own === null) return;
    rendered.add(own);
    publish();
    return () => {
      rendered.delete(own);
      publish();
    };
  }, [own]);
}

/** Returns the paths on the page. Only a path that needs them renders again when they change. */
export function useOtherPaths(isNeeded: boolean): readonly ShownPath[] {
  return useSyncExternalStore(
    published.subscribe,
    () => (isNeeded ? published.get() : none),
    () => none,
  );
}

export interface StoredProps {
  readonly title: string;
  readonly onCopy: (event: ClipboardEvent<HTMLElement>) => void;
}

/** Returns the tooltip and the copy handler of a path that is not shown as it is stored. */
export function storedProps(path: string, clock: Clock): StoredProps {
  const readable = path
    .split('/')
    .map((name) => readableName(name, clock))
    .join('/');
  return { title: readable === path ? path : `${readable}\n${path}`, onCopy: copier(path) };
}

/** A short name is useless in a command or a configuration, so a selection of all of it copies the stored text. */
const copier = (path: string) => (event: ClipboardEvent<HTMLElement>) => {
  const selected = (getSelection()?.toString() ?? '').replace(/\s/g, '');
  const shown = (event.currentTarget.querySelector('bdi') ?? event.currentTarget).textContent;
  if (selected !== shown.replace(/\s/g, '')) return;
  event.clipboardData.setData('text/plain', path);
  event.preventDefault();
};
