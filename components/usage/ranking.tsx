'use client';

import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Panel } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { ShareBar } from './cells';
import { DrillLink, PathLinks } from './path-links';
import type { UsageUrlState } from './use-usage-url-state';

const firstRows = 5;

export interface RankedRow {
  readonly path: string;
  readonly hasChildren: boolean;
  /** The length of its bar, relative to the other rows. */
  readonly weight: number;
  readonly figure: ReactNode;
  readonly detail: ReactNode;
}

export interface RankingProps {
  readonly cluster: string;
  readonly url: UsageUrlState;
  readonly title: string;
  readonly hint?: string;
  readonly color: string;
  readonly rows: readonly RankedRow[];
  readonly actions?: ReactNode;
  /** Shown if there are no rows. */
  readonly empty: ReactNode;
  readonly footnote?: ReactNode;
  /** Describes what the rows omit. It is shown only below all of them. */
  readonly omitted?: ReactNode;
}

/** A short list of paths, the largest first. */
export function Ranking({ cluster, url, title, color, rows, actions, empty, ...notes }: RankingProps) {
  const t = useTranslations('usage.lists');
  const [isOpen, setIsOpen] = useState(false);
  const footnote =
    notes.footnote ?? (rows.length > 0 && (isOpen || rows.length <= firstRows) && notes.omitted);
  const most = Math.max(1, ...rows.map(({ weight }) => weight));
  return (
    <Panel flush title={title} hint={notes.hint} actions={actions}>
      {rows.length === 0 ? (
        <div className="px-3 py-2.5 text-ink-2">{empty}</div>
      ) : (
        <ol aria-label={title} className="divide-y divide-line">
          {(isOpen ? rows : rows.slice(0, firstRows)).map(({ path, hasChildren, weight, figure, detail }) => (
            <li
              key={path}
              className="grid grid-cols-[minmax(0,1fr)_auto_auto] items-center gap-x-2 px-3 py-1 hover:bg-hover sm:gap-x-3"
            >
              <DrillLink
                url={url}
                path={path}
                className="col-span-full max-w-fit min-w-0 py-1 hover:text-accent-text sm:col-span-1"
              >
                <ReadablePath path={path} truncate />
              </DrillLink>
              <div className="tnum row-start-2 flex min-h-5 flex-wrap items-center gap-x-2 text-xs text-ink-3">
                {detail}
              </div>
              <div className="flex w-18 flex-col gap-0.5 max-sm:pb-1 sm:col-start-2 sm:row-span-2 sm:row-start-1 sm:w-28">
                <span className="tnum text-right font-medium">{figure}</span>
                <ShareBar share={weight / most} color={color} />
              </div>
              <div className="sm:col-start-3 sm:row-span-2 sm:row-start-1">
                <PathLinks {...{ cluster, path, hasChildren }} />
              </div>
            </li>
          ))}
        </ol>
      )}
      {(rows.length > firstRows || footnote) && (
        <div className="flex items-center gap-3 border-t border-line px-3 py-1.5">
          <p className="grow text-xs text-ink-3">{footnote}</p>
          {rows.length > firstRows && (
            <Button tone="quiet" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
              {isOpen ? t('fewer') : t('all', { count: rows.length })}
            </Button>
          )}
        </div>
      )}
    </Panel>
  );
}
