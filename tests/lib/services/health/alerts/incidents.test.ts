import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  ongoingConsoleOutage,
  ongoingOutage,
  type OutageMember,
} from '@/lib/services/health/alerts/ongoing-outage';
import { keyOf, type Condition, type Notice } from '@/lib/services/health/alerts/notices';
import { AlertRounds } from '@/lib/services/health/alerts/rounds';

/** The lifecycle of alerts, judged by what really happens to three members and by what one receiver knows. */

const names = ['zk1', 'zk2', 'zk3'];
/** `hidden` is a member that is down without a problem, as in a planned restart. */
const contacts = {
  well: 'serves',
  slowDisk: 'serves',
  slowerDisk: 'serves',
  crashLoop: 'serves',
  memberDown: 'silent',
  outOfReach: 'closes',
  notJoined: 'notServing',
  hidden: 'silent',
} as const;
type State = keyof typeof contacts;

const problem = (kind: string, member: string | null, tone: Condition['tone'] = 'danger'): Condition => ({
  cluster: 'c',
  kind,
  member,
  tone,
  since: 0,
  text: kind,
});
const isOut = (state: State): boolean => state !== 'well' && !state.startsWith('slow');
const lacksQuorum = (states: readonly State[]): boolean =>
  states.filter((state) => contacts[state] === 'serves').length < 2;

function readingOf(states: readonly State[]): { members: OutageMember[]; conditions: Condition[] } {
  const isLost = lacksQuorum(states);
  const members = states.map((state, index): OutageMember => {
    const kind = isLost && contacts[state] === 'serves' ? 'notServing' : contacts[state];
    return { name: names[index]!, contact: { kind }, presence: kind === 'serves' ? 'serving' : 'unknown' };
  });
  const own = states.flatMap((state, index) => {
    if (state === 'well' || state === 'hidden' || (isLost && !isOut(state))) return [];
    const tone = state === 'slowDisk' || state === 'outOfReach' ? 'warn' : 'danger';
    return problem(state === 'slowerDisk' ? 'slowDisk' : state, names[index]!, tone);
  });
  const kind = members.some(({ contact }) => contact.kind === 'notServing') ? 'noLeader' : 'noneAnswers';
  return { members, conditions: [...(isLost ? [problem(kind, null)] : []), ...own] };
}

/** Checks each notice against the earlier ones. */
class Receiver {
  readonly open = new Map<string, Notice>();
  readonly log: string[] = [];
  private readonly ended = new Set<string>();

  accept(notice: Notice): void {
    const { status, condition, incident, event } = notice;
    const key = keyOf(condition);
    const before = this.open.get(key);
    const related = [...this.open.values()].filter(({ condition: { kind } }) =>
      condition.kind === 'slowDisk' ? false : kind !== 'slowDisk',
    );
    const known = before === undefined ? related : [before, ...related.filter((one) => one !== before)];
    this.log.push(`${event} ${status} ${condition.kind} ${condition.member ?? 'cluster'}`);
    if (this.ended.has(incident)) throw new Error(`${key} belongs to an incident that has ended`);
    if (known.some((one) => one.incident !== incident)) throw new Error(`${key} splits its incident`);
    if (status === 'resolved') {
      expect([before?.condition.tone, event]).toEqual([
        condition.tone,
        known.length > 1 ? 'changed' : 'ended',
      ]);
      if (event === 'ended') this.ended.add(incident);
      this.open.delete(key);
      return;
    }
    if (before !== undefined) expect([before.condition.tone, condition.tone]).toEqual(['warn', 'danger']);
    const escalates = condition.tone === 'danger' && known.every((one) => one.condition.tone === 'warn');
    expect(event).toBe(known.length === 0 ? 'opened' : escalates ? 'escalated' : 'changed');
    this.open.set(key, notice);
  }
}

interface Phase {
  readonly states: readonly State[];
  readonly rounds: number;
  readonly restarts?: boolean;
  /** How many notices the target accepts in a round. */
  readonly accepts?: number;
  readonly silenced?: string | null;
}

function run(phases: readonly Phase[], onlyCritical = false): Receiver {
  const receiver = new Receiver();
  /** When each member, and the cluster, last had an outage. */
  const outAt = new Map<string | null, number>();
  let alerts = new AlertRounds([], 0);
  let now = 0;
  for (const { states, rounds, restarts = false, accepts = Infinity, silenced = null } of phases) {
    if (restarts) alerts = new AlertRounds(JSON.parse(JSON.stringify(alerts.sentAlerts())), now);
    const { members, conditions } = readingOf(states);
    const isInOutage = ongoingOutage(members, conditions);
    const isHeldBack = ({ kind, tone }: Condition) => kind === silenced || (onlyCritical && tone === 'warn');
    const out = lacksQuorum(states) ? [null, ...names] : names.filter((_, index) => isOut(states[index]!));
    for (let round = 0; round < rounds; round += 1) {
      now += 10_000;
      for (const subject of out) outAt.set(subject, now);
      alerts.update(conditions, now, isHeldBack, (one) => (isInOutage(one) ? 'outage' : 'ended'));
      const notices = alerts.waiting().slice(0, accepts);
      for (const notice of notices) {
        if (notice.status === 'resolved')
          expect(now - (outAt.get(notice.condition.member) ?? -Infinity)).toBeGreaterThanOrEqual(60_000);
        receiver.accept(notice);
      }
      alerts.markSent(notices);
    }
    if (rounds < 4 || accepts !== Infinity) continue;
    for (const condition of conditions.filter((one) => !isHeldBack(one)))
      expect([condition.tone, 'danger']).toContain(receiver.open.get(keyOf(condition))?.condition.tone);
  }
  return receiver;
}

