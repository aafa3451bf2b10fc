import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { restoredArchive, successor } from '@/lib/api/archive';
import { parseStored } from '@/lib/base/stored-json';
import { replaceFile } from '@/lib/store/files/durable-file';

/**
 * `console/archive.json`: what the console knows about its own archives. Each archive begins with this file. It says who
 * may take over. A replaced console reads only this file of an archive, and the archive's encryption authenticates it.
 */

/** Counters that only grow, and a key that never changes, unless a file was lost. */
const dataMarks = z.object({ changes: z.number(), audit: z.number(), clustersKey: z.string().nullable() });
export type DataMarks = z.infer<typeof dataMarks>;

/** Who could take over when an archive was saved: the entries of `who` that had `settings`, and the marks of all users and tokens. */
export const archivedAccess = z.object({
  administrators: z.array(z.string()),
  accounts: z.array(z.string()),
});
export type ArchivedAccess = z.infer<typeof archivedAccess>;

const archiveState = z.object({
  installation: z.string(),
  /** Null until the first archive after an installation or a takeover. */
  last: z
    .object({
      name: z.string(),
      sequence: z.int(),
      at: z.number(),
      bytes: z.number(),
      location: z.string(),
      keyId: z.string(),
      /** A checksum of the users and tokens. */
      accounts: z.string(),
      /** The entries of `who` that had `settings`. */
      administrators: z.array(z.string()).optional(),
      marks: dataMarks,
      content: z
        .object({ totalBytes: z.number(), largestBytes: z.number(), copyBytes: z.number() })
        .optional(),
    })
    .nullable(),
  /** The newest names that this console began to write. */
  attempts: z.array(z.string()),
  /** Archives with data that this console lacks, which retention keeps. */
  pinned: z.array(z.string()),
  /** Archives that were saved only because users or tokens had changed. */
  extras: z.array(z.string()).default([]),
  generation: z.int().default(0),
  /** Identifies this console in the record of its generation. Release 0.6.0 stored none. */
  claim: z.string().default(''),
  /** Set until this console has created the record of its generation. */
  takeover: z
    .object({
      /** The highest generation when the takeover began, if that is known. */
      after: z.int().nullable(),
      /** An operator chose this data, although there may be newer archives. */
      isForced: z.boolean(),
      /** An operator asked for it, so the current console may be alive. */
      isRequested: z.literal(true).optional(),
    })
    .nullable()
    .default(null),
  replacedBy: successor.nullable().default(null),
  /** As of the last attempt. A replaced console reads it from its successor's archive. */
  access: archivedAccess.optional(),
  /** After a restore or a takeover, only these backup schedules delete files. Null means all. */
  confirmedSchedules: z.array(z.string()).nullable().default(null),
  restored: restoredArchive.extend({ isAudited: z.boolean() }).nullable(),
  /** `zoodeck restore` restored this folder as a trial, so every start is a rehearsal. Only another restore clears it. */
  isTrial: z.literal(true).optional(),
});
export type ArchiveState = z.infer<typeof archiveState>;

export interface StateHolder {
  readonly state: ArchiveState;
  /** Throws if the change cannot be stored. */
  update(change: Partial<ArchiveState>): void;
}

export const newClaim = (): string => randomBytes(8).toString('hex');

export const archiveStateName = 'console/archive.json';
const fileOf = (dataDir: string): string => path.join(dataDir, archiveStateName);

export const newArchiveState = (): ArchiveState => ({
  installation: randomBytes(4).toString('hex'),
  last: null,
  attempts: [],
  pinned: [],
  extras: [],
  generation: 0,
  claim: newClaim(),
  takeover: null,
  replacedBy: null,
  confirmedSchedules: null,
  restored: null,
});

/** Throws if the file is damaged. */
export function readArchiveState(dataDir: string): ArchiveState {
  const file = fileOf(dataDir);
  if (!existsSync(file)) return newArchiveState();
  const state = parseStored(archiveState, readFileSync(file, 'utf8'), `file ${file}`);
  if (state.claim !== '') return state;
  // A console that 0.6.0 restored has taken over without a generation.
  const takeover = state.restored && { after: 0, isForced: !state.restored.isAtStart && state.last === null };
  return { ...state, claim: newClaim(), takeover };
}

export function writeArchiveState(dataDir: string, state: ArchiveState): void {
  const file = fileOf(dataDir);
  mkdirSync(path.dirname(file), { recursive: true });
  replaceFile(file, JSON.stringify(state), `${file}.tmp`, 0o600);
}
