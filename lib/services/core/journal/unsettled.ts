import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { limitsPath } from '@/lib/protocol/quota';
import { lineageOf } from '../clusters/lineage';
import { sessionAttachHooks } from '../clusters/sessions';
import { journal, journalSafely, pendingChangeIds } from './journal';
import type { Settlement } from './entry-writer';
import type { UnsettledChange } from './journal-store';
import { observeChange, type ObservedNodeWithStat } from './observe';
import { reasonSentence } from './outcome';
import { outcomeOf, type Outcome, type SentChange } from './outcome-of';

/**
 * Resolves changes with an unknown outcome: the console stopped before the reply, or could not check in time. Each new
 * session reads their znodes, so that the history is correct and undo works.
 */

function sentOf({ row: { kind, path }, before, intended }: UnsettledChange): SentChange | null {
  const base = { before, intended };
  // A quota's limits are stored in their own znode.
  if (kind === 'quota') {
    const isDeleted = intended.dataHash === null;
    return {
      ...base,
      kind: before === null ? 'create' : isDeleted ? 'delete' : 'set',
      path: limitsPath(path),
    };
  }
  if (kind !== 'create' && kind !== 'set' && kind !== 'acl' && kind !== 'delete') return null;
  return { ...base, kind, path };
}

function settlementOf(
  { row }: UnsettledChange,
  { found, why, node }: Outcome<ObservedNodeWithStat>,
): Settlement | null {
  if (found === 'unclear') return null;
  if (found === 'notApplied') return { outcome: 'failed', code: 'NOT_MADE', message: reasonSentence(why) };
  if (why === 'deleted' || node === null) return { outcome: 'done', after: null };
  return { outcome: 'done', after: node.image, ...(row.kind === 'create' && { path: node.path }) };
}

export async function settleUnknownOutcomes(cluster: string, client: ZooKeeperClient): Promise<void> {
  const lineage = lineageOf(cluster);
  const open = journal()
    .unsettledChanges(cluster)
    .filter(({ row }) => !pendingChangeIds().has(row.id) && !lineage.isKnownReplacedSince(row.at));
  // This member may lag behind the one that received the changes.
  if (open.length > 0) await client.sync('/');
  const jobs = new Map<string, boolean>();
  for (const change of open) {
    const sent = sentOf(change);
    const settlement =
      sent === null ? null : settlementOf(change, outcomeOf(sent, await observeChange(client, sent)));
    if (settlement !== null) journalSafely((store) => store.settle(change.row.id, settlement));
    const { job } = change.row;
    if (job !== null) jobs.set(job, (jobs.get(job) ?? true) && settlement?.outcome === 'done');
  }
  for (const [job, isDone] of jobs) {
    const head = journal().head(job);
    if (head !== null && !pendingChangeIds().has(head.row.id))
      journalSafely((store) => store.settle(head.row.id, { outcome: isDone ? 'done' : 'failed' }));
  }
}

export function settleOnEachSession(): void {
  sessionAttachHooks().set('leftOpen', settleUnknownOutcomes);
}
