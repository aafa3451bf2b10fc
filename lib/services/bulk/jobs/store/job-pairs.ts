import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { parseStoredOrNull } from '@/lib/base/stored-json';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { clusterOfKey, journalKey } from '@/lib/services/core/databases/journal-keys';
import { journal } from '@/lib/services/core/journal/journal';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { entryPagesOf } from './job-entries';
import type { JobRecord, JobStore } from './job-store';
import { inferRoots } from './inferred-roots';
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
  const { pairs } = db.prepare('SELECT pairs FROM changes WHERE id = ?').get(row.id) as {
    pairs: string | null;
  };
  const stored = parseStoredOrNull(storedPairs, pairs, 'move');
  return stored && withClusters(stored, (key) => clusterOfKey(db, key));
}

/** Copies are in walk order, so the first one outside the known roots is the next root. */
async function pairsOfItems({ items }: JobStore, job: JobRecord): Promise<Pairs> {
  const roots: RootPair[] = [];
  const slice = new TimeSlice();
  let [from, copyOf] = [job.cluster, copyPaths(roots)];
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
  const [created, deleted] = [new Set<string>(), new Set<string>()];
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
  const [job, head] = [store.get(id), journal().head(id)];
  const stored = job?.facts.pairs ?? (head && pairsOfHead(head));
  if (stored) return stored;
  const kind = job?.kind ?? head?.row.kind;
  if (kind === 'moveTree') return job === null ? pairsOfEntries(head!) : pairsOfItems(store, job);
  const undone = kind === 'restore' ? undoneJobOf(id, job, head) : null;
  const pairs = undone === null ? null : await pairsOf(store, undone);
  return pairs && reversed(pairs);
}
