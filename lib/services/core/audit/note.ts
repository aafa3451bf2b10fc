import 'server-only';
import type { AuditEntry, AuditResult } from '@/lib/access/accounts/audit';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { nearest } from '@/lib/data/subtree/roots';
import { accounts } from '../access/accounts';
import { currentActor, type Actor, type Author } from '../access/actor';
import { nameOf } from '../access/person';
import { currentAsked } from './asked';
import { forwardLines } from './forward';

/** Adds lines to the audit. Who asks, from where and why come from the request. */

export interface Noted {
  /** One word, by which people search: `login`, `reveal`, `download`, or the kind of a change. */
  readonly act: string;
  readonly result?: AuditResult;
  readonly cluster?: string | null;
  /** Of several, the line has the nearest znode above them all: who may not see one of them does not see the line. */
  readonly paths?: readonly string[];
  /** Short facts, never a value, a password or a token. Readers of a part of a cluster see them too. */
  readonly details?: Readonly<Record<string, unknown>>;
  /** Where it is not whoever asks now. */
  readonly by?: Author;
}

/** `user:ann`, as roles name people. */
export function whoIs({ person, name, address }: Actor): string | null {
  if (person !== null && person !== 'console') return nameOf(person);
  if (name !== null) return `user:${name}`;
  return person === 'console' && address === null ? 'console' : null;
}

/** A person's own token is no name of its own, and still worth knowing. */
function tokenOf({ person }: Actor): { readonly token?: string } {
  if (person === null || person === 'console' || person.way !== 'token' || person.claims.token !== null)
    return {};
  return { token: person.facts.token };
}

/** A line that cannot be kept costs no request: the log says so. */
export function writeLine(entry: AuditEntry): void {
  try {
    accounts().audit.note(entry);
    forwardLines();
  } catch (error) {
    consoleHost().log.error(
      { event: 'auditFailed', act: entry.act, err: error },
      'a line of the audit was not kept',
    );
  }
}

export function noteAct(noted: Noted, actor: Actor = currentActor()): void {
  const { act, result = 'done', cluster = null, paths = [], details = {}, by = actor } = noted;
  currentAsked().isNoted = true;
  const isActor = by.name === actor.name && by.address === actor.address;
  const facts = { ...(isActor && tokenOf(actor)), ...details };
  writeLine({
    at: clock.now(),
    // The history has no more than a name, which may be a person's or a token's.
    who: isActor ? whoIs(actor) : by.name,
    from: by.address,
    act,
    cluster,
    result,
    path: paths.length === 0 ? null : nearest(paths),
    reason: by.reason,
    details: Object.keys(facts).length === 0 ? null : facts,
  });
}
