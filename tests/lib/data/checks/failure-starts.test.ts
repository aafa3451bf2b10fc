import { expect, test } from 'vitest';
import { listedFailures, noFailures, startsAfter, znodeProblemsMax } from '@/lib/data/checks/failure-starts';
import type { CheckVerdict } from '@/lib/data/checks/tree';

function verdictOf(failing: readonly string[], unjudged: readonly string[] = []): CheckVerdict {
  return {
    total: failing.length + unjudged.length,
    wrong: failing.length,
    unread: unjudged.length,
    findings: [],
    firstUnread: null,
    failures: new Map(failing.map((path) => [path, { en: path, zh: path }])),
    unjudged: new Set(unjudged),
  };
}

test('a failure keeps its start while its znode is unreadable, and loses it once the znode passes', () => {
  const first = startsAfter(noFailures, verdictOf(['/a/x', '/ab/x']), 1);
  const unread = startsAfter(first, verdictOf([], ['/a']), 2);
  expect(startsAfter(unread, verdictOf(['/a/x', '/ab/x']), 3)).toEqual({
    znodes: new Map([
      ['/a/x', 1],
      ['/ab/x', 3],
    ]),
    counted: null,
    unread: null,
  });
});

test('newer failures beyond the limit are counted, and are listed with their own start once there is room', () => {
  const older = Array.from({ length: znodeProblemsMax }, (_, index) => `/z/${index}`);
  const full = startsAfter(noFailures, verdictOf(older), 1);
  expect(full.counted).toBeNull();
  const more = verdictOf(['/a', ...older]);
  const beyond = startsAfter(full, more, 2);
  expect([listedFailures(more, beyond.znodes), beyond.counted]).toEqual([older, 2]);
  const fewer = verdictOf(['/a', ...older.slice(1)]);
  const after = startsAfter(beyond, fewer, 3);
  expect([listedFailures(fewer, after.znodes).at(-1), after.znodes.get('/a'), after.counted]).toEqual([
    '/a',
    2,
    null,
  ]);
});
