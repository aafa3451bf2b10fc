'use client';

import { useCallback, type ClipboardEvent, type ClipboardEventHandler } from 'react';
import { clockOf } from '@/lib/base/format';
import {
  checksumAtEnd,
  distinctName,
  readableName,
  readablePath,
  shortenUrls,
  shortPath,
  type Clock,
} from '@/lib/base/readable-names';
import { useDisplay } from './display';
import { indexOfMatch, NodeName } from './node-name';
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
  /** The paths shown near it, at most about a screenful. Truncation keeps the part that differs from them. */
  readonly among?: readonly string[];
  /** The number of trailing characters to dim when it is truncated. */
  readonly quiet?: number;
  /** The text to mark when it is truncated, in lower case. */
  readonly match?: string;
}

/** A znode's path or name, decoded and short. Hovering shows all of it, decoded and as stored. Copying copies the stored text. */
export function ReadablePath({
  path,
  truncate = false,
  among = [],
  quiet = 0,
  match = '',
}: ReadablePathProps) {
  const clock = clockOf(useDisplay().zone);
  const shown = distinctName(path, among, clock);
  const isDecoded = shown !== path;
  const checksum = isDecoded ? (checksumAtEnd.exec(shown)?.[0].length ?? 0) : 0;
  const stored = isDecoded ? storedProps(path, clock) : {};
  if (truncate) {
    // A name that stays encoded must be compared with the stored names.
    const others = shown === shortPath(path, clock) ? among.map((other) => shortPath(other, clock)) : among;
    // A match that the short name omits is added before the checksum.
    const source = indexOfMatch(shown, match) < 0 ? storedProps(path, clock).title : '';
    const at = indexOfMatch(source, match);
    const omitted = source !== '' && at >= 0 ? ` …${source.slice(at, at + match.length)}` : '';
    const end = shown.length - checksum;
    const name = shown.slice(0, end) + omitted + shown.slice(end);
    const quietFrom = name.length - (checksum || quiet);
    return <NodeName {...{ name, others, isDecoded, quietFrom, match }} {...stored} />;
  }
  if (!isDecoded) return <VisibleText text={path} />;
  return (
    <span className="explained" {...stored}>
      <VisibleText text={shown} />
    </span>
  );
}

/** Returns the tooltip and the copy handler of a path that is not shown as it is stored. */
export function storedProps(
  path: string,
  clock: Clock,
): { title: string; onCopy: ClipboardEventHandler<HTMLElement> } {
  const names = path.split('/').map((name) => readableName(name, clock));
  return { title: `${names.join('/')}\n${path}`, onCopy: copier(path) };
}

/** A short name is useless in a command or a configuration, so a selection of all of it copies the stored text. */
const copier = (path: string) => (event: ClipboardEvent<HTMLElement>) => {
  const selected = (getSelection()?.toString() ?? '').replace(/\s/g, '');
  const shown = (event.currentTarget.querySelector('.sr-only') ?? event.currentTarget).textContent;
  if (selected !== shown.replace(/\s/g, '')) return;
  event.clipboardData.setData('text/plain', path);
  event.preventDefault();
};
