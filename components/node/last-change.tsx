'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import type { ChangeRow } from '@/lib/api/changes';
import { useNewestChanges } from '@/lib/queries/changes';
import { pagePaths } from '@/lib/queries/paths';

export interface LastChangeProps {
  readonly cluster: string;
  readonly path: string;
  /** The zxid of the znode's last change. Null if the znode does not exist. */
  readonly mzxid: string | null;
}

/** The recorder normally has a change within this time. */
const retryDelayMs = 500;
const attemptsMax = 4;

const isLatestChange = (row: ChangeRow | undefined, mzxid: string | null): row is ChangeRow =>
  row !== undefined &&
  (mzxid === null
    ? row.kind === 'delete'
    : typeof row.zxid === 'string' && BigInt(row.zxid) >= BigInt(mzxid));

/** Shows who last changed or deleted the znode, if known, and links to the change. */
export function LastChange({ cluster, path, mzxid }: LastChangeProps) {
  const t = useTranslations('node.last');
  const { data } = useNewestChanges(cluster, { by: 'all', path }, 1, {
    mark: mzxid,
    again: ({ changes: [row] }, attempts) =>
      !isLatestChange(row, mzxid) && attempts < attemptsMax && retryDelayMs,
  });
  const row = data?.changes[0];
  if (!isLatestChange(row, mzxid)) return null;
  const who = row.name ?? row.address ?? row.recorded?.user ?? row.client ?? row.session ?? null;
  return (
    <Link href={pagePaths.change(cluster, row.id)} className="link">
      {who === null
        ? t(mzxid === null ? 'deleted' : 'changed')
        : t(mzxid === null ? 'deletedBy' : 'changedBy', { who })}{' '}
      <Time at={row.at} />
    </Link>
  );
}
