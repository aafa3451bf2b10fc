import { isSystem } from '@/lib/api/applications/systems';
import { endsAfterMs, firesAfterMs, isCritical } from './alert-state';
import { keyOf, type Condition, type Notice, type SentAlert } from './notices';

/** Makes one message of the subjects of a cluster that fail, or recover, at about the same time. Pure. */

/** Fewer subjects than this never wait for each other. */
const stormMin = 4;
/** Sessions expire one after the other. This is short, because several deployments at once look the same. */
const firingWaitMs = 20_000;
const resolvedWaitMs = 60_000;

const isOfSubject = ({ kind }: Condition): boolean => isSystem(kind) || kind === 'check';

const byHarm = ({ condition: one }: Notice, { condition: other }: Notice): number =>
  Number(isCritical(other)) - Number(isCritical(one)) ||
  Number(other.isDown === true) - Number(one.isDown === true) ||
  (other.affected ?? 0) - (one.affected ?? 0) ||
  one.since - other.since;

export interface Round {
  readonly now: number;
  /** All conditions of this round. */
  readonly reported: readonly Condition[];
  readonly isHeldBack: (condition: Condition) => boolean;
  readonly sent: readonly SentAlert[];
}

/** Returns how many subjects of each cluster may fire, and how many may be resolved, in the next rounds. */
function upcoming(
  waiting: readonly Notice[],
  { reported, isHeldBack, sent }: Round,
): Record<Notice['status'], Map<string, Condition[]>> {
  const due = waiting.map(({ condition }) => condition);
  const except = (list: readonly Condition[], known: readonly Condition[]): Map<string, Condition[]> => {
    const keys = new Set([...due, ...known].map(keyOf));
    const left = list.filter(
      (one) => isOfSubject(one) && one.unchecked === undefined && !keys.has(keyOf(one)),
    );
    return Map.groupBy(left, ({ cluster }) => cluster);
  };
  return {
    firing: except(
      reported.filter((one) => !isHeldBack(one)),
      sent,
    ),
    resolved: except(sent, reported),
  };
}

const sendsAt = ({ firstAt = -Infinity, lifetime }: Notice): number =>
  lifetime === undefined ? firstAt + firesAfterMs + firingWaitMs : lifetime.to + endsAfterMs + resolvedWaitMs;

/** Returns the notices to send now, with the worst subjects first. Those of a storm that is still growing wait briefly. */
export function gathered(waiting: readonly Notice[], round: Round): readonly Notice[] {
  const ofSubjects = waiting.filter(({ condition }) => isOfSubject(condition));
  if (ofSubjects.length === 0) return waiting;
  const next = upcoming(ofSubjects, round);
  const ready = (status: Notice['status']): Notice[] =>
    [
      ...Map.groupBy(
        ofSubjects.filter((one) => one.status === status),
        ({ condition }) => condition.cluster,
      ),
    ]
      .flatMap(([cluster, own]) => {
        const coming = next[status].get(cluster)?.length ?? 0;
        const isGrowing = coming > 0 && coming + own.length >= stormMin;
        return isGrowing && own.every((one) => round.now < sendsAt(one)) ? [] : own;
      })
      .sort(byHarm);
  return [
    ...waiting.filter(({ condition }) => !isOfSubject(condition)),
    ...ready('firing'),
    ...ready('resolved'),
  ];
}

const courseOf = ({ condition, status, eased, expired, isRetired }: Notice): string =>
  JSON.stringify([condition.cluster, status, eased, expired !== undefined, isRetired]);

function summaryOf(notices: readonly Notice[]): Notice {
  // The alert that all findings of a system or a check once shared is not a further problem.
  const familyOf = ({ condition: { kind, check } }: Notice): string => `${kind} ${check}`;
  const split = new Set(notices.filter(({ condition }) => condition.target !== undefined).map(familyOf));
  const named = notices.filter((one) => one.condition.target !== undefined || !split.has(familyOf(one)));
  const [worst, ...rest] = named;
  return { ...worst!, others: rest.map(({ condition }) => condition), covers: notices };
}

/** For people: replaces the notices of a cluster's subjects by one for each course of events. It keeps their order. */
export function summarized(notices: readonly Notice[]): Notice[] {
  const ofSubjects = notices.filter(({ condition }) => isOfSubject(condition));
  return [
    ...notices.filter(({ condition }) => !isOfSubject(condition)),
    ...Map.groupBy(ofSubjects, courseOf).values().map(summaryOf),
  ];
}

const urgencyOf = ({ status, eased, condition }: Notice): number =>
  status === 'resolved' || eased ? 0 : isCritical(condition) ? 2 : 1;

/** The sort is stable, so ZooKeeper's own failure stays before its effects, and an incident's start before its end. */
export const worstFirst = (notices: readonly Notice[]): Notice[] =>
  notices.toSorted((one, other) => urgencyOf(other) - urgencyOf(one));
