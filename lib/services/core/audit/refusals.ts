import 'server-only';
import { onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import type { Actor } from '../access/actor';
import { recordAuditEvent, auditNameOf, type AuditEvent } from './note';

/**
 * Logs denied requests without letting retries or probing flood the audit log. The first denial is logged immediately.
 * Identical ones within this window share one further line with their count.
 */

const windowMs = 5 * 60_000;
/** The number of distinct denials per user or address that get their own lines in one window. */
const ownLinesMax = 50;
/** The number of users and addresses that are tracked separately. */
const sourcesMax = 1_000;

interface Repeated {
  readonly event: AuditEvent;
  readonly actor: Actor;
  times: number;
}

export class DeniedRequestLog {
  private readonly repeated = new Map<string, Repeated>();
  private readonly sources = new Map<string, number>();
  private timer: NodeJS.Timeout | null = null;

  constructor(private readonly record: (event: AuditEvent, actor: Actor) => void) {}

  add(refused: AuditEvent, actor: Actor): void {
    const source = `${auditNameOf(actor)} ${actor.address}`;
    const isKnown = this.sources.has(source) || this.sources.size < sourcesMax;
    const lines = isKnown ? (this.sources.get(source) ?? 0) : ownLinesMax;
    const own = JSON.stringify([source, refused.act, refused.cluster, refused.paths]);
    const key = this.repeated.has(own) || lines < ownLinesMax ? own : isKnown ? source : '';
    const earlier = this.repeated.get(key);
    this.timer ??= setTimeout(() => this.flush(), windowMs).unref();
    if (earlier !== undefined) {
      earlier.times += 1;
      return;
    }
    if (isKnown) this.sources.set(source, lines + 1);
    if (key === own) {
      this.repeated.set(key, { event: refused, actor, times: 0 });
      this.record(refused, actor);
      return;
    }
    // Above the first limit, the details are dropped. Above the second, the caller is dropped too.
    const event: AuditEvent = { act: 'request', result: 'refused' };
    const nobody: Actor = { address: null, name: null, reason: null, person: null };
    this.repeated.set(key, { event, actor: isKnown ? actor : nobody, times: 1 });
  }

  flush(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    const all = [...this.repeated.values()];
    this.repeated.clear();
    this.sources.clear();
    for (const { event, actor, times } of all)
      if (times > 0) this.record({ ...event, details: { ...event.details, times } }, actor);
  }
}

export const deniedRequestLog = singleton<DeniedRequestLog>('auditRefusals', () => {
  const log = new DeniedRequestLog(recordAuditEvent);
  onStop('work', () => {
    deniedRequestLog.drop();
    log.flush();
  });
  return log;
});
