import { expect, test } from 'vitest';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { ranked } from '@/lib/services/health/diagnosis/ranking';
import { expectLinear } from '../../../../support/work';

/** Parses a problem for the ranking tests. `kind member!` is critical, and `kind member?` is only a note. */

function problem(text: string): Problem {
  const [kind, member = ''] = text.replace(/[!?]$/, '').split(' ');
  return {
    kind: kind as ProblemKind,
    member: member === '' ? null : member,
    tone: text.endsWith('!') ? 'danger' : text.endsWith('?') ? 'note' : 'warn',
    since: 0,
    value: 1,
    against: null,
    isCertain: true,
  };
}

test.each([
  ['a missing leader ranks above members that are down', 'noLeader!', ['memberDown zk2!', 'memberDown zk3!']],
  [
    'a member in a crash loop is not also reported as down',
    'crashLoop zk2!',
    ['memberDown zk2!', 'hangs zk2!'],
  ],
  [
    'a member that never joined is not also reported as down',
    'notJoined zk2!',
    ['memberDown zk2!', 'slowNetwork zk2'],
  ],
  [
    'a member that is down comes before a slow disk of another',
    'memberDown zk2!',
    ['slowDisk zk1!', 'watchStorm zk1'],
  ],
  ['a slow disk comes before the writes that wait for it', 'slowDisk zk1', ['slowWrites zk1', 'moreWatches']],
  ['a slow console ranks above the delays that it measured', 'slowConsole', ['hangs zk1', 'slowReads zk2']],
  ['a stuck lock ranks above differing settings', 'stuckLock', ['settingsDiffer zk2', 'moreZnodes']],
  [
    'a critical problem ranks above warnings of any kind',
    'filesNearLimit zk1!',
    ['outOfReach zk3', 'slowDisk zk2'],
  ],
  ['a note comes last', 'moreZnodes', ['slowConsole?', 'settingsDiffer?']],
])('%s', (_, first, others) => {
  const [top, ...rest] = ranked([...others, first].map(problem));
  expect(`${top!.kind} ${top!.member ?? ''}`.trim()).toBe(first.replace(/[!?]$/, ''));
  for (const one of rest) expect(one.member === top!.member && one.kind === 'memberDown').toBe(false);
});

const application = (target: string, affected: number, more: Partial<Problem> = {}): Problem => ({
  ...problem('dubbo!'),
  target,
  affected,
  isDown: true,
  ...more,
});
const namesOf = (problems: Problem[]) => ranked(problems).map((one) => one.target ?? one.member ?? one.kind);

test('ZooKeeper’s outage comes first, and then what is down, by whom it affects', () => {
  const unchecked = { since: 0, why: { en: '', zh: '' } };
  const expected = [
    problem('noLeader!'),
    application('order-service', 50, { since: 9 }),
    application('broker 3', 40, { kind: 'kafka' }),
    application('pay-service', 31),
    problem('deadlock!'),
    application('slow-service', 90, { isDown: undefined }),
    application('unread-service', 99, { unchecked }),
    problem('slowWrites'),
  ];
  expect(ranked(expected.toReversed())).toEqual(expected);
});

test('a voter comes before an observer, also one that has been missing for longer', () => {
  const observer = (text: string): Problem => ({ ...problem(text), isOfObserver: true, since: -1 });
  for (const voter of ['memberDown zk1', 'notJoined zk1', 'memberDown zk1!'])
    expect(namesOf([observer('memberDown zk4!'), problem(voter)])).toEqual(['zk1', 'zk4']);
  expect(namesOf([observer('slowDisk zk4'), problem('slowDisk zk1')])).toEqual(['zk1', 'zk4']);
  expect(namesOf([problem('slowDisk zk1'), observer('memberDown zk4')])).toEqual(['zk4', 'zk1']);
});

test('the work grows linearly with the problems', () => {
  expectLinear(300, (size) => {
    const problems = Array.from({ length: size }, (_, index) => application(`app-${index}`, index));
    return () => void ranked(problems);
  });
});
