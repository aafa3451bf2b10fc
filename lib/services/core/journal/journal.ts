import 'server-only';
import { randomUUID } from 'node:crypto';
import type { ChangeKind, ChangeOutcome, NodeImage } from '@/lib/api/changes';
import { ApiError, isApiError } from '@/lib/api/errors';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { OutcomeCheck } from '@/lib/api/znodes';
import { isConnectionFault } from '@/lib/client/faults';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { futureFrom } from '@/lib/config/retention-clock';
import { isKeeperError } from '@/lib/protocol/errors';
import { LostReplyError } from './outcome';
import { journalDatabase } from '../databases/journal-database';
import { currentActor } from '../access/actor';
import { requireNoApprovalNeeded } from '../access/second-person';
import { recordAuditEvent } from '../audit/note';
import { asJournaled, type JournaledWrite } from '../clusters/journaled-writes';
import type { Settlement } from './entry-writer';
import { JournalStore, type JournalEvent } from './journal-store';
import type { IntendedResult } from './outcome-of';
import { isDiskFailure, tryWrite } from '@/lib/store/sqlite/disk-failure';
import { catchUpLater, checkDisk } from '../disk/disk-state';
import { asDiskRefusal, requireDiskRoom } from '../disk/refusal';
import { allowances } from '../disk/allowances';
import { reportedWrite } from '../periodic/write-tasks';

/** Returns this process's journal, which is written before and after each change. */

export const journal = singleton<JournalStore>('journal', () => {
  onStop('databases', journal.drop);
  return new JournalStore(journalDatabase(), undefined, noteChange, futureFrom);
});

/** The journal's size and limits, for lists. */
export const journalSize = () => ({
  ...journal().kept(),
  ...(allowances().history.isLimiting && { isLimitedByBudget: true }),
});

/** The audit log line refers to the history entry, which has the state before and after. */
function noteChange({ cluster, path, kind, outcome, ...change }: JournalEvent): void {
  const { id, code, items, undoes, name, address, reason } = change;
  const isZnode = path.startsWith('/');
  recordAuditEvent({
    act: kind,
    cluster,
    paths: isZnode ? [path] : [],
    result: outcome,
    by: { name, address, reason },
    details: {
      change: id,
      ...(!isZnode && { command: path }),
      ...(code !== null && { code }),
      ...(items !== null && { items }),
      ...(undoes !== null && { undoes }),
    },
  });
}

/** Writes to the journal before a change is sent. If that fails (a full disk), the change is refused. */
export function journalFirst<T>(write: (store: JournalStore) => T): T {
  requireDiskRoom();
  try {
    return reportedWrite('journal', () => write(journal()));
  } catch (cause) {
    const { log, settings } = consoleHost();
    log.error(
      { event: 'journalFailed', err: cause },
      'a change was refused, because it could not be journalled',
    );
    if (isDiskFailure(cause)) throw asDiskRefusal(cause, 'Nothing was changed');
    throw new ApiError(
      'NOT_KEPT',
      `Nothing was changed, because the console cannot write its history in ${settings.dataDir}: ${(cause as Error).message}. ` +
        'Free some space there, or start the console with --data on another disk.',
      {},
      { cause },
    );
  }
}

/** Writes to the journal after a change. A failure is only reported. */
export function journalSafely<T>(write: (store: JournalStore) => T): T | null {
  try {
    return reportedWrite('journal', () => write(journal()));
  } catch (error) {
    consoleHost().log.error({ event: 'journalFailed', err: error }, 'a change could not be journalled');
    return null;
  }
}

/** Stores the outcome of a change. If the disk has filled since the change began, the outcome waits in memory. */
export function journalOutcome(write: (store: JournalStore) => void): void {
  if (journalSafely((store) => tryWrite(() => write(store))) !== false) return;
  catchUpLater(`outcome ${randomUUID()}`, () => write(journal()));
  checkDisk();
}

/** Returns the znode that resulted from a change with a lost reply. Only now is a sequential znode's name known. */
function resultOf(error: unknown): Pick<Settlement, 'path' | 'after'> {
  if (!(error instanceof LostReplyError) || error.left === null) return {};
  return {
    after: error.left.image,
    ...(error.check.why === 'created' && { path: error.check.path ?? undefined }),
  };
}

export function settlementOf(error: unknown): Settlement {
  const message = error instanceof Error ? error.message : String(error);
  if (isApiError(error, 'OUTCOME_UNKNOWN')) {
    const check = outcomeCheckOf(error);
    const outcomes: Partial<Record<OutcomeCheck['found'], ChangeOutcome>> = {
      applied: 'done',
      notApplied: 'failed',
    };
    const outcome = (check === null ? null : outcomes[check.found]) ?? 'unknown';
    return { ...resultOf(error), outcome, code: 'OUTCOME_UNKNOWN', message };
  }
  if (isApiError(error) || isKeeperError(error)) return { outcome: 'failed', code: error.code, message };
  if (isConnectionFault(error, 'outcomeUnknown'))
    return { outcome: 'unknown', code: 'OUTCOME_UNKNOWN', message };
  return { outcome: 'failed', code: isConnectionFault(error) ? 'DISCONNECTED' : 'INTERNAL', message };
}

export interface Change {
  readonly kind: ChangeKind;
  readonly path: string;
  readonly before: NodeImage | null;
  readonly undoes?: number;
  readonly intended?: IntendedResult;
}

/** The ids of entries whose reply is pending. */
export const pendingChangeIds = singleton('changesUnderWay', () => new Set<number>());

/** Runs a change. Its journal entry is written first, and is settled on success and on failure. */
export async function withJournalEntry<T>(
  cluster: ClusterSettings,
  change: Change,
  work: (id: number) => Promise<T>,
  after: (result: T) => Omit<Settlement, 'outcome'>,
): Promise<T> {
  // The other kinds do not change a znode.
  if (['create', 'set', 'acl', 'delete'].includes(change.kind))
    requireNoApprovalNeeded(cluster, change.path, currentActor());
  const entry = { ...change, cluster: cluster.id, at: clock.now(), actor: currentActor(), after: null };
  const id = journalFirst((store) => store.add(entry));
  const sent: JournaledWrite = { session: null, zxid: null };
  const settle = (settlement: Settlement) =>
    journalOutcome((store) => store.settle(id, { ...settlement, sent }));
  pendingChangeIds().add(id);
  try {
    const result = await asJournaled(sent, () => work(id));
    settle({ outcome: 'done', ...after(result) });
    return result;
  } catch (error) {
    settle(settlementOf(error));
    throw error;
  } finally {
    pendingChangeIds().delete(id);
  }
}
