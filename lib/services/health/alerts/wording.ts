import 'server-only';
import { alertsPage } from '@/lib/api/problem-page';
import { visibleName } from '@/lib/base/visible-name';
import { withApprovalOutcome } from './approval-alerts';
import { resolvedText, unresolvedText, type Recovery } from './closing-message';
import { linkTo } from './links';
import type { Condition, Notice, SentAlert } from './notices';
import { uncheckedSentenceOf } from './sentences';
import { firingText, withOtherEnds } from './subject-text';
import { withinWords } from './word-limit';

/** Chooses the text of an alert for each type of target. */

export function forPeople({ shortText, checked, ...one }: Condition): Condition {
  return {
    ...one,
    text: withinWords(shortText ?? one.text),
    ...(checked && { checked: forPeople(checked) }),
  };
}

export function forPrograms({ shortText: _text, shortName: _name, checked, ...one }: Condition): Condition {
  return { ...one, ...(checked && { checked: forPrograms(checked) }) };
}

/** Alertmanager takes no reason with the end of an alert, so the description announces it. */
export function forAlertmanager({ sent, ...last }: SentAlert): Condition {
  // Another severity resolves its alert, so that of a subject changes only once it has lasted.
  const alert = sent?.degree === undefined ? last : { ...last, tone: sent.tone };
  if (alert.unchecked === undefined) return alert;
  const note = `${uncheckedSentenceOf(alert.unchecked)}. After a day, the alert ends although the problem may still exist.`;
  return { ...alert, text: `${alert.text} ${note}` };
}

interface Reader {
  readonly isPerson: boolean;
  /** The target still covers the alert's cluster. */
  readonly isCovered: boolean;
}

/** The reason for an end without a reading takes most of the words. */
const quotedWordsMax = 14;

function endText({ isPerson, isCovered }: Reader, notice: Notice, recovery: Recovery | undefined): string {
  const { condition, expired } = notice;
  if (expired === undefined && isCovered && notice.isRetired) {
    const text = `${visibleName(condition.target!)} is not registered, and the console no longer expects it`;
    return isPerson ? unresolvedText(notice, text) : text;
  }
  if (expired === undefined && isCovered) {
    const { text } = withApprovalOutcome(condition);
    return isPerson ? resolvedText(notice, withinWords(text), recovery) : text;
  }
  const quoted = withinWords(condition.text, quotedWordsMax);
  const text =
    expired === undefined
      ? `The cluster was removed from the console or from this target, so the problem may still exist: ${quoted}`
      : `The problem could not be checked for a day, because ${expired.why.en}. It may still exist: ${quoted}`;
  return isPerson ? unresolvedText(notice, text) : text;
}

/** Returns the notice's condition with the text and the link to send. */
export function wordedFor(reader: Reader, notice: Notice, recovery: Recovery | undefined): Condition {
  const { status, condition, others = [] } = notice;
  const text =
    status === 'firing'
      ? firingText(notice, recovery)
      : withOtherEnds(notice, endText(reader, notice, recovery));
  return { ...condition, text, ...(others.length > 0 && linkTo(alertsPage(condition.cluster))) };
}
