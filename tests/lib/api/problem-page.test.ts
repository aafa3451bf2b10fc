import { expect, test } from 'vitest';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import { jobPage, problemPage } from '@/lib/api/problem-page';
import { pagePaths } from '@/lib/queries/paths';

const cluster = 'a b';
const member = '[::1]:2181';
const path = '/a&b';

test.each<[ProblemKind, string | null, string]>([
  ['memberDown', member, pagePaths.member(cluster, member)],
  ['noLeader', null, pagePaths.members(cluster)],
  ['slowDisk', member, pagePaths.metrics(cluster, { member })],
  ['slowConsole', null, pagePaths.metrics(cluster)],
  ['refusesClients', member, pagePaths.sessions(cluster, { view: 'hosts' })],
  ['watchStorm', member, pagePaths.sessions(cluster, { view: 'watches' })],
  ['moreEphemerals', null, pagePaths.sessions(cluster)],
  ['stuckLock', null, pagePaths.locks(cluster, path)],
  ['stuckQueue', null, pagePaths.tree(cluster, path)],
  ['kafka', null, pagePaths.systems(cluster, { system: 'kafka', root: path })],
  ['check', null, pagePaths.checks(cluster)],
  ['drift', null, pagePaths.compare(cluster)],
])('a %s problem links to the matching console page', (kind, of, expected) => {
  const origin = { place: { path, count: 0, watches: null }, client: null };
  const figures = { tone: 'warn', since: 0, value: 1, against: null, isCertain: true } as const;
  expect(problemPage(cluster, { kind, member: of, origin, ...figures })).toBe(expected);
});

test('a request for approval links to its job', () => {
  expect(jobPage(cluster, 'id')).toBe(pagePaths.jobs(cluster, 'id'));
});
