import { openAcl, type Acl } from '@/lib/protocol/data';
import type { ChangeDraft, ZnodeImage, RecordedKind } from '@/lib/data/history/changes';
import type { Random } from '../../../sim/random';
import { removeDir, tempDir } from '../../../support/temp';

/** Change drafts as a recorder passes them to the history. */

export const below = (random: Random, end: number): number => random.int(0, end - 1);

export async function withTempDir(purpose: string, test: (folder: string) => Promise<void>): Promise<void> {
  const folder = await tempDir(purpose);
  try {
    await test(folder);
  } finally {
    await removeDir(folder);
  }
}

const readOnly: readonly Acl[] = [{ perms: 1, scheme: 'world', id: 'anyone' }];

export function image(zxid: bigint, value: string | null, acl: readonly Acl[] = openAcl): ZnodeImage {
  const data = value === null ? null : Buffer.from(value);
  const stat = {
    czxid: 1n,
    mzxid: zxid,
    ctime: 5n,
    mtime: 6n,
    pzxid: 1n,
    ephemeralOwner: 0n,
    version: 3,
    cversion: 0,
    aversion: 0,
    dataLength: data?.length ?? 0,
    numChildren: 0,
  };
  return { stat, data, acl };
}

export interface Facts {
  readonly path: string;
  readonly kind?: RecordedKind;
  readonly atMs: number;
  readonly zxid: bigint;
  readonly session?: bigint;
}

export function draft({ path, kind = 'set', atMs, zxid, session = 7n }: Facts): ChangeDraft {
  const before = kind === 'create' ? null : image(zxid - 1n, `v${zxid - 1n}`);
  const after = kind === 'delete' || kind === 'sessionEnd' ? null : image(zxid, `v${zxid}`);
  return { path, kind, atMs, zxid, session, sinceMs: null, before, after };
}

const kinds = ['create', 'set', 'set', 'set', 'set', 'acl', 'delete', 'sessionEnd'] as const;

/** Generates changes in order, some with the same timestamp. A few paths are written much more often than the others. */
export function someDrafts(random: Random, count: number, startMs: number, first = 1n): ChangeDraft[] {
  let atMs = startMs;
  return Array.from({ length: count }, (_, index) => {
    atMs += below(random, 3) === 0 ? below(random, 400) : 0;
    const isBusy = below(random, 2) === 0;
    const path = isBusy ? `/busy/${below(random, 2)}` : `/app/${below(random, 40)}/${below(random, 5)}`;
    const kind = isBusy && below(random, 50) > 0 ? 'set' : kinds[below(random, kinds.length)]!;
    const zxid = first + BigInt(index);
    const one = draft({ path, kind, atMs, zxid, session: BigInt(below(random, 4)) });
    return kind === 'acl' ? { ...one, after: image(zxid - 1n, `v${zxid - 1n}`, readOnly) } : one;
  });
}
