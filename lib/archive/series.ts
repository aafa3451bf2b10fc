import { createHash, randomBytes } from 'node:crypto';
import type { KeyUse } from '@/lib/api/archive';
import type { Secret } from '@/lib/config/secret';

/**
 * The archives in one location, named like `00000042_2026-01-31T023000Z_1f2e3d4c_9a8b7c6d_5e4f.zip.age`: sequence number, time,
 * installation, key, a random part, and after a takeover the generation, such as `_g2`. Only the generation and the number
 * order them, because a clock can be wrong.
 */

export interface StoredArchive {
  readonly name: string;
  readonly bytes: number;
  readonly generation: number;
  readonly sequence: number;
  /** Stays the same across restores. A console that starts empty has a new one. */
  readonly installation: string;
  readonly keyId: string;
}

const namePattern = /^(\d{8,15})_[\dT-]+Z_([0-9a-f]{8})_([0-9a-f]{8})_[0-9a-f]{4}(?:_g(\d{1,9}))?\.zip\.age$/;

/** Distinguishes a wrong key from a damaged header, which age cannot do. */
export const keyIdOf = (key: Secret): string =>
  createHash('sha256').update(key.reveal()).digest('hex').slice(0, 8);

const newestFirst = (one: StoredArchive, other: StoredArchive): number =>
  other.generation - one.generation || other.sequence - one.sequence || (one.name < other.name ? 1 : -1);

/** Returns the archives among these files, newest first. */
export function archivesAmong(sizes: ReadonlyMap<string, number>): StoredArchive[] {
  return [...sizes]
    .flatMap(([name, bytes]) => {
      const [, sequence, installation = '', keyId = '', generation = 0] = namePattern.exec(name) ?? [];
      return sequence === undefined
        ? []
        : { name, bytes, generation: Number(generation), sequence: Number(sequence), installation, keyId };
    })
    .sort(newestFirst);
}

/** False if `name` is not that of a scheduled archive. */
export const isNewerThan = (archive: StoredArchive, name: string): boolean =>
  archive.name !== name &&
  archivesAmong(new Map([[name, 0]])).some((other) => newestFirst(archive, other) < 0);

/** Lists the loaded keys in their order, and then those that only stored archives name. */
export function keyUsesOf(archives: readonly StoredArchive[], keys: readonly Secret[]): KeyUse[] {
  const loaded = keys.map(keyIdOf);
  return [...new Set([...loaded, ...archives.map(({ keyId }) => keyId)])].map((id) => ({
    id,
    position: loaded.indexOf(id) + 1 || null,
    archives: archives.filter(({ keyId }) => keyId === id).length,
  }));
}

export function archiveName(
  sequence: number,
  at: number,
  installation: string,
  key: Secret,
  generation = 0,
): string {
  const time = `${new Date(at).toISOString().slice(0, 19).replaceAll(':', '')}Z`;
  const parts = [String(sequence).padStart(8, '0'), time, installation, keyIdOf(key)];
  return `${parts.join('_')}_${randomBytes(2).toString('hex')}${generation === 0 ? '' : `_g${generation}`}.zip.age`;
}

export interface SpecialArchives {
  /** They do not count towards `keep`. */
  readonly unusable: readonly string[];
  readonly pinned: readonly string[];
  /** They go first, except for the two newest, so that many changes of users do not push out the scheduled archives. */
  readonly extras?: readonly string[];
}

/** Returns the archives that retention deletes. */
export function surplusOf(
  archives: readonly StoredArchive[],
  keep: number,
  { unusable, pinned, extras = [] }: SpecialArchives,
): StoredArchive[] {
  const usable = archives.filter(({ name }) => !unusable.includes(name));
  if (usable.length < keep) return [];
  const spare = usable.slice(2).filter(({ name }) => extras.includes(name));
  const kept = new Set([...usable.filter((one) => !spare.includes(one)), ...spare].slice(0, keep));
  const oldestKept = archives.findLastIndex((one) => kept.has(one));
  return archives.filter(
    (one, index) =>
      !kept.has(one) && !pinned.includes(one.name) && (index > oldestKept || spare.includes(one)),
  );
}
