import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';
import type { AbandonedParents, MissedCounter, ParentsPlan, ParentsResult } from './restore-parents';
import { namedMax } from './restore-plan';

const number = (value: number): string => value.toLocaleString('en');

const listed = (texts: readonly string[]): string =>
  texts.slice(0, namedMax).join(', ') +
  (texts.length > namedMax ? ` and ${texts.length - namedMax} more` : '');

function reasonOf({ why, distance }: MissedCounter): string {
  if (why === 'limit') return `${counted(distance, 'number')} exceed the limit (--counter-limit)`;
  if (why === 'NOAUTH') return 'the credentials need CREATE and DELETE there (--auth)';
  return why === 'QUOTAEXCEEDED' ? 'a quota leaves no room for one more znode' : `the member answered ${why}`;
}

/** Returns how many queues work worse than in the source. Each of those is named. */
function printMissed(missed: readonly MissedCounter[], indent: string, out: LineOutput): number {
  const needed = missed.filter(({ isNeeded }) => isNeeded);
  const optional = missed.filter(({ isNeeded }) => !isNeeded);
  const print = (one: MissedCounter, consequence: string): void =>
    out.line(
      `${indent}The sequence counter of ${one.path} stays below ${number(one.next)}: ${reasonOf(one)}. ${consequence}`,
    );
  for (const one of needed)
    print(one, 'New sequential children sort before the restored ones, or are refused with NodeExists.');
  for (const one of optional.slice(0, namedMax)) print(one, 'New sequential children reuse old numbers.');
  if (optional.length > namedMax)
    out.line(
      `${indent}Numbers are also reused below ${listed(optional.slice(namedMax).map(({ path }) => path))}.`,
    );
  return needed.filter(({ wasBehind }) => !wasBehind).length;
}

/** Returns the number of problems that make the command fail. */
export function printParentsPlan(plan: ParentsPlan, out: LineOutput): number {
  const { steps, unchecked, lateAcls } = plan;
  const targets = steps.map(({ path, next }) => `${path} to ${number(next)}`);
  if (steps.length > 0)
    out.line(`  ${counted(steps.length, 'sequence counter')} to advance: ${listed(targets)}`);
  if (unchecked.length > 0)
    out.line(
      `  ${counted(unchecked.length, 'sequence counter')} not readable, so not checked: ${listed(unchecked)}`,
    );
  if (lateAcls.length > 0)
    out.line(`  ${counted(lateAcls.length, 'ACL')} to set after the children: ${listed(lateAcls)}`);
  if (plan.opensToAnyone)
    out.line(
      '  Until then, anyone may create children there and change the ACL. Use --auth to prevent that.',
    );
  return printMissed(plan.missed, '  ', out);
}

/** Returns the number of problems that make the command fail. */
export function printParentsResult({ advanced, missed, failedAcls }: ParentsResult, out: LineOutput): number {
  if (advanced > 0) out.line(`${counted(advanced, 'sequence counter')} advanced`);
  printFailedAcls(failedAcls, out);
  return printMissed(missed, '', out) + failedAcls.length;
}

function printFailedAcls(failedAcls: ParentsResult['failedAcls'], out: LineOutput): void {
  for (const { path, why } of failedAcls)
    out.line(`The final ACL of ${path} was not set: the member answered ${why}.`);
}

export function printAbandoned({ closed, kept, failedAcls }: AbandonedParents, out: LineOutput): void {
  if (closed.length > 0)
    out.line(
      `The temporary ACL entry was removed from ${listed(closed)}. Adding the missing children needs credentials that the final ACL allows (--auth).`,
    );
  if (kept.length > 0)
    out.line(
      `The temporary ACL entry for this client stays on ${listed(kept)}, because nobody could add the missing children without it. Run the command again to finish.`,
    );
  printFailedAcls(failedAcls, out);
}
