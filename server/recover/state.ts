import { basename } from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { formatZxid } from '@/lib/protocol/zxid';
import { endText } from '@/server/source/end-notes';
import { loadServerFiles, rangeText, unreachableEnd } from '@/server/source/server-files';
import {
  timeText,
  UnreachableError,
  type LoadedSource,
  type LoadOptions,
  type Point,
  type ReachableRange,
} from '@/server/source/source';
import { RecoverError } from './error';
import type { Survey } from './survey';

/** Loads the state at the requested point, or refuses with the last zxid that can be reached. */

const listedMax = 5;

const pointText = (point: Point | undefined): string =>
  point === undefined ? 'its end' : 'zxid' in point ? formatZxid(point.zxid) : timeText(point.timeMs);

export function damageText({ kind, file, offset, zxid, laterZxid, detail }: SourceNote): string {
  if (kind === 'gap')
    return `Transactions after ${zxid} are missing or damaged: ${file} continues with ${laterZxid}.`;
  if (kind === 'snapshotSkipped') return `${file} cannot be read: ${detail}.`;
  return `${file} is ${kind === 'logCutOff' ? 'cut off' : 'damaged'} at offset ${offset}, after transaction ${zxid}.`;
}

export function doubtText(note: SourceNote): string {
  const remedy =
    note.kind === 'dropped'
      ? 'A former leader can log writes that are never committed, so the build leaves that part out. If the other members lost data instead, add --include-dropped.'
      : `The last certain zxid is ${formatZxid(BigInt(note.zxid!) - 1n)}.`;
  return `${endText(note)} ${remedy}`;
}

export const otherMemberText = 'Prefer the folder of another member, whose logs have no gap there.';

function causesOf(range: ReachableRange, { endZxid, emptyLogs }: Survey): string[] {
  const notes = range.notes.filter(({ zxid }) => BigInt(zxid ?? 0) >= range.to).slice(0, listedMax);
  if (range.endsByDigest)
    return [
      ...notes.map(damageText),
      'The digests show that, but a new leader whose tree differed has the same effect. If you are sure that no log is missing, add --ignore-digests.',
    ];
  if (notes.length > 0) return notes.map(damageText);
  if (range.to >= endZxid) return ['The source ends earlier.'];
  if (range.doubts.some(({ kind }) => kind === 'dropped'))
    return ['Its logs have a gap at a change of leader.'];
  const empty = emptyLogs.find(({ zxid }) => zxid > range.to);
  return [
    `The source shows transactions up to ${formatZxid(endZxid)}, but no log has those after ${formatZxid(range.to)}.`,
    ...(empty === undefined ? [] : [`${empty.path} is empty.`]),
  ];
}

function refusal({ ranges: all, skipped }: UnreachableError, found: Survey, point?: Point): RecoverError {
  const { path, logs, snapshots } = found.files;
  const ranges = all.filter(({ to }) => to > 0n);
  const last = ranges.findLast(
    ({ to, toMs }) => point === undefined || ('zxid' in point ? to <= point.zxid : toMs <= point.timeMs),
  );
  const sentences = [
    `${path} does not have the state at ${pointText(point)}.`,
    ...skipped.slice(0, listedMax).map(damageText),
  ];
  const isUncertain = last?.doubts.some(({ kind }) => kind === 'uncertain') ?? false;
  if (last !== undefined) {
    const zxid = formatZxid(last.to);
    sentences.push(
      ...causesOf(last, found),
      ...(isUncertain || last.to < found.endZxid ? [otherMemberText] : []),
      ...last.doubts.slice(-listedMax).map(doubtText),
      `The last reachable zxid is ${zxid} (${timeText(last.toMs)})${isUncertain ? ', and its state is uncertain' : ''}.`,
      `To build up to it, add --at ${zxid}.`,
    );
  }
  const later = snapshots.findLast(
    (file) =>
      file.zxid > (ranges.at(-1)?.to ?? file.zxid) &&
      !skipped.some((note) => note.file === basename(file.path)),
  );
  if (later !== undefined && point === undefined)
    sentences.push(
      `${later.path} is later, but lacks its logs. If you name it as the source, the tree may have parts of transactions.`,
    );
  const others = ranges.filter((range) => range !== last).slice(-listedMax);
  if (others.length > 0)
    sentences.push(`It ${last === undefined ? 'has' : 'also has'} ${others.map(rangeText).join(', and ')}.`);
  if (ranges.length === 0) {
    const first = logs[0] && `, and the logs begin with ${formatZxid(logs[0].zxid)}`;
    sentences.push(
      skipped.length === snapshots.length
        ? `No zxid is reachable: there is no readable snapshot${first ?? ''}. Use another member's folder.`
        : "No zxid is reachable: the logs do not complete any snapshot. Use another member's folder, or name one snapshot as the source.",
    );
  }
  if (logs.length === 0) sentences.push('If the transaction logs are in another folder, add --log-dir.');
  return new RecoverError('unreachable', sentences.join(' '), last?.to ?? null, isUncertain);
}

/** A cut-off last entry was never acknowledged. A damaged one may have been. */
function reachesEnd({ database, facts, newestZxid }: LoadedSource, { endZxid, files }: Survey): boolean {
  const zxid = database.lastApplied;
  const isStopped = facts.notes.some(
    (note) => note.kind === 'gap' || (note.kind === 'logDamaged' && BigInt(note.zxid!) >= zxid),
  );
  return !isStopped && zxid >= endZxid && (zxid >= newestZxid || files.logs.length === 0);
}

async function load(found: Survey, options: LoadOptions): Promise<LoadedSource> {
  const { files, lastEntry, endZxid } = found;
  const { at } = options;
  const isAfterEnd =
    at !== undefined && 'timeMs' in at && lastEntry?.zxid === endZxid && at.timeMs > lastEntry.timeMs;
  if (at !== undefined && !isAfterEnd) return loadServerFiles(files, options);
  const loaded = await loadServerFiles(files, { ...options, at: undefined });
  // The source may have grown since the survey.
  const isLater = isAfterEnd && (loaded.facts.at ?? 0) > at.timeMs;
  if (!isLater && reachesEnd(loaded, found)) return loaded;
  loaded.database.tree.clear();
  if (isLater) return loadServerFiles(files, options);
  throw await unreachableEnd(files, options);
}

export async function loadState(found: Survey, options: LoadOptions): Promise<LoadedSource> {
  const loaded = await load(found, { ...options, isStrict: true }).catch((error: unknown) => {
    throw error instanceof UnreachableError ? refusal(error, found, options.at) : error;
  });
  if (loaded.newestZxid > 0n) return loaded;
  throw new RecoverError(
    'source',
    `${found.files.path} has only the empty tree of a new server. Use another member's folder. If the transaction logs are in another folder, add --log-dir.`,
  );
}
