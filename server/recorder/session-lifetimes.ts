import { ops } from '@/lib/protocol/ops';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { Period } from '@/lib/data/history/periods';
import type { Txn } from '@/server/tree/txn';

/** Records the lifetimes of sessions that write. A history has all of a session's changes only if it covers that time. */
export class SessionLifetimes {
  private readonly began = new Map<bigint, number>();
  private readonly writers = new Set<bigint>();

  constructor(private readonly note: (period: Period) => void) {}

  add({ type, clientId: id }: Txn, atMs: number, hasChanges: boolean): void {
    if (type === ops.createSession.code) return void this.began.set(id, atMs);
    const isEnd = type === ops.closeSession.code;
    const isKnown = this.writers.has(id);
    if (isEnd ? isKnown || hasChanges : hasChanges && !isKnown) {
      const times = { fromMs: this.began.get(id) ?? null, toMs: isEnd ? atMs : null };
      this.note({ kind: 'session', key: formatSessionId(id), ...times, detail: null });
      this.writers.add(id);
    }
    if (!isEnd) return;
    this.began.delete(id);
    this.writers.delete(id);
  }

  /** Called after missed transactions, which may have ended these sessions. */
  forget(): void {
    this.began.clear();
    this.writers.clear();
  }
}
