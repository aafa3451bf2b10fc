import 'server-only';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import type { BackupPart } from '@/lib/api/backups';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import type { Encoding } from '@/lib/base/encodings';
import { BackupError } from '@/lib/data/backup/error';
import { BackupScope } from '@/lib/data/backup/scope';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { importError, withFileNameInErrors } from '@/lib/data/imports/imported';
import type { ImportFile } from '@/lib/data/imports/file-parts';
import type { ParseOptions } from '@/lib/data/imports/parse';
import { parseFile } from '@/lib/services/core/parser-pool/parse';
import { FileSubtree } from './file-subtree';
import { Staging } from './staging';
import { diskFull, uploads } from './uploads';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

/** Reads a whole import file before anything is planned, because its last line may show that it is invalid. */

/** The number of znodes to stage before offering to yield to the event loop. */
const stagedAtOnce = 256;

export type { ImportFile };

export interface StageOptions extends ParseOptions {
  /** Imports only this subtree of the file. */
  readonly subtree?: string | undefined;
}

export interface StagedImport {
  readonly staging: Staging;
  readonly deletes: readonly string[];
  readonly left: readonly { readonly path: string; readonly why: PlanSkipReason }[];
  /** Whether the file has no ACLs at all, like most files of other programs. */
  readonly lacksAcls: boolean;
  /** What a backup lacks. Empty for the files of other programs. */
  readonly missing: readonly BackupPart[];
  /** The encoding in which the file was read, unless it is ASCII. */
  readonly encoding: Encoding | undefined;
}

async function stage(
  file: ImportFile,
  options: StageOptions,
  staging: Staging,
  cancelled: () => boolean,
): Promise<Omit<StagedImport, 'staging'>> {
  const subtree = new FileSubtree(options.subtree ?? '/');
  const { name, keepTop = false, asItIs, encoding } = options;
  const slice = new TimeSlice();
  const found = {
    deletes: [] as string[],
    left: [] as StagedImport['left'],
    lacksAcls: false,
    missing: [] as StagedImport['missing'],
    encoding: undefined as Encoding | undefined,
  };
  let hasNodes = false;
  let hasAcls = false;
  for await (const part of parseFile('importParts', { file, options: { name, keepTop, asItIs, encoding } })) {
    const nodes = part.nodes.flatMap((one) =>
      subtree.take(one.node).map((node) => ({ node, line: one.line })),
    );
    hasNodes ||= nodes.length > 0;
    hasAcls ||= nodes.some(({ node }) => node.acl !== null);
    for (let at = 0; at < nodes.length; at += stagedAtOnce) {
      await slice.yieldIfDue();
      staging.add(nodes.slice(at, at + stagedAtOnce));
    }
    if (part.unread !== undefined) staging.addUnread(subtree.takeTrees(part.unread));
    if (part.end !== undefined) {
      staging.isUnreadKnown = part.end.isUnreadKnown;
      staging.scope = new BackupScope(part.end.scope).within(options.subtree ?? '/');
      subtree.requireFound(hasNodes, staging.isNamedUnread(''), staging.scope.isExcluded(''));
      found.deletes = subtree.takeTrees(part.deletes ?? []);
      found.left = (part.left ?? []).flatMap((one) => subtree.take(one));
      found.encoding = part.encoding;
      found.missing = part.end.missing ?? [];
      found.lacksAcls = !part.end.isBackup && hasNodes && !hasAcls;
    }
    if (cancelled()) break;
  }
  return found;
}

/** Stages a file, runs `work`, and deletes the staged data. Import errors name the file. */
export async function withStaged<Result>(
  file: ImportFile,
  options: StageOptions,
  work: (staged: StagedImport) => Promise<Result>,
  cancelled: () => boolean = () => false,
): Promise<Result> {
  const staging = new Staging(path.join(uploads().folder, `${randomUUID()}.db`));
  try {
    const staged = stage(file, options, staging, cancelled).catch((error: unknown) => {
      throw error instanceof BackupError ? importError(error.message, error.line) : error;
    });
    return await work({ staging, ...(await withFileNameInErrors(options.name, staged)) });
  } catch (error) {
    throw isDiskFailure(error) ? diskFull(error) : error;
  } finally {
    staging.close();
  }
}
