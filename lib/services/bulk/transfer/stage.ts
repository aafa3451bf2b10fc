import 'server-only';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import type { LeftWhy } from '@/lib/api/jobs';
import { BackupError } from '@/lib/data/backup/error';
import { Turn } from '@/lib/services/core/meter/turn';
import { importFault, namingFile } from '@/lib/data/imports/imported';
import type { ImportFile } from '@/lib/data/imports/file-parts';
import type { ParseOptions } from '@/lib/data/imports/parse';
import { parseFile } from '@/lib/services/core/parser-pool/parse';
import { FileSubtree } from './file-subtree';
import { Staging } from './staging';
import { diskFull, isDiskFull, uploads } from './uploads';

/** A file that is to be imported, read whole before anything is planned: its last line may say that it is worth nothing. */

/** Znodes staged between two looks at whether somebody waits. */
const stagedAtOnce = 100;

export type { ImportFile };

export interface StageOptions extends ParseOptions {
  /** Only this znode of the file, with all below it. */
  readonly subtree?: string | undefined;
}

export interface StagedImport {
  readonly staging: Staging;
  /** What the file wants deleted. */
  readonly deletes: readonly string[];
  /** What the file has and nobody wants as a znode. */
  readonly left: readonly { readonly path: string; readonly why: LeftWhy }[];
  /** Whether it has no ACLs at all, as files of other programs. */
  readonly lacksAcls: boolean;
}

async function stage(
  file: ImportFile,
  options: StageOptions,
  staging: Staging,
  cancelled: () => boolean,
): Promise<Omit<StagedImport, 'staging'>> {
  const subtree = new FileSubtree(options.subtree ?? '/');
  const { name, keepTop = false, asItIs } = options;
  const turn = new Turn();
  const found = { deletes: [] as string[], left: [] as StagedImport['left'], lacksAcls: false };
  let [hasNodes, hasAcls] = [false, false];
  for await (const part of parseFile('importParts', { file, options: { name, keepTop, asItIs } })) {
    const nodes = part.nodes.flatMap((one) => subtree.take(one.node).map((node) => ({ ...one, node })));
    hasNodes ||= nodes.length > 0;
    hasAcls ||= nodes.some(({ node }) => node.acl !== null);
    for (let at = 0; at < nodes.length; at += stagedAtOnce) {
      await turn.giveWay();
      staging.add(nodes.slice(at, at + stagedAtOnce));
    }
    if (part.unread !== undefined) staging.addUnread(subtree.takeTrees(part.unread));
    if (part.end !== undefined) {
      staging.isUnreadKnown = part.end.isUnreadKnown;
      subtree.requireFound(hasNodes, staging.isNamedUnread(''));
      found.deletes = subtree.takeTrees(part.deletes ?? []);
      found.left = (part.left ?? []).flatMap((one) => subtree.take(one));
      found.lacksAcls = !part.end.isBackup && hasNodes && !hasAcls;
    }
    if (cancelled()) break;
  }
  return found;
}

/** Refusals name the file. What was staged is gone afterwards. */
export async function withStaged<Result>(
  file: ImportFile,
  options: StageOptions,
  work: (staged: StagedImport) => Promise<Result>,
  cancelled: () => boolean = () => false,
): Promise<Result> {
  const staging = new Staging(path.join(uploads().folder, `${randomUUID()}.db`));
  try {
    const staged = stage(file, options, staging, cancelled).catch((error: unknown) => {
      throw error instanceof BackupError ? importFault(error.message, error.line) : error;
    });
    return await work({ staging, ...(await namingFile(options.name, staged)) });
  } catch (error) {
    throw isDiskFull(error) ? diskFull(error) : error;
  } finally {
    staging.close();
  }
}
