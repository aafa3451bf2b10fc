import type { Stat } from '@/lib/protocol/data';
import { parseZxid } from '@/lib/protocol/zxid';
import type { BackupHead } from './format';

/**
 * A backup has no name for its ensemble that holds everywhere. But a znode that was there when the backup was made, and
 * is not the saved one, proves that the backup is from another tree. Pure.
 */

export type BackupTime = Pick<BackupHead, 'at' | 'zxid' | 'startZxid'>;

/** Whether a transaction cannot have followed the backup in its ensemble. */
export function precedesBackup(txn: bigint, { zxid, startZxid }: BackupTime): boolean {
  const last = parseZxid(zxid ?? startZxid ?? '');
  return last !== null && txn <= last;
}

/** `savedCtime` is that of the saved znode at the same path. One that was created again later proves nothing. */
export function isOfOtherTree(
  { ctime, czxid }: Stat,
  savedCtime: number | undefined,
  head: BackupTime,
): boolean {
  if (savedCtime === undefined || Number(ctime) === savedCtime) return false;
  return Number(ctime) < Date.parse(head.at) || precedesBackup(czxid, head);
}
