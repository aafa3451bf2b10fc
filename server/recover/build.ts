import fs from 'node:fs';
import path from 'node:path';
import { epochOf, formatZxid, makeZxid } from '@/lib/protocol/zxid';
import type { Database } from '@/server/processors/database';
import type { LoadOptions } from '@/server/source/source';
import { StorageError } from '@/server/storage/errors';
import { listLogs } from '@/server/storage/blocking';
import { earlierTreeWarnings } from './earlier-trees';
import { checkedEpoch, defaultEpoch, exactEpochMax } from './epoch';
import { RecoverError } from './error';
import { loadPoint } from './lone-snapshot';
import { lossesIn, type LaterLogs, type Losses } from './losses';
import { idsFor, writeMembers } from './member-folders';
import { startEpoch } from './new-tree';
import { originOf, type Origin } from './origin';
import { OutFolder } from './out-folder';
import { foldersOf, latest, survey, type Survey } from './survey';
import { sourceWarnings, treeWarnings, warning, type BuildWarning } from './warnings';

/** Builds the data folders of a new ensemble from a source's state at a point in time. */

export interface BuildRequest extends Omit<LoadOptions, 'isStrict'> {
  readonly source: string;
  readonly logDir?: string | undefined;
  /** Only a dry run can do without it. */
  readonly out?: string | undefined;
  readonly ids: readonly number[];
  /** `ids` are only a guess, which the members in the tree's configuration replace if it lacks one of them. */
  readonly areIdsGuessed?: boolean | undefined;
  readonly epoch?: number | undefined;
  /** An epoch that the ensemble is known to have reached, although the source does not show it. */
  readonly seenEpoch?: number | undefined;
  readonly isDryRun?: boolean | undefined;
  /** A server was seen to use the source. */
  readonly isSourceUsed?: boolean | undefined;
  readonly nowMs: number;
  /** Called before anything is written. */
  readonly onPlan?: (plan: BuildPlan) => void;
  /** Registers what a command must remove if a signal ends it. */
  readonly onInterrupt?: (cleanUp: () => void) => Disposable;
}

export interface BuildPlan {
  readonly source: string;
  /** The last transaction of the source that the new tree has, and its time. */
  readonly zxid: string;
  readonly at: number | null;
  readonly znodes: number;
  readonly sourceEpoch: number;
  readonly epoch: number;
  readonly newZxid: string;
  readonly lost: Losses & { readonly sessions: number; readonly ephemerals: number };
  readonly warnings: readonly BuildWarning[];
  readonly isUncertain: boolean;
  /**
   * The last changes of the logs, which they cannot show to be committed. A new leader commits such changes too, so
   * they make the state wrong only if the ensemble continued without this member.
   */
  readonly unconfirmed: { readonly from: string; readonly to: string } | null;
}

export interface BuildResult extends BuildPlan {
  /** Empty after a dry run. */
  readonly folders: readonly string[];
}

interface Prepared {
  readonly plan: BuildPlan;
  readonly database: Database;
  readonly ids: readonly number[];
  /** Apache 3.9 cannot load a snapshot with a digest if digests are disabled, so only a source with one gets one. */
  readonly hasDigest: boolean;
}

/** A running recorder or member may purge files while they are read. */
const attemptsMax = 3;

function laterLogs(zxid: bigint, found: Survey, recorded: Origin['recorded']): LaterLogs[] {
  const spans = recorded?.spans ?? [];
  const own = { logs: found.files.logs, from: zxid, end: latest([found.endZxid, spans[0]?.end.zxid ?? 0n]) };
  const later = spans.slice(1).map(({ folder, bases, end }, index) => ({
    logs: listLogs(folder),
    from: bases[0]!.snapshot,
    end: end.zxid,
    isAfterGap: spans[index]!.ending !== 'replaced',
  }));
  return [own, ...later];
}