const lasting = (...states: State[]): Phase => ({ states, rounds: 10 });
const recovered = lasting('well', 'well', 'well');

test('no alert is lost, repeated, resolved during its outage or left open', async () => {
  const state = fc.oneof(fc.constant<State>('well'), fc.constantFrom(...(Object.keys(contacts) as State[])));
  const phase = fc.record({
    states: fc.tuple(state, state, state),
    rounds: fc.integer({ min: 1, max: 9 }),
    restarts: fc.constantFrom(false, false, false, true),
    accepts: fc.constantFrom(Infinity, Infinity, 0, 1),
    silenced: fc.constantFrom(null, null, 'memberDown', 'noLeader', 'slowDisk'),
  });
  await fc.assert(
    fc.property(fc.array(phase, { maxLength: 25, size: 'max' }), fc.boolean(), (phases, onlyCritical) => {
      expect(run([...phases, recovered], onlyCritical).open.size).toBe(0);
    }),
    { seed: 71, numRuns: 150 },
  );
});

test('an outage stays one incident while the members die one by one, and ends when all are back', () => {
  const { log } = run([
    lasting('outOfReach', 'well', 'well'),
    lasting('memberDown', 'well', 'well'),
    lasting('memberDown', 'memberDown', 'well'),
    { ...lasting('memberDown', 'memberDown', 'memberDown'), restarts: true },
    lasting('hidden', 'well', 'well'),
  ]);
  expect(log).toEqual([
    'opened firing outOfReach zk1',
    'escalated firing memberDown zk1',
    'changed firing noLeader cluster',
    'changed firing memberDown zk2',
    'changed firing noneAnswers cluster',
    'changed firing memberDown zk3',
    'changed resolved noLeader cluster',
    'changed resolved memberDown zk2',
    'changed resolved noneAnswers cluster',
    'changed resolved memberDown zk3',
  ]);
});

test.each([1, 2, 10])('kinds that take turns every %i rounds send one alert each', (rounds) => {
  const turns = Array.from({ length: 40 }, (_, index): Phase => ({
    states: [index % 2 === 0 ? 'memberDown' : 'notJoined', 'well', 'well'],
    rounds,
  }));
  expect(run([...turns, recovered]).log).toEqual([
    'opened firing memberDown zk1',
    'changed firing notJoined zk1',
    'changed resolved memberDown zk1',
    'ended resolved notJoined zk1',
  ]);
});

test('an outage keeps no request for approval open, and no alert of a cluster that a session still reaches', () => {
  const silent: OutageMember = { name: 'zk1', contact: { kind: 'closes' }, presence: 'unknown' };
  const alerts = [problem('approval-12345678', null), problem('stuckLock', null), problem('hangs', 'zk9')];
  expect(alerts.map(ongoingOutage([silent], []))).toEqual([false, true, true]);
  expect(alerts.map(ongoingOutage([{ ...silent, presence: 'serving' }], []))).toEqual([false, false, false]);
  const serving = { name: 'other', presence: 'serving', contact: { kind: 'serves' } } as const;
  const ofSilent = { ...alerts[1]!, member: silent.name };
  expect(ongoingOutage([serving, silent], [])(ofSilent)).toBe(true);
  expect(ongoingOutage([serving, { ...silent, isRemoved: true }], [])(ofSilent)).toBe(false);
});

test('a filling disk is not resolved while it is full', () => {
  const filling = { ...problem('consoleDiskFilling', null, 'warn'), cluster: '' };
  const full = { ...problem('consoleDiskFull', null), cluster: '' };
  const alerts = new AlertRounds([], 0);
  let now = 0;
  const sentDuring = (own: readonly Condition[]): string[] =>
    Array.from({ length: 30 }).flatMap(() => {
      now += 10_000;
      alerts.update(
        own,
        now,
        () => false,
        (one) => (ongoingConsoleOutage(own)(one) ? 'outage' : 'ended'),
      );
      const notices = alerts.waiting();
      alerts.markSent(notices);
      return notices.map(({ status, condition }) => `${status} ${condition.kind}`);
    });
  expect([[filling], [full], [filling], []].map(sentDuring)).toEqual([
    ['firing consoleDiskFilling'],
    ['firing consoleDiskFull'],
    ['resolved consoleDiskFull'],
    ['resolved consoleDiskFilling'],
  ]);
});

test('an outage that changes its kind fires 30 s after it began, and a shorter one does not', () => {
  const kindsAfter = (seconds: number): string[] => {
    const rounds = new AlertRounds([], 0);
    rounds.update([problem('writesStalled', null)], 15_000, () => false);
    for (let at = 22; at <= seconds; at += 5)
      rounds.update([problem('noLeader', null)], at * 1_000, () => false);
    return rounds.waiting().map(({ condition }) => condition.kind);
  };
  expect([kindsAfter(27), kindsAfter(32)]).toEqual([[], ['noLeader']]);
});

test('slow writes are not resolved while a slow disk is reported in their place', () => {
  const members = names.map((name) => ({ name, presence: 'serving', contact: { kind: 'serves' } }) as const);
  const isKept = (cause: Condition, alert: Condition): boolean => ongoingOutage(members, [cause])(alert);
  const writes = problem('slowWrites', null);
  expect(isKept(problem('slowDisk', 'zk1'), writes)).toBe(true);
  expect(isKept(problem('slowReads', 'zk1'), problem('slowWrites', 'zk1'))).toBe(true);
  expect(isKept(problem('slowReads', 'zk1'), problem('slowWrites', 'zk2'))).toBe(false);
  expect(isKept(problem('settingsDiffer', 'zk1'), writes)).toBe(false);
});
