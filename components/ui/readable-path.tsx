'use client';

import { useCallback } from 'react';
import { clockOf } from '@/lib/base/format';
import { distinctNames } from './neighbours';
import { readablePath, shortenUrls, shortPath } from '@/lib/base/readable-names';
import { useDisplay } from './display';
import { FittedPath } from './fitted-path';
import { isDecoded, storedProps, useListed, useOtherPaths, useShownPath } from './use-shown-path';
import { VisibleText } from './visible-text';

/** Returns a function that makes a path or a name readable for a plain text: a title, a toast or a label. */
export function useReadablePath(): (path: string) => string {
  const { zone } = useDisplay();
  return useCallback((path: string) => readablePath(path, clockOf(zone)), [zone]);
}

/** Returns a function that shortens the encoded names in a sentence that the server wrote. */
export function useReadableText(): (text: string) => string {
  const { zone } = useDisplay();
  return useCallback((text: string) => shortenUrls(text, clockOf(zone)), [zone]);
}

export interface ReadablePathProps {
  /** A path, a relative path or a name, as it is stored. */
  readonly path: string;
  /** Fits it on one line in the mono face. Otherwise it is inline text in the surrounding style. */
  readonly truncate?: boolean;
}

/** A znode's path or name, decoded and short. Hovering shows all of it, decoded and as stored. Copying copies the stored text. */
export function ReadablePath({ path, truncate = false }: ReadablePathProps) {
  if (!truncate) return <InlinePath path={path} />;
  const arrow = path.indexOf(' → ');
  if (arrow < 0) return <FittedPath path={path} />;
  return (
    // Unlike a flex row, a grid shortens the longer path first.
    <span className="grid grid-cols-[minmax(0,max-content)_auto_minmax(0,max-content)] justify-start font-mono text-xs whitespace-pre">
      <FittedPath path={path.slice(0, arrow)} />
      {' → '}
      <FittedPath path={path.slice(arrow + 3)} />
    </span>
  );
}

function InlinePath({ path }: Pick<ReadablePathProps, 'path'>) {
  const clock = clockOf(useDisplay().zone);
  const own = useShownPath(path);
  useListed(isDecoded(own) ? own : null);
  const others = useOtherPaths(isDecoded(own));
  // This text is not fitted to its room, so a long encoded name is clipped.
  const names = distinctNames(own, others).map((name, level) => {
    const stored = own.stored[level]!;
    if (name === stored && own.shown[level] !== stored) return stored;
    return shortPath(stored, clock) + name.slice(own.shown[level]!.length);
  });
  const shown = (path.startsWith('/') && path !== '/' ? '/' : '') + names.join('/');
  if (shown === path) return <VisibleText text={path} />;
  return (
    <span className="explained" {...storedProps(path, clock)}>
      <VisibleText text={shown} />
    </span>
  );
}
