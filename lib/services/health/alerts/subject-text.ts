import type { Span } from '@/lib/api/availability';
import { shortened } from '@/lib/api/errors';
import { hideSecrets } from '@/lib/base/secrets/hide';
import { visibleName } from '@/lib/base/visible-name';
import { durationText, type Recovery } from './closing-message';
import type { Condition, Notice } from './notices';
import { withinWords } from './word-limit';

/** Adds to the text of a subject's notice what happened around it: to other subjects, and to ZooKeeper. Pure. */

const namesMax = 4;
const otherNamesMax = 2;
const nameCharsMax = 100;
/** The worst problem of several gets this many words. */
const leadWordsMax = 14;
/** Sessions expire, and the console notices that, up to this long after an outage. */
const aftermathMs = 180_000;

const figure = (count: number): string => count.toLocaleString('en');

function namesOf(conditions: readonly Condition[], max = namesMax): string {
  const names = conditions
    .slice(0, max)
    .map(({ kind, target, check }) =>
      visibleName(shortened(hideSecrets(target ?? check ?? kind), nameCharsMax)),
    );
  const more = conditions.length - names.length;
  return `${names.join(', ')}${more === 0 ? '' : ` and ${figure(more)} more`}`;
}

/** It states the order of events, and no cause. */
function failureBefore({ since, isDown }: Condition, recovery: Recovery | undefined): string {
  if (recovery === undefined || isDown !== true) return '';
  if (recovery.failure === 'down') return 'ZooKeeper itself is failing. ';
  if (recovery.failure === 'dataLost') return 'ZooKeeper has lost data. ';
  const isBefore = ({ from, to }: Span): boolean => from <= since && since <= to + aftermathMs;
  const outage = recovery.downtimes().findLast(isBefore);
  if (outage !== undefined)
    return `After ZooKeeper itself was down for ${durationText(outage.to - outage.from)}: `;
  const silence = recovery.lastSilence?.();
  return silence && isBefore(silence)
    ? `After ZooKeeper itself did not answer for ${durationText(silence.to - silence.from)}: `
    : '';
}

const isDownApplication = ({ isDown, application }: Condition): boolean =>
  isDown === true && application !== undefined;

function worseText(worst: Condition, others: readonly Condition[]): string {
  if (others.length === 0) return worst.text;
  const all = [worst, ...others];
  const down = all.filter(isDownApplication);
  if (down.length < 2 || down[0] !== worst)
    return `${figure(all.length)} problems. ${withinWords(worst.text, leadWordsMax)}. Also: ${namesOf(others)}`;
  const rest = all.filter((one) => !isDownApplication(one));
  const more = rest.length === 0 ? '' : `. Other problems: ${namesOf(rest, otherNamesMax)}`;
  return `${figure(down.length)} applications are down: ${namesOf(down)}${more}`;
}

function easedText({ condition, eased, others = [] }: Notice): string {
  const change = eased === 'up' ? 'No longer down' : 'Improved';
  if (others.length === 0) return `${change}: ${condition.text}`;
  return `${change}, but still with problems: ${namesOf([condition, ...others])}`;
}

export function firingText(notice: Notice, recovery: Recovery | undefined): string {
  const { condition, eased, others = [] } = notice;
  return eased ? easedText(notice) : `${failureBefore(condition, recovery)}${worseText(condition, others)}`;
}

/** Marks an end that is no recovery. */
export function withRetirement(notice: Notice, recovery: Recovery | undefined): Notice {
  const isGone = notice.status === 'resolved' && recovery?.hasVanished?.(notice.condition) === true;
  return isGone ? { ...notice, isRetired: true } : notice;
}

/** `text` is about the end of the worst problem. */
export const withOtherEnds = ({ others = [] }: Notice, text: string): string =>
  others.length === 0 ? text : `${text}. Also ended: ${namesOf(others)}`;
