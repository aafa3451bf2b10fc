import { expect, test } from 'vitest';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { ranked } from '@/lib/services/health/diagnosis/diagnose';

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
