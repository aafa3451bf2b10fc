'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { ChangeRow } from '@/lib/api/changes';
import type { NodeResponse } from '@/lib/api/znodes';
import { consoleTime } from '@/lib/base/console-clock';
import { useNewestChanges } from '@/lib/queries/changes';
import { pagePaths } from '@/lib/queries/paths';
import { nodeKey } from '@/lib/queries/tree-keys';

/** The recorder normally has a change within this time. */
const retryDelayMs = 500;
const attemptsMax = 4;
/** Retries happen only for a change that is this recent. An older one is in the history already, or will never be. */
const recentMs = 5_000;
/** Failed attempts, and jobs that changed only its descendants, can be newer than a znode's last change. */
const rowsMax = 10;

function lastChangeIn(rows: readonly ChangeRow[], mzxid: string | null): ChangeRow | undefined {
  const applied = rows.filter(({ outcome }) => outcome !== 'failed');
  if (mzxid === null)
    return applied.slice(0, 1).find(({ kind }) => kind === 'delete' || kind === 'deleteTree');
  // A change of the ACL is the only one that does not set `mzxid`.
  return applied.find(
    ({ zxid, kind, itemKind = kind }) =>
      typeof zxid === 'string' &&
      (itemKind === 'acl' ? BigInt(zxid) >= BigInt(mzxid) : BigInt(zxid) === BigInt(mzxid)),
  );
}

/**
 * Returns the change that led to the znode's present state: undefined while loading, and null if the history lacks it.
 * `mzxid` is null if the znode does not exist. The history is only asked if `isListed`.
 */
export function useLastChange(
  cluster: string,
  path: string,
  mzxid: string | null,
  isListed = true,
): ChangeRow | null | undefined {
  const client = useQueryClient();
  const [opened, setOpened] = useState({ path, mzxid });
  if (opened.path !== path) setOpened({ path, mzxid });
  // If `mzxid` changed while the page was open, the change is recent even if `mtime`, from the member's clock, looks old.
  const mayStillCome = (): boolean =>
    mzxid === null ||
    mzxid !== opened.mzxid ||
    client
      .getQueriesData<NodeResponse>({ queryKey: nodeKey(cluster, path) })
      .some(([, node]) => node !== undefined && consoleTime(Date.now()) - node.stat.mtime < recentMs);
  const { data, isPending } = useNewestChanges(cluster, isListed ? { by: 'all', path } : null, rowsMax, {
    mark: mzxid,
    again: ({ changes }, attempts) =>
      lastChangeIn(changes, mzxid) === undefined && attempts < attemptsMax && mayStillCome() && retryDelayMs,
  });
  return isPending ? undefined : (lastChangeIn(data?.changes ?? [], mzxid) ?? null);
}

export interface LastChangeProps {
  readonly cluster: string;
  readonly row: ChangeRow;
  readonly what: 'changed' | 'deleted';
}

/** Says who changed or deleted a znode and when. The time links to the change. */
export function LastChange({ cluster, row, what }: LastChangeProps) {
  const t = useTranslations('node.last');
  const { name, address, session, client, recorded } = row;
  const isKnown = (name ?? address ?? session ?? client ?? recorded?.user ?? null) !== null;
  const verb = recorded?.sessionEnded === true ? 'ended' : what;
  const since = recorded?.since ?? null;
  // Only a change through this console has the address of a caller.
  const isHere = name === null && address !== null && verb !== 'ended';
  const text = t.rich(isHere ? `${verb}Here` : isKnown ? `${verb}By` : verb, {
    who: (words) => (
      <span className="font-medium wrap-anywhere" title={isHere ? t('console', { address }) : undefined}>
        {isHere ? (
          words
        ) : name !== null ? (
          <VisibleText text={name} />
        ) : address !== null ? (
          t('console', { address })
        ) : (
          <ClientName cluster={cluster} session={session} address={client} user={recorded?.user} />
        )}
      </span>
    ),
    time: () => (
      <Link href={pagePaths.change(cluster, row.id)} className="link">
        {since === null ? (
          <Time at={row.at} hasAge />
        ) : (
          t.rich('between', { from: () => <Time at={since} hasAge />, to: () => <Time at={row.at} /> })
        )}
      </Link>
    ),
  });
  if (recorded?.uncertain !== true) return text;
  return (
    <>
      {text} · <span className="text-warn-text">{t('uncertain')}</span>
    </>
  );
}
