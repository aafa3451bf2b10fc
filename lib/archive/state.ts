import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { restoredArchive } from '@/lib/api/archive';
import { parseStored } from '@/lib/base/stored-json';
import { replaceFile } from '@/lib/store/files/durable-file';

/** `console/archive.json`: what the console knows about its own archives. Each archive contains this file too. */

/** Counters that only grow, and a key that never changes, unless a file was lost. */
const dataMarks = z.object({ changes: z.number(), audit: z.number(), clustersKey: z.string().nullable() });
export type DataMarks = z.infer<typeof dataMarks>;

const archiveState = z.object({
  installation: z.string(),
  /** Null until the first archive after an installation or a restore. */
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
      marks: dataMarks,
    })
    .nullable(),
  /** The newest names that this console began to write. */
  attempts: z.array(z.string()),
  /** Archives from before a loss of data, which retention keeps. */
  pinned: z.array(z.string()),
  /** Set while another console writes to the same location. */
  shared: z.object({ since: z.number(), quietSaves: z.int() }).nullable(),
  restored: restoredArchive.extend({ isAudited: z.boolean() }).nullable(),
});
export type ArchiveState = z.infer<typeof archiveState>;

const fileOf = (dataDir: string): string => path.join(dataDir, 'console', 'archive.json');

export const newArchiveState = (): ArchiveState => ({
  installation: randomBytes(4).toString('hex'),
  last: null,
  attempts: [],
  pinned: [],
  shared: null,
  restored: null,
});

/** Throws if the file is damaged. */
export function readArchiveState(dataDir: string): ArchiveState {
  const file = fileOf(dataDir);
  if (!existsSync(file)) return newArchiveState();
  return parseStored(archiveState, readFileSync(file, 'utf8'), `file ${file}`);
}

export function writeArchiveState(dataDir: string, state: ArchiveState): void {
  const file = fileOf(dataDir);
  mkdirSync(path.dirname(file), { recursive: true });
  replaceFile(file, JSON.stringify(state), `${file}.tmp`, 0o600);
}
