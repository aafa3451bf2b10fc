import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { grantedPermissions, type RolePermission } from '@/lib/access/permissions';
import { noAccess, permissionsOfRoles, type ClusterPermissions } from '@/lib/access/roles';
import { consoleViewer, type Viewer } from '@/lib/access/viewer';
import { problemKindNames } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { problemWithin } from '@/lib/services/health/diagnosis/shown-problems';

// Ann may see /orders, its clients and its backups. Ron may read everything but see no clients.
const reach = (can: RolePermission[], paths: string[] | null) =>
  permissionsOfRoles([
    {
      name: '',
      who: [],
      clusters: null,
      paths: paths && paths.map(pathPattern),
      can: grantedPermissions(can),
    },
  ]);
const ofMain = (own: ClusterPermissions): Viewer => ({
  reach: own,
  permissionsIn: (id) => (id === 'main' ? own : noAccess),
  readsAll: false,
});
const ann = ofMain(reach(['read', 'clients', 'backups'], ['/orders/**']));
const ron = ofMain(reach(['read'], null));

/** The arguments for all problem messages, both those that name hidden znodes and clients and those about members. */
const wordsFor = (path: string): Record<string, string> => ({
  path,
  paths: path,
  znode: 'secret',
  name: 'secret',
  clients: 'secret',
  readers: 'secret',
  who: 'client',
  others: '3',
  what: 'value',
  known: 'one',
  several: 'yes',
  why: 'answer',
  address: '',
  lost: 'no',
  some: 'no',
  members: 'm',
  after: 'x',
  setting: 's',
  own: '1',
  rest: '',
  more: 'no',
  how: 'other',
  alone: 'yes',
  paused: 'yes',
  leads: 'no',
  comparison: 'daily',
  fault: 'f',
  method: 'other',
  reason: 'r',
  atLine: '3',
  target: 'slack',
  partly: 'no',
  code: '500',
  cause: 'eventLoop',
  file: 'changes-1.db',
  clusters: 'main',
  hasAge: 'yes',
  skipped: '0',
  savedAt: '2026-01-31 02:30:00 UTC',
  step: 'save',
  successor: 'no',
  affected: 'yes',
  exceeds: 'no',
  fastest: 'm',
  of: 'disk',
  by: 'znodes',
  where: 'all',
  seconds: '6',
  suspects: 'm',
  harm: 'other',
  self: 'no',
  system: 'Kafka',
  finding: 'a broker is missing',
  missing: 'm',
  unread: 'no',
  check: path,
});
const at = (kind: Problem['kind'], path: string): Problem => ({
  kind,
  tone: 'warn',
  member: null,
  since: 0,
  value: 7,
  against: 9,
  isCertain: true,
  words: wordsFor(path),
  sources: [{ cluster: 'main', path }],
  origin: {
    place: { path, count: 1, watches: null },
    client: { address: 'secret:1', session: null, count: 1, isCertain: true },
  },
});

test.each(problemKindNames)('%s names no hidden znode and no hidden client', (kind) => {
  const reported = problemWithin(at(kind, '/payroll/secret'), ann);
  // Any remaining text is a complete sentence with only member-level metrics.
  if (reported !== null) expect(sentenceOf(reported)).not.toMatch(/secret|payroll/);
  expect(JSON.stringify(reported?.origin ?? null)).not.toMatch(/secret|payroll/);
  expect(problemWithin(at(kind, '/orders/x'), ann)?.origin?.place?.path).toBe('/orders/x');
  const read = problemWithin(at(kind, '/payroll/x'), ron);
  if (read !== null) expect(sentenceOf(read)).not.toContain('secret');
  const whole = at(kind, '/payroll');
  expect(problemWithin(whole, consoleViewer)).toBe(whole);
});

test.each(['check', 'drift', 'notCompared'] as const)(
  '%s is hidden if any of its sources is hidden or its sources are unknown',
  (kind) => {
    const admin = ofMain(reach(['read', 'clients'], null));
    const { sources: _, ...old } = at(kind, '/orders/x');
    for (const problem of [old, { ...old, sources: [{ cluster: 'other', path: '/' }] }]) {
      expect(problemWithin(problem, admin)).toBeNull();
      expect(problemWithin(problem, consoleViewer)).toBe(problem);
    }
  },
);

test('a system’s finding requires read permission on its whole subtree', () => {
  expect(problemWithin(at('kafka', '/orders'), ofMain(reach(['read'], ['/orders'])))).toBeNull();
});

test('hides the number of other stuck locks from a user with partial access', () => {
  expect(problemWithin(at('stuckLock', '/orders/lock'), ann)?.words?.['others']).toBe('no');
});
