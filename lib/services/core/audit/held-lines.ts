import 'server-only';
import type { AuditEntry, NewAuditEntry } from '@/lib/access/accounts/audit';
import type { WrittenZnodes } from '@/lib/access/accounts/audit-znodes';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { accounts } from '../access/accounts';
import { catchUpLater, checkDisk } from '../disk/disk-state';
import { forwardLines } from './forward';

/**
 * Audit log lines that the disk did not accept. They wait in memory, in order. A restart loses them, so the console's log
 * gets each of them too. The audit log counts those that did not fit into memory.
 */

export type AuditRecord = NewAuditEntry | WrittenZnodes;

const heldMax = 20_000;

const held = singleton('heldAuditLines', () => {
  const own = { lines: [] as AuditRecord[], lost: 0 };
  onStop('work', () => {
    if (own.lines.length === 0 || tryWrite(storeHeld)) return held.drop();
    const lines = own.lines.length + own.lost;
    consoleHost().log.error({ event: 'auditLinesLost', lines }, 'audit log lines are only in this log');
    held.drop();
  });
  return own;
});

export const heldAuditLines = (): number => held().lines.length + held().lost;

export function consoleAuditLine(
  act: string,
  result: AuditEntry['result'],
  details: AuditEntry['details'],
): AuditEntry {
  return {
    at: clock.now(),
    who: 'console',
    from: null,
    act,
    cluster: null,
    path: null,
    reason: null,
    result,
    details,
  };
}

function store(entry: AuditRecord): void {
  const { audit } = accounts();
  if ('paths' in entry) audit.noteWritten(entry);
  else audit.note(entry);
}

export const actOf = (entry: AuditRecord): string => ('act' in entry ? entry.act : 'jobs');

function storeHeld(): void {
  const own = held();
  for (; own.lines.length > 0; own.lines.shift()) store(own.lines[0]!);
  if (own.lost > 0) store(consoleAuditLine('diskFull', 'failed', { lostLines: own.lost }));
  own.lost = 0;
  forwardLines();
}

export function storeOrHold(entry: AuditRecord): void {
  const own = held();
  if (heldAuditLines() === 0 && tryWrite(() => store(entry))) return forwardLines();
  if (own.lines.length < heldMax && own.lost === 0) own.lines.push(entry);
  else own.lost += 1;
  catchUpLater('auditLines', storeHeld);
  checkDisk();
  if (heldAuditLines() > 0)
    consoleHost().log.error(
      { event: 'auditFailed', act: actOf(entry), entry },
      'an audit log line waits for room on the disk',
    );
}
