import 'server-only';
import type { AuditResult } from '@/lib/access/accounts/audit';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { currentActor, type Actor, type Author } from '../access/actor';
import { nameOf } from '../access/person';
import { currentAuditContext } from './context';
import { actOf, storeOrHold, type AuditRecord } from './held-lines';
import { reportedWrite } from '../periodic/write-tasks';

/** Adds lines to the audit log. The caller, address and reason come from the request. */

export interface AuditEvent {
  /** One searchable word: `login`, `reveal`, `download`, or the kind of a change. */
  readonly act: string;
  readonly result?: AuditResult;
  readonly cluster?: string | null;
  /** The line stores their common ancestor, so a reader who may not see one of them does not see the line. */
  readonly paths?: readonly string[];
  /** Never a value, password or token. Readers with access to only part of a cluster see these too. */
  readonly details?: Readonly<Record<string, unknown>>;
  /** The author, if it is not the current caller. */
  readonly by?: Author;
  /** See `NewAuditEntry.job`. */
  readonly job?: string;
}

/** Returns the actor's name as written in roles, such as `user:ann`. */
export function auditNameOf({ person, name, address }: Actor): string | null {
  if (person !== null && person !== 'console') return nameOf(person);
  if (name !== null) return `user:${name}`;
  return person === 'console' && address === null ? 'console' : null;
}

/** A personal token is logged under its owner's name, so the token's name goes into the details. */
function tokenOf({ person }: Actor): { readonly token?: string } {
  if (person === null || person === 'console' || person.way !== 'token' || person.claims.token !== null)
    return {};
  return { token: person.facts.token };
}

/** A failure is reported and does not fail the request. */
export function writeAuditLine(entry: AuditRecord): void {
  try {
    reportedWrite('audit', () => storeOrHold(entry));
  } catch (error) {
    consoleHost().log.error(
      { event: 'auditFailed', act: actOf(entry), err: error },
      'an audit log line could not be stored',
    );
  }
}

export function recordAuditEvent(auditEvent: AuditEvent, actor: Actor = currentActor()): void {
  const { act, result = 'done', cluster = null, paths = [], details = {}, by = actor } = auditEvent;
  currentAuditContext().isLogged = true;
  const isActor = by.name === actor.name && by.address === actor.address;
  const facts = { ...(isActor && tokenOf(actor)), ...details };
  writeAuditLine({
    at: clock.now(),
    // The history stores only a name, which may be a user's or a token's.
    who: isActor ? auditNameOf(actor) : by.name,
    from: by.address,
    act,
    cluster,
    result,
    path: paths.length === 0 ? null : commonAncestorOf(paths),
    reason: by.reason,
    details: Object.keys(facts).length === 0 ? null : facts,
    job: auditEvent.job,
  });
}
