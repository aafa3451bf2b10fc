import { z } from 'zod';
import { memberName } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { storedEvidence } from './evidence';

/** What the console remembers about an ensemble as seen through one chroot. It outlives ids and addresses. */

export const ensembleState = z.object({
  /** The id of the cluster that uses it, or used it last. */
  id: z.string(),
  /** The key of its rows in the large tables. It never changes. */
  journalKey: z.string(),
  /** The folder of its backups in buckets. It stays when the id changes. */
  folder: z.string(),
  /** The jump hosts or proxy behind which its addresses apply. Null if an earlier release stored it. */
  route: z.string().nullable(),
  /** Equal for all records of the same members, whatever their chroot. */
  family: z.string(),
  /** The present and former ids by which masks and approval rules name it. */
  names: z.array(z.string()),
  evidence: storedEvidence.nullable(),
  /** False until its members have answered and were compared with all others. */
  isChecked: z.boolean(),
  /** The identities of the records that may be the same ensemble. */
  doubts: z.array(z.string()),
  /** Likewise, but only because both are empty or closed, or one has never answered. This matters only if their rules differ. */
  lookalikes: z.array(z.string()).default([]),
  /** The identities of the records that resemble it, but are known to be other ensembles. */
  distinct: z.array(z.string()),
});

export interface Ensemble extends Readonly<z.output<typeof ensembleState>> {
  readonly identity: string;
  /** The key of its rows in the other tables: its id, or a text such as `main#1` while another ensemble has that id. */
  readonly key: string;
  /** `host:port` */
  readonly members: readonly string[];
  readonly chroot: string;
}

/** A configured cluster. */
export interface Entry extends Pick<Ensemble, 'id' | 'members' | 'chroot'> {
  readonly route: string;
  /** The bundled ensemble and snapshots are identified by their folders. */
  readonly isLocal: boolean;
}

export function entryOf({ id, members, chroot, bundled, snapshot, ssh, socks5 }: ClusterSettings): Entry {
  const local = snapshot?.folder ?? (bundled ? 'bundled' : null);
  return {
    id,
    chroot,
    members: local === null ? members.map(memberName) : [local],
    route: ssh === null && socks5 === null ? '' : JSON.stringify([ssh?.jump, socks5?.proxy]),
    isLocal: local !== null,
  };
}

type Addressed = Pick<Ensemble, 'members' | 'chroot'>;

/** Members are replaced one at a time, so one common address is enough. */
export const hasAddressOf = (one: Addressed, other: Addressed): boolean =>
  one.chroot === other.chroot && one.members.some((member) => other.members.includes(member));

/** With the default separator, the key is not a valid id. */
export function freeKey(id: string, isTaken: (key: string) => boolean, separator = '#'): string {
  for (let count = 1; ; count += 1)
    if (!isTaken(`${id}${separator}${count}`)) return `${id}${separator}${count}`;
}

export const idInKey = (key: string): string => key.replace(/#.*/, '');

const mayBe = ({ doubts, lookalikes }: Ensemble, { identity }: Ensemble): boolean =>
  doubts.includes(identity) || lookalikes.includes(identity);

export const areInDoubt = (one: Ensemble, other: Ensemble): boolean => mayBe(one, other) || mayBe(other, one);
