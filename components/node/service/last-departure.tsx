'use client';

import { useTranslations } from 'use-intl';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { Reference } from '@/lib/lenses/dubbo/matching';
import { useChangesBelow } from '@/lib/queries/changes';
import { lastDeparture } from './departures';

interface LastDepartureProps {
  readonly cluster: string;
  /** `providers`, and the folders of the interface's applications. */
  readonly folders: readonly string[];
  /** Null if any provider counts. */
  readonly wanted: readonly Reference[] | null;
}

/**
 * Each folder costs one history query.
 * With more folders nothing is shown, because a partial search could miss the last provider.
 */
const foldersMax = 6;
const rowsMax = 100;

/** Renders nothing unless the history knows when the last provider left. */
export function LastDeparture({ cluster, folders, wanted }: LastDepartureProps) {
  const t = useTranslations('node.service');
  const lists = useChangesBelow(cluster, folders.length > foldersMax ? [] : folders, rowsMax);
  // `certainty` is set only with a recorder.
  // Without one, the history has only the console's own changes, and misses providers.
  const histories = lists.flatMap(({ data }, index) =>
    data?.certainty === undefined ? [] : [[folders[index]!, data.changes] as const],
  );
  const last = histories.length === folders.length ? lastDeparture(histories, wanted) : null;
  if (last === null) return null;
  const parts = {
    address: () => (
      <span className="font-mono text-xs">
        <VisibleText text={last.address} />
      </span>
    ),
    time: () => <Time at={last.at} />,
  };
  return (
    <p>
      {last.since === null
        ? t.rich(wanted === null ? 'left' : 'matchingLeft', parts)
        : t.rich('leftBefore', {
            ...parts,
            isAny: String(wanted === null),
            since: () => <Time at={last.since!} />,
          })}
    </p>
  );
}
