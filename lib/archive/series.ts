import { createHash, randomBytes } from 'node:crypto';
import type { Secret } from '@/lib/config/secret';

/**
 * The archives in one location, named like `00000042_2026-01-31T023000Z_1f2e3d4c_9a8b7c6d_5e4f.zip.age`: sequence number, time,
 * installation, key, and a random part. Only the number orders them, because a clock can be wrong.
 */

export interface StoredArchive {
  readonly name: string;
  readonly bytes: number;
  readonly sequence: number;
  /** Stays the same across restores. A console that starts empty has a new one. */
  readonly installation: string;
  readonly keyId: string;
}

const namePattern = /^(\d{8,15})_[\dT-]+Z_([0-9a-f]{8})_([0-9a-f]{8})_[0-9a-f]{4}\.zip\.age$/;

/** Distinguishes a wrong key from a damaged header, which age cannot do. */
export const keyIdOf = (key: Secret): string =>
  createHash('sha256').update(key.reveal()).digest('hex').slice(0, 8);

/** Returns the archives among these files, newest first. */
export function archivesAmong(sizes: ReadonlyMap<string, number>): StoredArchive[] {
  return [...sizes]
    .flatMap(([name, bytes]) => {
      const [, sequence, installation = '', keyId = ''] = namePattern.exec(name) ?? [];
      return sequence === undefined ? [] : { name, bytes, sequence: Number(sequence), installation, keyId };
    })
    .sort((one, other) => other.sequence - one.sequence || (one.name < other.name ? 1 : -1));
}

export function archiveName(sequence: number, at: number, installation: string, key: Secret): string {
  const time = `${new Date(at).toISOString().slice(0, 19).replaceAll(':', '')}Z`;
  const parts = [String(sequence).padStart(8, '0'), time, installation, keyIdOf(key)];
  return `${parts.join('_')}_${randomBytes(2).toString('hex')}.zip.age`;
}

/** Returns the archives that retention deletes. Those in `unusable` do not count towards `keep`. */
export function surplusOf(
  archives: readonly StoredArchive[],
  keep: number,
  { unusable, pinned }: { readonly unusable: readonly string[]; readonly pinned: readonly string[] },
): StoredArchive[] {
  const oldestKept = archives.filter(({ name }) => !unusable.includes(name))[keep - 1]?.sequence ?? 0;
  return archives.filter(({ name, sequence }) => sequence < oldestKept && !pinned.includes(name));
}
