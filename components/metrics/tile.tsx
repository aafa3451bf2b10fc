'use client';

import { useRouter } from 'next/navigation';
import type { ReactNode } from 'react';
import { Hint } from '@/components/ui/hint';
import { Link } from '@/components/ui/link';
import { Plot, type PlotProps } from './plot';
import { zoomBetween, zoomText } from './zoom';

export interface TileProps extends Omit<PlotProps, 'onPin' | 'onSelect'> {
  readonly heading?: 'h2' | 'h3';
  readonly figure: string;
  /** The figure's period and source. */
  readonly notes: readonly (string | false)[];
  /** A note that changes the meaning of the figure, so it is always visible. */
  readonly caveat?: ReactNode;
  /** Replaces the chart. */
  readonly empty?: string | undefined;
  /** The same range on the Metrics page, which explains a selection. */
  readonly href: string;
}

/** A title, a figure and a small chart, outside the Metrics page. */
export function Tile({ heading: Heading = 'h2', figure, notes, caveat, empty, href, ...plot }: TileProps) {
  const router = useRouter();
  const { title, range } = plot;
  return (
    <section className="flex min-h-43 min-w-0 flex-col rounded-base border border-line bg-surface">
      <header className="px-3 pt-2">
        <div className="flex items-center">
          <Heading className="text-sm font-normal text-ink-2">
            <Link href={href} className="hover:text-accent-text">
              {title}
            </Link>
          </Heading>
          <Hint about={title} text={notes.filter(Boolean).join('\n')} />
        </div>
        <div className="flex flex-wrap items-baseline gap-x-2 text-xs">
          <p className="tnum text-xl font-semibold">{figure}</p>
          {caveat}
        </div>
      </header>
      <div className="relative grow">
        {empty === undefined ? (
          <Plot
            {...plot}
            onPin={(at) => router.push(`${href}&at=${Math.round(at)}`)}
            onSelect={(one, other) =>
              router.push(`${href}&selected=${zoomText(zoomBetween(one, other, range.to))}`)
            }
          />
        ) : (
          <p className="absolute inset-0 flex items-center justify-center px-3 pb-6 text-center text-xs text-ink-3">
            {empty}
          </p>
        )}
      </div>
    </section>
  );
}
