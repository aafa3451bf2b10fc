import 'server-only';
import { appliesToZnode } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Actor } from './actor';
import { accountMarkOf, nameOf, subjectOf, type Person } from './person';

/** Whether a change of this znode needs a second person's approval (`approval` in the configuration). */

export function pathNeedsApproval(cluster: string, path: string): boolean {
  return consoleHost().settings.access.approval.some((rule) => appliesToZnode(rule, cluster, path));
}

/** A direct change cannot be approved, so it must be planned as a job instead. */
export function requireNoApprovalNeeded(cluster: ClusterSettings, path: string, actor: Actor): void {
  if (actor.person === 'console' || !pathNeedsApproval(cluster.id, path)) return;
  throw new ApiError(
    'APPROVAL_REQUIRED',
    `A second person must approve changes of ${path}. Plan the change as a job, and ask for approval.`,
    { path },
  );
}

/** A personal token counts as its owner. Names are compared case-insensitively, as directories do. */
export function isSamePerson(one: Person | 'console' | null, other: Person | 'console' | null): boolean {
  if (one === null || other === null || one === 'console' || other === 'console') return one === other;
  const isOneSubject = subjectOf(one) !== null && subjectOf(one) === subjectOf(other);
  return isOneSubject || nameOf(one).toLowerCase() === nameOf(other).toLowerCase();
}

/** Like `isSamePerson`, but a new user or token is not the removed one whose name it has. */
export function isSameAccount(one: Person | 'console' | null, other: Person | 'console' | null): boolean {
  const [mark, otherMark] = [one, other].map((person) =>
    person === null || person === 'console' ? null : accountMarkOf(person),
  );
  return isSamePerson(one, other) && (mark === null || otherMark === null || mark === otherMark);
}
