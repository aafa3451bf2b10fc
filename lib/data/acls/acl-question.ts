import type { AclEntry } from '@/lib/api/common';
import { jobListedMax, type JobView } from '@/lib/api/jobs';
import { isWholeAcl, usableAclOf, type AclDecision } from './new-acls';
import type { Entries } from './relatives';

/** Collects the new znodes for which the rule has no ACL, so that the user can choose one for all of them. Pure. */

export type AclQuestionView = NonNullable<JobView['aclQuestion']>;

const withoutHash = (entry: AclEntry): AclEntry =>
  entry.scheme === 'digest' ? { ...entry, id: entry.id.split(':')[0]! } : entry;

/** An ACL as a plan may state it to everyone who sees the plan. */
export const shownAcl = (acl: Entries): AclEntry[] => acl.slice(0, jobListedMax).map(withoutHash);

export class AclQuestion {
  private found: AclQuestionView | undefined;
  /** A znode has no ACL, and leaving it out would not be what the user asked for. */
  isBlocking = false;

  add(path: string, own: Entries | null, { acl, parent, question }: AclDecision): void {
    if (question === undefined) return;
    const above = usableAclOf(parent);
    const found = (this.found ??= {
      why: question,
      count: 0,
      listed: [],
      isAnswered: true,
      ...(above !== null && { parentAcl: shownAcl(above) }),
      ...(own !== null && { sourceAcl: shownAcl(own) }),
    });
    found.count += 1;
    if (found.listed.length < jobListedMax) found.listed.push(path);
    // A new parent without an ACL is in the question itself, and gets one with the answer.
    if (above === null && parent?.isNew !== true) delete found.parentAcl;
    if (own !== null && !isWholeAcl(own)) delete found.sourceAcl;
    if (acl === null) found.isAnswered = false;
    if (question !== 'noRelative') return;
    found.why = question;
    this.isBlocking ||= acl === null;
  }

  /** Records that the console could not read a znode under the chosen ACL. */
  noteUnreadable(): void {
    this.found!.unreadable = (this.found!.unreadable ?? 0) + 1;
  }

  view(): AclQuestionView | undefined {
    return this.found;
  }
}

/** `names` are the options that choose each ACL, as the caller spells them. */
export function aclQuestionText(
  { why, count, listed, parentAcl, sourceAcl }: AclQuestionView,
  names: Readonly<Record<'parent' | 'source' | 'other', string>>,
): string {
  const shown = listed.slice(0, 5);
  const paths = shown.join(', ') + (count > shown.length ? ` and ${count - shown.length} more` : '');
  const choices = [
    ...(parentAcl ? [`${names.parent} for the ACL of the parent`] : []),
    ...(sourceAcl ? [`${names.source} for the ACL in the source`] : []),
    `${names.other} for an ACL that you name`,
  ];
  const problem =
    why === 'unknown'
      ? `The source does not have the whole ACL of ${paths}`
      : `No parent or sibling in the target shows which ACL ${paths} should get`;
  return `${problem}. Use ${new Intl.ListFormat('en', { type: 'disjunction' }).format(choices)}.`;
}
