import type { Span } from '@/lib/api/availability';
import { formatDuration } from '@/lib/base/format';
import { totalOutages } from './alert-state';
import { pastSentenceOf } from './past-sentences';
import type { Condition, Lifetime, Notice } from './notices';

/** Writes the message that reports the end of an incident to people. Pure. */

/** What the console observes of a cluster when one of its incidents ends. */
export interface Recovery {
  /** Whether the alert's member or cluster serves, and the cluster has no other outage. */
  readonly works: (alert: Condition) => boolean;
  readonly isStandalone: boolean;
  /** Whether the alert's subject is not registered. */
  readonly hasVanished?: (alert: Condition) => boolean;
  /** ZooKeeper's own failure, if one lasts. */
  readonly failure?: 'down' | 'dataLost' | undefined;
  /** The recorded times in which no client could write. */
  readonly downtimes: () => readonly Span[];
  /** The last time in which no member answered the console. It may not have been proven to be downtime. */
  readonly lastSilence?: () => Span | null;
}

/** Something had stopped working. */
const failures: readonly string[] = [
  'noLeader',
  'writesStalled',
  'memberDown',
  'notJoined',
  'notServing',
  'memberStalled',
];
/** Perhaps only the console was cut off. */
const silences: readonly string[] = ['tunnel', 'noneAnswers', 'outOfReach'];
/** Alerts see a start and an end up to two rounds later or earlier than the probes. */
const slackMs = 20_000;

export const durationText = (ms: number): string =>
  ms < 119_500 ? `${Math.max(1, Math.round(ms / 1_000))} s` : formatDuration(ms, 'en');

/** Returns the recorded downtime that the alert was about. It is more exact than the rounds of the alerts. */
function downtimeOf({ kind }: Condition, { from, to }: Lifetime, recovery: Recovery): Span | undefined {
  const isTotal = totalOutages.includes(kind) || (recovery.isStandalone && failures.includes(kind));
  if (!isTotal || from === null) return undefined;
  const slack = Math.min(slackMs, (to - from) / 3);
  return recovery.downtimes().find((one) => one.from <= from + slack && one.to >= to - slack);
}

/** Returns the words before the duration, or null if nothing more than the end was observed. */
function outcomeOf(alert: Condition, wasDown: boolean, recovery: Recovery | undefined): string | null {
  if (recovery?.works(alert) !== true) return null;
  const isSilence = silences.includes(alert.kind) || (alert.kind === 'memberDown' && recovery.isStandalone);
  if (isSilence) return wasDown ? 'Works again' : 'Reachable again';
  return failures.includes(alert.kind) ? 'Works again' : null;
}

function lengthOf({ from, to, isEndUnknown }: Lifetime): string | null {
  return from === null ? null : `${isEndUnknown ? 'at most ' : ''}${durationText(to - from)}`;
}

function afterText(lifetime: Lifetime): string {
  const length = lengthOf(lifetime);
  return length === null ? '' : ` after ${length}`;
}

/** Mail rules close tickets by "Resolved:", so nothing may come between that word and its colon. */
function openingOf(alert: Condition, outcome: string | null, lifetime: Lifetime): string {
  // That alert ends after a day or an acknowledgement, which restores no data.
  if (alert.kind === 'dataLost') return `Alert ended${afterText(lifetime)}:`;
  if (outcome !== null) return `Resolved: ${outcome}${afterText(lifetime)}.`;
  const length = lengthOf(lifetime);
  return length === null ? 'Resolved:' : `Resolved: Lasted ${length}.`;
}

/** For an alert that ends although its problem may still exist. `text` says why. */
export function unresolvedText({ lifetime, incidentLifetime = lifetime }: Notice, text: string): string {
  const after = incidentLifetime && afterText({ ...incidentLifetime, isEndUnknown: false });
  return `Alert ended${after ?? ''}: ${text}`;
}

/** `text` is used for an alert that has no sentence in the past tense, such as a request for approval. */
export function resolvedText(notice: Notice, text: string, recovery: Recovery | undefined): string {
  const { condition, lifetime, incidentLifetime: whole } = notice;
  // The alert of an emergency lasts for a fixed time.
  if (lifetime === undefined || condition.kind.startsWith('emergency-')) return `Resolved: ${text}`;
  const downtime = recovery && downtimeOf(condition, lifetime, recovery);
  const own = downtime === undefined ? lifetime : { ...downtime, isEndUnknown: false };
  const outcome = outcomeOf(condition, downtime !== undefined, recovery);
  const line = `${openingOf(condition, outcome, own)} ${pastSentenceOf(condition) ?? text}`;
  if (whole === undefined || whole.from === null || own.from === null) return line;
  const wholeMs = Math.max(whole.to, own.to) - Math.min(whole.from, own.from);
  if (wholeMs - (own.to - own.from) <= 2 * slackMs) return line;
  return `${line}. The whole incident lasted ${whole.isEndUnknown ? 'at most ' : ''}${durationText(wholeMs)}`;
}
