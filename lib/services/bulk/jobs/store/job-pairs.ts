import 'server-only';
import type { CopyEndpoints } from '@/lib/api/changes';
import { ApiError } from '@/lib/api/errors';
import { parseStoredOrNull } from '@/lib/base/stored-json';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { ancestorPaths, nodeName, parentPath, pathSuffix } from '@/lib/protocol/path';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { clusterOfKey, journalKey } from '@/lib/services/core/databases/journal-keys';
import { journal } from '@/lib/services/core/journal/journal';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { entryPagesOf } from './job-entries';
import type { JobRecord, JobStore } from './job-store';
import { copyPaths, reversed, storedPairs, type Pairs, type RootPair } from '../items/pairs';

/** Finds the pairs of a move, or of the undo of one. Releases up to 0.6.0 did not store them. */

const withClusters = (pairs: Pairs, map: (cluster: string) => string): Pairs => ({
  ...pairs,
  from: { cluster: map(pairs.from.cluster) },
  to: { cluster: map(pairs.to.cluster) },
});

/** The job's entry in the history outlives the job itself. */
export function storePairs(head: number, pairs: Pairs): void {
  const db = journalDatabase();
  const stored = withClusters(pairs, (cluster) => journalKey(db, cluster));
  db.prepare('UPDATE changes SET pairs = ? WHERE id = ?').run(JSON.stringify(stored), head);
}

function pairsOfHead({ row }: JournalEntry): Pairs | null {
  const db = journalDatabase();
  const { pairs } = db
    .prepare<{ pairs: string | null }>('SELECT pairs FROM changes WHERE id = ?')
    .get(row.id)!;
  const stored = parseStoredOrNull(storedPairs, pairs, 'move');
  return stored && withClusters(stored, (key) => clusterOfKey(db, key));
}

/** Copies are in walk order, so the first one outside the known roots is the next root. */
async function pairsOfItems({ items }: JobStore, job: JobRecord): Promise<Pairs> {
  const roots: RootPair[] = [];
  const slice = new TimeSlice();
  let from = job.cluster;
  let copyOf = copyPaths(roots);
  for (const { path, args } of items.all(job.id)) {
    await slice.yieldIfDue();
    if (args.source === undefined || copyOf(args.source.path) !== null) continue;
    from = args.source.cluster;
    if (roots.push({ from: args.source.path, to: path }) === job.facts.roots) break;
    copyOf = copyPaths(roots);
  }
  return { from: { cluster: from }, to: { cluster: job.cluster }, roots };
}

async function pairsOfEntries({ cluster, row: { job, copy } }: JournalEntry): Promise<Pairs> {
  const created = new Set<string>();
  const deleted = new Set<string>();
  let from = copy?.from.cluster ?? cluster;
  for await (const entries of entryPagesOf(job!))
    for (const { row, cluster: at } of entries) {
      if (row.outcome === 'failed') continue;
      if (row.kind === 'create') created.add(row.path);
      if (row.kind === 'delete') from = (deleted.add(row.path), at);
    }
  const roots = inferRoots(copy, created, deleted);
  if (roots.length === 0)
    throw new ApiError('CANNOT_UNDO', 'The history no longer says where the znodes of this move came from.', {
      job,
    });
  return { from: { cluster: from }, to: { cluster }, roots };
}

export function undoneJobOf(id: string, job: JobRecord | null, head: JournalEntry | null): string | null {
  const whole = job?.facts.undoes?.entry?.id ?? head?.row.undoes ?? null;
  if (whole !== null) return journal().get((job ?? head)!.cluster, whole)?.row.job ?? null;
  const entries = journal().jobItems(id, Number.MAX_SAFE_INTEGER, 100);
  const entry = entries.find(({ row }) => row.undoes !== null);
  return entry === undefined ? null : (journal().get(entry.cluster, entry.row.undoes!)?.row.job ?? null);
}

/** Returns null if the job moves nothing. */
export async function pairsOf(store: JobStore, id: string): Promise<Pairs | null> {
  const job = store.get(id);
  const head = journal().head(id);
  const stored = job?.facts.pairs ?? (head && pairsOfHead(head));
  if (stored) return stored;
  const kind = job?.kind ?? head?.row.kind;
  if (kind === 'moveTree') return job === null ? pairsOfEntries(head!) : pairsOfItems(store, job);
  const undone = kind === 'restore' ? undoneJobOf(id, job, head) : null;
  const pairs = undone === null ? null : await pairsOf(store, undone);
  return pairs && reversed(pairs);
}

/**
 * Returns the roots of a move from the paths that it created and deleted. Its summary has only the common ancestor of
 * several sources, and the earliest releases stored none. A root that is ambiguous is left out. Pure.
 */
function inferRoots(
  copy: CopyEndpoints | null,
  created: ReadonlySet<string>,
  deleted: ReadonlySet<string>,
): RootPair[] {
  if (copy?.into === false) return [{ from: copy.from.path, to: copy.to }];
  const targets = [...created].filter((path) =>
    copy === null ? !created.has(parentPath(path)) : parentPath(path) === copy.to,
  );
  const byName = new Map(targets.map((path) => [nodeName(path), path]));
  const isRename = copy === null && targets.length === 1;
  const newParents =
    copy === null ? [] : [...ancestorPaths(copy.to), copy.to].filter((at) => created.has(at));
  const isComplete = deleted.size === created.size - newParents.length;
  const roots = new Map<string, RootPair>();
  for (const path of deleted) {
    if (deleted.has(parentPath(path))) continue;
    // An incomplete move may have left the root itself in place.
    const matches = (isComplete ? [path] : [path, ...ancestorPaths(path).slice(1)]).flatMap((from) => {
      const to = isRename ? targets[0] : byName.get(nodeName(from));
      return to !== undefined && created.has(to + pathSuffix(from, path)) ? { from, to } : [];
    });
    if (matches.length === 1) roots.set(matches[0]!.to, matches[0]!);
  }
  return [...roots.values()];
}
