import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { digestForPeople } from '@/lib/services/health/alerts/incident-messages';
import type { Condition, Notice } from '@/lib/services/health/alerts/notices';
import { AlertRounds } from '@/lib/services/health/alerts/rounds';

/** The messages that a person reads, judged by the problems that really occurred. */

/** A problem is written as `kind member`, with `!` if it is critical. That is also its text. */
const levels: Readonly<Record<string, number>> = {
  'memberDown zk2': 1,
  'memberDown zk3': 1,
  'notJoined zk2': 1,
  'slowDisk zk1': 1,
  noLeader: 1,
  repeatedElections: 1,
  'memberDown zk2!': 2,
  'memberDown zk3!': 2,
  'slowDisk zk1!': 2,
  'noLeader!': 3,
  'noneAnswers!': 3,
};
const unrelated = ['backupFailing', 'kafka!', 'dataLost!', 'settingsDiffer', 'approval-12345678'];
const subjectOf = (text: string): string => text.replace('!', '');

function conditionOf(text: string, since: number): Condition {
  const [kind = '', member = null] = subjectOf(text).split(' ');
  return { cluster: 'c', kind, member, tone: text.endsWith('!') ? 'danger' : 'warn', since, text };
}

interface Phase {
  readonly problems: readonly string[];
  readonly rounds: number;
  readonly restarts?: boolean;
  /** How many messages the target accepts in a round. */
  readonly accepts?: number;
  readonly silenced?: string | null;
}

/** Checks each message against the earlier ones. */
class Person {
  readonly log: string[] = [];
  readonly others = new Set<string>();
  /** The last message of the open incident. `hasPassed` if its problem has since been over, or was silenced. */
  told: { text: string; hasPassed: boolean; peak: number } | null = null;

  read({ event, condition: { text } }: Notice, occurring: readonly string[]): void {
    const { told } = this;
    const level = levels[text];
    this.log.push(`${event} ${text}`);
    if (level === undefined) {
      expect(event).toBe(this.others.has(text) ? 'ended' : 'opened');
      if (!this.others.delete(text)) this.others.add(text);
    } else if (event === 'ended') {
      expect([text, occurring.filter((one) => one in levels)]).toEqual([told?.text, []]);
      this.told = null;
    } else {
      expect(event === 'opened').toBe(told === null);
      const isFurther =
        /^(memberDown|notJoined)/.test(text) && subjectOf(text) !== subjectOf(told?.text ?? '');
      if (told?.hasPassed === false && !isFurther) expect(level).toBeGreaterThan(levels[told.text]!);
      this.told = { text, hasPassed: false, peak: Math.max(level, told?.peak ?? 0) };
    }
  }
}

function run(phases: readonly Phase[], onlyCritical = false): Person {
  const person = new Person();
  const seen = new Map<string, { first: number; last: number }>();
  let alerts = new AlertRounds([], 0);
  let now = 0;
  for (const { problems, rounds, restarts = false, accepts = Infinity, silenced = null } of phases) {
    if (restarts) alerts = new AlertRounds(JSON.parse(JSON.stringify(alerts.sentAlerts())), now);
    const isSilenced = ({ text }: Condition): boolean => subjectOf(text) === silenced;
    const isHeldBack = (one: Condition): boolean => isSilenced(one) || (onlyCritical && one.tone === 'warn');
    const wanted = problems.filter((text) => !isHeldBack(conditionOf(text, 0)));
    for (let round = 0; round < rounds; round += 1) {
      now += 10_000;
      const conditions = problems.map((text) => {
        const before = seen.get(subjectOf(text));
        const first = before?.last === now - 10_000 ? before.first : now;
        seen.set(subjectOf(text), { first, last: now });
        return conditionOf(text, first);
      });
      const notePassed = ({ told }: Person): void => {
        const subject = subjectOf(told?.text ?? '');
        if (told !== null) told.hasPassed ||= subject === silenced || now - seen.get(subject)!.last >= 60_000;
      };
      notePassed(person);
      alerts.update(conditions, now, isHeldBack);
      const { messages, skipped } = digestForPeople({
        waiting: alerts.waiting(),
        sent: alerts.sentAlerts(),
        isSilenced,
        current: conditions.filter((one) => !isHeldBack(one)),
      });
      const accepted = messages.slice(0, accepts);
      for (const message of accepted) person.read(message, wanted);
      alerts.markSent([...skipped, ...accepted]);
      notePassed(person);
    }
    if (rounds < 4 || accepts !== Infinity) continue;
    for (const text of wanted)
      if (text in levels) expect(person.told?.peak).toBeGreaterThanOrEqual(levels[text]!);
      else expect(person.others).toContain(text);
  }
  return person;
}