async function prepare({ files, at, recorded }: Origin, request: BuildRequest): Promise<Prepared> {
  const found = survey(files);
  const seenEpoch = Math.max(found.highestEpoch, epochOf(recorded?.newestZxid ?? 0n), request.seenEpoch ?? 0);
  if (request.epoch !== undefined) checkedEpoch(request.epoch, seenEpoch);
  const loaded = await loadPoint(found, { ...request, at });
  const { database, facts } = loaded;
  const { tree, sessions, lastApplied: zxid } = database;
  const losses = lossesIn(laterLogs(zxid, found, recorded));
  const lost = { ...losses, sessions: sessions.size, ephemerals: tree.ephemeralsCount };
  const sourceEpoch = Math.max(seenEpoch, epochOf(loaded.newestZxid), epochOf(BigInt(lost.lastZxid ?? 0)));
  // This does not depend on the point, so that a later build gets a higher epoch at any point.
  const lastWriteMs = recorded?.newestMs ?? found.lastEntry?.timeMs ?? facts.at ?? 0;
  const epoch =
    request.epoch === undefined
      ? defaultEpoch(sourceEpoch, lastWriteMs, request.nowMs)
      : checkedEpoch(request.epoch, sourceEpoch);
  const hasDigest = database.drift() !== null || tree.pathEncoder !== null;
  const newZxid = makeZxid(BigInt(epoch), 0n);
  const warnings = sourceWarnings(loaded, found, at);
  if (at === undefined && recorded === null) warnings.push(...(await earlierTreeWarnings(found, loaded)));
  if (request.isSourceUsed === true)
    warnings.push(
      warning(
        'sourceInUse',
        'A server is running on the source. The build lacks its later writes, and any that it has only in memory. Before you replace its data, follow zkData recover inspect.',
      ),
    );
  const ids = request.areIdsGuessed === true ? idsFor(tree, request.ids) : request.ids;
  startEpoch(database, newZxid);
  warnings.push(...treeWarnings(tree));
  if (epoch > exactEpochMax)
    warnings.push(
      warning('largeEpoch', 'From epoch 2097152 on, clients that keep zxids in doubles round them.'),
    );
  const state = { source: request.source, zxid: formatZxid(zxid), at: facts.at, znodes: tree.nodes.size - 1 };
  const isUncertain = warnings.some((one) => one.isUncertain);
  const last = loaded.unconfirmed;
  const doubts = {
    warnings,
    isUncertain,
    unconfirmed: last ? { from: last.zxid!, to: last.laterZxid! } : null,
  };
  const plan = { ...state, sourceEpoch, epoch, newZxid: formatZxid(newZxid), lost, ...doubts };
  return { plan, database, ids, hasDigest };
}

async function prepareFrom(request: BuildRequest, checkOut: (sources: string[]) => void): Promise<Prepared> {
  for (let attempt = 1; ; attempt += 1) {
    const origin = await originOf(request.source, request.logDir, request.at);
    const { files } = origin;
    checkOut([files.path, ...foldersOf(files), ...(request.logDir === undefined ? [] : [request.logDir])]);
    try {
      return await prepare(origin, request);
    } catch (error) {
      const isPurged = [...files.snapshots, ...files.logs].some((file) => !fs.existsSync(file.path));
      if (!isPurged || attempt === attemptsMax) throw error;
    }
  }
}

function outError(error: unknown, out: string): unknown {
  const cause = (error instanceof StorageError ? error.cause : error) as NodeJS.ErrnoException | undefined;
  if (cause?.syscall === undefined) return error;
  if (['ENOSPC', 'EDQUOT', 'EFBIG'].includes(cause.code ?? ''))
    return new RecoverError(
      'diskFull',
      `The disk of ${out} is full, and nothing was built. Each member needs the size of an uncompressed snapshot. Free some space, or name another --out.`,
    );
  return new RecoverError('out', `--out ${out} cannot be written: ${cause.message}.`);
}

function withOut<Result>(out: string, use: (folder: OutFolder) => Result): Result {
  try {
    return use(new OutFolder(out));
  } catch (error) {
    throw outError(error, out);
  }
}

/** Throws a RecoverError for everything that users can cause. */
export async function build(request: BuildRequest): Promise<BuildResult> {
  const { out, isDryRun = false } = request;
  if (!isDryRun && !out) throw new RecoverError('arguments', '--out must name the folder to write.');
  const checkOut = (sources: string[]): void => void (out && withOut(out, (folder) => folder.check(sources)));
  const { plan, database, ids, hasDigest } = await prepareFrom(request, checkOut).catch((error: unknown) => {
    const isUnreadable =
      error instanceof StorageError || (error as NodeJS.ErrnoException).syscall !== undefined;
    throw isUnreadable ? new RecoverError('source', (error as Error).message) : error;
  });
  request.onPlan?.(plan);
  if (isDryRun || !out) return { ...plan, folders: [] };
  const folder = withOut(out, (opened) => opened);
  const names = ids.map(String);
  using _guard = request.onInterrupt?.(() => folder.discard());
  try {
    folder.begin();
    await writeMembers(
      database,
      hasDigest,
      names.map((name) => path.join(folder.staging, name)),
      request,
    );
    folder.publish(names);
  } catch (error) {
    folder.discard();
    throw outError(error, out);
  }
  return { ...plan, folders: names.map((name) => path.join(out, name)) };
}
