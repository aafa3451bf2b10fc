import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem, Unchecked } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';

/** What alerts are made of: the conditions that a round reports, and the notices that receivers get. */

/** The `cluster` of the console's own problems. */
export const noCluster = '';

/** The `degree` of a subject that is down. It exceeds every count. */
export const downDegree = 1e9;

export type Condition = Pick<
  Problem,
  'tone' | 'member' | 'check' | 'target' | 'since' | 'unchecked' | 'application' | 'isDown' | 'affected'
> & {
  readonly cluster: string;
  readonly kind: string;
  readonly text: string;
  /** What people get in place of `text` and `member`. */
  readonly shortText?: string | undefined;
  readonly shortName?: string | undefined;
  /** The page with the evidence. */
  readonly link?: string;
  /** What a watch's message is about, for webhooks. */
  readonly differences?: object;
  /** A check that found no failure, but could not read everything. */
  readonly cannotRun?: boolean | undefined;
  /** The znodes or subtrees that must be read to resolve it. They are stored, but never sent. */
  readonly from?: readonly string[] | undefined;
  /** The znodes that the `paths` of a target are matched against. They are neither stored nor sent. */
  readonly paths?: readonly string[] | undefined;
  /** It is the outage of a cluster's only server. */
  readonly stopsCluster?: boolean | undefined;
  /** Orders the readings of one severity: `downDegree`, or a count, as of missing voters or stuck locks. */
  readonly degree?: number | undefined;
  /** A less severe finding behind an unchecked one. It can still open the alert. */
  readonly checked?: Condition | undefined;
};

/** How long a problem lasted. It does not include the wait before its alert is resolved. */
export interface Lifetime {
  /** Null if the console has restarted, and the problem's `since` is not its start. */
  readonly from: number | null;
  readonly to: number;
  /** The console did not observe the end, which was at `to` or earlier. */
  readonly isEndUnknown: boolean;
}

export interface Notice {
  readonly status: 'firing' | 'resolved';
  readonly condition: Condition;
  /** The id of its incident. */
  readonly incident: string;
  /** What it means for the incident. */
  readonly event: 'opened' | 'changed' | 'escalated' | 'ended';
  /** For people: a further member has failed, and the incident is no more severe than before. */
  readonly isFurther?: boolean;
  /** When the receiver's state first had it. */
  readonly firstAt?: number;
  /** Set if the alert stays open, but is milder than the receiver knows it. `up`: its subject is no longer down. */
  readonly eased?: 'up' | 'milder' | undefined;
  /** The alert ends, although its subject is not registered. */
  readonly isRetired?: boolean;
  /** Set if the alert ends because it could not be checked for a day. */
  readonly expired?: Unchecked | undefined;
  /** Set if it is resolved. */
  readonly lifetime?: Lifetime | undefined;
  /** For people: the time of all alerts of the incident that ends. */
  readonly incidentLifetime?: Lifetime;
  /** For people: the other problems that this message names or counts, the worst first. */
  readonly others?: readonly Condition[];
  /** The notices that this message to people stands for. */
  readonly covers?: readonly Notice[];
  readonly headline?: Sent['headline'];
}

/**
 * Why a condition is not reported: it `ended`, an `outage` has replaced or hides it, its cluster was `removed`, or the
 * console has `noEvidence` either way, for that reason.
 */
export type Absence = 'ended' | 'outage' | 'removed' | { readonly noEvidence: LocalizedText };

/** What the receiver knows of an alert. */
export interface Sent {
  /** The highest severity that it accepted. With a `degree`, it is the last one, and `wasCritical` has the highest. */
  readonly tone: Condition['tone'];
  readonly degree?: number | undefined;
  readonly wasCritical?: boolean | undefined;
  readonly incident: string;
  /** It knows of no current failure of this check or these znodes, so the next one is sent. */
  readonly cannotRun?: boolean | undefined;
  /** The last message to people about the incident, which its end repeats. */
  readonly headline?: string | undefined;
}

/** Earlier releases stored no `sent`. */
export type SentAlert = Condition & { readonly sent?: Sent | undefined };

export const keyOf = (
  condition: Pick<Condition, 'cluster' | 'kind' | 'member' | 'check' | 'target'>,
): string => JSON.stringify([condition.cluster, condition.kind, subjectOf(condition)]);
