'use client';

import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';

export interface PathLine {
  readonly path: string;
  readonly note?: string | null;
  readonly href?: string | undefined;
}

/** A scrollable list of paths, each with an optional note before it. */
export function PathList({
  label,
  paths,
}: {
  readonly label: string;
  readonly paths: readonly (PathLine | string)[];
}) {
  return (
    <ul
      aria-label={label}
      tabIndex={0}
      className="mt-1 max-h-28 overflow-auto rounded-base bg-sunken px-2 py-1 font-mono text-xs"
    >
      {paths
        .map((line): PathLine => (typeof line === 'string' ? { path: line } : line))
        .map(({ path, note, href }, index) => (
          <li key={`${index} ${path}`} className="flex flex-wrap gap-x-2">
            {note && <span className="max-w-full shrink-0 text-ink-3">{note}</span>}
            <span className="min-w-0 break-all">
              {href === undefined ? (
                <ReadablePath path={path} />
              ) : (
                <Link href={href} className="link">
                  <ReadablePath path={path} />
                </Link>
              )}
            </span>
          </li>
        ))}
    </ul>
  );
}
