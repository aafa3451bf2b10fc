import { isOutageKind, problemKindNames, type ProblemKind } from '@/lib/api/problem-kinds';
import { totalOutages } from './alert-state';
import { keyOf, type Condition, type Lifetime, type Notice, type SentAlert } from './notices';

/**
 * Reduces notices to the messages that people read. An incident of a cluster's members has one start and one end, and
 * between them a message if a further member fails, or an alert is more severe than all that are open. Other alerts keep their notices. Pure.
 */

/** They accompany outages. Wrong settings or lost data do not pass with an outage, so they are reported separately. */
const symptoms: readonly string[] = [
  'slowDisk',
  'slowNetwork',
  'slowWrites',
  'slowReads',
  'slowConsole',
  'hangs',
  'memberBehind',
  'repeatedElections',
  'unlistedDown',
  'noSessions',
  'clientsGone',
] satisfies ProblemKind[];
const ofWholeCluster: readonly string[] = [...totalOutages, 'tunnel', 'clientsGone'];

/** The member takes no part in the ensemble, or may not. */
export const isMemberFailure = ({ kind, member }: Condition): boolean =>
  kind === 'unlistedDown' || (isOutageKind(kind) && member !== null);

const isOfMembers = ({ kind }: Condition): boolean => isOutageKind(kind) || symptoms.includes(kind);

/** A member that has been down for long is critical, but must not hide the loss of the quorum. */
const levelOf = ({ tone, kind }: Condition): number =>
  tone !== 'danger' ? 1 : ofWholeCluster.includes(kind) ? 3 : 2;
const highest = (conditions: readonly Condition[]): number => Math.max(0, ...conditions.map(levelOf));
const rankOf = ({ kind }: Condition): number => problemKindNames.indexOf(kind as ProblemKind);
const byUrgency = ({ condition: one }: Notice, { condition: other }: Notice): number =>
  levelOf(other) - levelOf(one) || rankOf(one) - rankOf(other) || one.since - other.since;

export interface AlertsOfReceiver {
  readonly waiting: readonly Notice[];
  readonly sent: readonly SentAlert[];
  /** The conditions of this round that are not held back, whether or not they have lasted long enough to fire. */
  readonly current: readonly Condition[];
  readonly isSilenced: (condition: Condition) => boolean;
  /** The `passed` of the previous digest. */
  readonly passed?: readonly Notice[];
}

export interface Digest {
  readonly messages: Notice[];
  /** These count as sent without a message. */
  readonly skipped: Notice[];
  /** For each open incident, the main one of its alerts that have ended without a message. */
  readonly passed: Notice[];
}

type Messages = Omit<Digest, 'passed'>;

const isTotal = ({ condition }: Notice): number => Number(totalOutages.includes(condition.kind));

/** Of several total outages, people last read about the latest. Kinds that took turns in one end together. */
const byWeight = (one: Notice, other: Notice): number =>
  levelOf(other.condition) - levelOf(one.condition) ||
  isTotal(other) - isTotal(one) ||
  (isTotal(one) && other.lifetime!.to - one.lifetime!.to) ||
  (isTotal(one) && one.lifetime!.from! - other.lifetime!.from!) ||
  byUrgency(one, other);

/** Returns the main one of an incident's resolved alerts, with the time of all. */
function summaryOf(resolved: readonly Notice[]): Notice {
  const times = resolved.map((one) => one.incidentLifetime ?? one.lifetime!);
  const last = times.reduce((one, other) => (other.to > one.to ? other : one));
  const incidentLifetime: Lifetime = { ...last, from: Math.min(...times.map(({ from, to }) => from ?? to)) };
  return { ...[...resolved].sort(byWeight)[0]!, incidentLifetime };
}

function headlineOf({ text, shortName }: Condition, all: readonly Condition[]): string {
  const names = [...new Set(all.flatMap((one) => one.shortName ?? []))].sort();
  const words = new Set(text.split(/[.,:;]?(?:\s|$)/));
  const isComplete = names.every((name) => name === shortName || words.has(name));
  return isComplete ? text : `${text}. Affected: ${names.join(', ')}`;
}

/** A member's failure can change its kind. Behind one address, only the number of missing voters shows a further one. */
const isSameFailure = (one: Condition, known: Condition): boolean =>
  one.member === known.member && (one.degree ?? 0) <= (known.degree ?? Infinity);

