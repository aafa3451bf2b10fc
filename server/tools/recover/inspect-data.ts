import { formatZxid } from '@/lib/protocol/zxid';
import { RecoverError } from '@/server/recover/error';
import { loadState } from '@/server/recover/state';
import { survey, type Survey } from '@/server/recover/survey';
import { loadSource } from '@/server/source/load';
import { SourceError, type LoadedSource } from '@/server/source/source';
import type { MemberFiles } from './inspect-location';
import { servers, type Fault } from './inspect-report';

/** Loads a folder as far as `zkData recover build` can. */

export interface FolderData {
  /** Null if not even a part of a tree can be read. */
  readonly loaded: LoadedSource | null;
  readonly isPartial: boolean;
  /** The last transaction that an entry or a file's name proves. */
  readonly endZxid: bigint;
  readonly faults: readonly Fault[];
  /** Null if there are no files. */
  readonly found: Survey | null;
}

const digestFault: Fault = {
  kind: 'digestMismatch',
  message: 'The tree does not match the digest in the logs, so it may differ from the other members.',
  startsOn: servers,
};

const digestBreakFault: Fault = {
  kind: 'digestBreak',
  message:
    'The digests show that transactions are missing before an election. The member went on without them.',
  startsOn: servers,
};

/** A snapshot is written while transactions go on, and only the logs make it whole. */
const fuzzyFault = (last: bigint): Fault => ({
  kind: 'gap',
  message: `The newest snapshot has parts of transactions after ${formatZxid(last)}, which no log has.`,
  startsOn: servers,
  losesData: true,
});

function gapFault({ endZxid, lastEntry }: Survey, last: bigint, refusal: string): Fault {
  const hasLaterEntries = (lastEntry?.zxid ?? 0n) > last;
  const doubt = refusal.includes('--ignore-digests')
    ? ' Only the digests show that. If no log is missing, zkData recover build --ignore-digests reaches the end.'
    : '';
  return {
    kind: 'gap',
    message: `There is a gap: transactions after ${formatZxid(last)} are missing, but the files show transactions up to ${formatZxid(endZxid)}.${doubt}`,
    startsOn: servers.filter((server) => server !== 'Zoodeck' || !hasLaterEntries || doubt !== ''),
    losesData: true,
  };
}

async function loadExactly(found: Survey): Promise<[LoadedSource, Fault[]]> {
  try {
    return [await loadState(found, {}), []];
  } catch (error) {
    if (!(error instanceof RecoverError) || error.lastReachableZxid === null) throw error;
    const zxid = error.lastReachableZxid;
    return [
      await loadState(found, { at: { zxid } }),
      [zxid < found.endZxid ? gapFault(found, zxid, error.message) : fuzzyFault(zxid)],
    ];
  }
}

export async function loadFolder({
  snapDir,
  snapshots,
  logs,
}: Pick<MemberFiles, 'snapDir' | 'snapshots' | 'logs'>): Promise<FolderData> {
  if (snapshots.length + logs.length === 0)
    return { loaded: null, isPartial: false, endZxid: 0n, faults: [], found: null };
  const found = survey({ kind: 'folder', path: snapDir, snapshots, logs });
  const nothing = (error: unknown): null => {
    if (error instanceof SourceError || error instanceof RecoverError) return null;
    throw error;
  };
  const [exact = null, faults = []] = (await loadExactly(found).catch(nothing)) ?? [];
  const loaded = exact ?? (await loadSource(found.files).catch(nothing));
  const kinds = new Set(loaded?.facts.notes.map(({ kind }) => kind));
  const isPartial = exact === null && (kinds.has('fileDamaged') || kinds.has('missingStart'));
  const last = loaded?.database.lastApplied ?? 0n;
  if (exact === null && loaded !== null && !isPartial && last < found.endZxid)
    faults.push(gapFault(found, last, ''));
  else if (exact === null && loaded !== null && !isPartial && logs.length > 0) {
    const forced = await loadState(found, { ignoresDigests: true }).catch(nothing);
    if (forced !== null) faults.push(digestBreakFault);
    forced?.database.tree.clear();
  }
  if (kinds.has('digestMismatch')) faults.push(digestFault);
  return { loaded, isPartial, endZxid: found.endZxid, faults, found };
}