const lasting = (...problems: string[]): Phase => ({ problems, rounds: 10 });
const briefly = (...problems: string[]): Phase => ({ problems, rounds: 1 });

test('an incident has one start, an update only when it gets worse or a further member fails, and one end, and hides no other problem', async () => {
  const phase = fc.record({
    problems: fc.uniqueArray(fc.constantFrom(...Object.keys(levels), ...unrelated), {
      maxLength: 4,
      selector: subjectOf,
    }),
    rounds: fc.integer({ min: 1, max: 9 }),
    restarts: fc.constantFrom(false, false, false, true),
    accepts: fc.constantFrom(Infinity, Infinity, 0, 1),
    silenced: fc.constantFrom(null, null, null, 'memberDown zk3', 'noLeader', 'kafka'),
  });
  await fc.assert(
    fc.property(fc.array(phase, { maxLength: 25, size: 'max' }), fc.boolean(), (phases, onlyCritical) => {
      const { told, others } = run([...phases, lasting()], onlyCritical);
      expect([told, others.size]).toEqual([null, 0]);
    }),
    { seed: 104, numRuns: 200 },
  );
});

test.each([0, 1, 2, 3])('a quorum that is lost %i rounds after the members is one message', (rounds) => {
  const { log } = run([
    { problems: ['memberDown zk2', 'memberDown zk3'], rounds },
    lasting('memberDown zk2!', 'memberDown zk3!', 'noLeader!'),
    lasting('memberDown zk3', 'repeatedElections'),
    lasting(),
  ]);
  expect(log).toEqual(['opened noLeader!', 'ended noLeader!']);
});

test('a member that is critical does not hide a lost quorum, not even the second time', () => {
  const lost = lasting('memberDown zk2!', 'memberDown zk3!', 'noLeader!');
  const one = lasting('memberDown zk3!');
  expect(run([lasting('memberDown zk3'), one, lost, one, lost, one, lasting()]).log).toEqual([
    'opened memberDown zk3',
    'escalated memberDown zk3!',
    'changed noLeader!',
    'changed noLeader!',
    'ended noLeader!',
  ]);
});

test('a warning that turns into a lost quorum is one update', () => {
  const { log } = run([
    lasting('memberDown zk3'),
    lasting('memberDown zk2!', 'memberDown zk3!', 'noLeader!'),
  ]);
  expect(log).toEqual(['opened memberDown zk3', 'escalated noLeader!']);
});

test('a worse problem that passes at once is not reported, and delays the message only while it lasts', () => {
  const down = 'memberDown zk3';
  const { log } = run([{ problems: [down], rounds: 3 }, briefly(down, 'noLeader!'), briefly(down)]);
  expect(log).toEqual([`opened ${down}`]);
});

test('members that fail in turn are one incident, in which each failure is reported', () => {
  const turns = [2, 3, 2].flatMap((member): Phase[] => [
    { problems: [`memberDown zk${member}`], rounds: 4 },
    { problems: [], rounds: 4 },
  ]);
  expect(run([...turns, lasting()]).log).toEqual([
    'opened memberDown zk2',
    'changed memberDown zk3',
    'changed memberDown zk2',
    'ended memberDown zk2',
  ]);
});

test.each(['memberDown zk3', 'memberDown zk3!', 'slowDisk zk1', 'slowDisk zk1!'])(
  'a member that fails is reported each time, although %s is open',
  (standing) => {
    const both = lasting(standing, 'memberDown zk2');
    expect(run([lasting(standing), both, lasting(standing), both]).log).toEqual([
      `opened ${standing}`,
      'changed memberDown zk2',
      'changed memberDown zk2',
    ]);
  },
);

test('two members that fail within seconds are one message, and a changed kind of failure is none', () => {
  const { log } = run([
    briefly('memberDown zk2'),
    lasting('memberDown zk2', 'memberDown zk3'),
    lasting('notJoined zk2', 'memberDown zk3'),
  ]);
  expect(log).toEqual(['opened memberDown zk2']);
});

test('a member that fails just after the quorum has returned is reported', () => {
  const { log } = run([lasting('noLeader!', 'memberDown zk3!'), lasting('memberDown zk2')]);
  expect(log).toEqual(['opened noLeader!', 'changed memberDown zk2']);
});