function digestOf({ waiting, sent, current, isSilenced, passed = [] }: AlertsOfReceiver): Messages {
  const firing = waiting.filter(({ status }) => status === 'firing').sort(byUrgency);
  const resolved = waiting.filter(({ status }) => status === 'resolved').sort(byUrgency);
  const open = sent.map((one): Condition => ({
    ...one,
    tone: one.sent?.tone ?? one.tone,
    degree: one.sent?.degree,
  }));
  const fired = [...open, ...firing.map(({ condition }) => condition)];
  const keys = new Set(fired.map(keyOf));
  // Each of them fires or passes within 30 s, so waiting for them is bounded.
  const young = current.filter((one) => !keys.has(keyOf(one)));
  // A silence says that a problem is known, so it hides no other.
  const known = highest(open.filter((one) => !isSilenced(one)));
  const lasting = new Set(current.map(keyOf));
  const isClusterOut = open.some((one) => levelOf(one) === 3 && lasting.has(keyOf(one)));
  const isFurther = (one: Condition): boolean =>
    !isClusterOut &&
    isMemberFailure(one) &&
    !open.some((other) => isMemberFailure(other) && isSameFailure(one, other));
  const news = firing.filter(
    ({ condition, eased }) => !eased && (levelOf(condition) > known || isFurther(condition)),
  );
  const [top] = news;
  const rises = top !== undefined;
  const isResolved = resolved.length === keys.size;
  const isOver = isResolved && young.length === 0;
  const awaits = (one: Condition): boolean =>
    levelOf(one) > levelOf(top!.condition) || (levelOf(top!.condition) < 3 && isFurther(one));
  if (rises ? young.some(awaits) : isResolved && !isOver) return { messages: [], skipped: [] };
  const headline = rises
    ? headlineOf(top.condition, [...current, ...firing.map(({ condition }) => condition)])
    : sent.find((one) => one.sent?.headline !== undefined)?.sent?.headline;
  const message = (notice: Notice, event: Notice['event'], covers: readonly Notice[]): Notice => {
    const condition = { ...notice.condition, text: headline ?? notice.condition.text };
    return { ...notice, event, condition, covers: covers.map((one) => ({ ...one, headline })) };
  };
  // An alert that ended unchecked waits for the end of its incident, which must not be reported as resolved.
  const expired = resolved.find((one) => one.expired !== undefined);
  const end = (covers: readonly Notice[]): Notice =>
    expired === undefined
      ? message(summaryOf([...passed, ...resolved]), 'ended', covers)
      : { ...expired, event: 'ended', covers };
  if (!rises && isOver) return { messages: [end(waiting)], skipped: [] };
  const skipped = waiting.filter((one) => one.expired === undefined).map((one) => ({ ...one, headline }));
  if (!rises) return { messages: [], skipped };
  const event =
    open.length === 0 ? 'opened' : known === 1 && levelOf(top.condition) > 1 ? 'escalated' : 'changed';
  // Any alert may be the last to end, so each stores the new headline.
  const rise = message(top, event, [...open.map((condition) => ({ ...top, condition })), ...firing]);
  const update = levelOf(top.condition) > known ? rise : { ...rise, isFurther: true };
  return { messages: isOver ? [update, end(resolved)] : [update], skipped: [] };
}

export function digestForPeople({
  waiting,
  sent,
  current,
  isSilenced,
  passed = [],
}: AlertsOfReceiver): Digest {
  const open = new Set(sent.filter(isOfMembers).map(({ cluster }) => cluster));
  const earlier = passed.filter(({ condition }) => open.has(condition.cluster));
  const ofMembers = waiting.filter(({ condition }) => isOfMembers(condition));
  const digests = [...Map.groupBy(ofMembers, ({ condition }) => condition.cluster)].map(([cluster, own]) => {
    const isPart = (one: Condition): boolean => one.cluster === cluster && isOfMembers(one);
    return digestOf({
      waiting: own,
      sent: sent.filter(isPart),
      current: current.filter(isPart),
      isSilenced,
      passed: earlier.filter(({ condition }) => isPart(condition)),
    });
  });
  const others = waiting.filter(({ condition }) => !isOfMembers(condition));
  const skipped = digests.flatMap((one) => one.skipped);
  const ended = [...earlier, ...skipped.filter(({ status }) => status === 'resolved')];
  return {
    messages: [...digests.flatMap(({ messages }) => messages), ...others],
    skipped,
    passed: [...Map.groupBy(ended, ({ condition }) => condition.cluster).values()].map(summaryOf),
  };
}
