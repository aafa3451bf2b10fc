import { expect, test } from 'vitest';
import { filtered, labelCounts, worstFirst, type FleetFilter } from '@/components/fleet/fleet-rows';
import { returnAddress } from '@/components/layout/page-states';
import { samePageIn } from '@/components/layout/same-page';
import type { ClusterHealth, ClusterView } from '@/lib/api/clusters';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { MemberRole } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { affectsVerdict, toneForPrograms, verdictOf } from '@/lib/api/verdict';
import { ensemble, member, unknown, type Quorum } from './member-views';

const allUp: MemberRole[] = ['leader', 'follower', 'follower'];
const oneDown: MemberRole[] = ['leader', 'follower', 'down'];

function healthOf(roles: MemberRole[], quorum: Quorum, problems: Problem[] = []): Partial<ClusterHealth> {
  const members = roles.map((role, index) => member(`zk${index}`, role));
  const verdict = verdictOf({ members, quorum, problems, restart: null });
  return {
    problem: problems[0] ?? null,
    problemCount: problems.length,
    otherProblemCount: problems.filter((problem) => !affectsVerdict(problem)).length,
    verdict: { ...verdict, tone: toneForPrograms(verdict), votersDown: 0, growth: null },
  };
}
const healthy = { ...healthOf(allUp, ensemble(3, 3)), isStale: false, versions: ['3.9.2'] };
const view = (id: string, health: Partial<ClusterHealth> | null, labels = {}) =>
  ({
    id,
    label: id,
    labels,
    members: [`${id}.example.org:2181`],
    restart: null,
    health: health && { ...healthy, ...health },
  }) as ClusterView;
const having = (kind: ProblemKind, tone: 'warn' | 'danger', roles = allUp, quorum = ensemble(3, 3)) =>
  healthOf(roles, quorum, [{ kind, tone, member: null, since: 0, value: 900, against: 4, isCertain: true }]);

test('the start page lists the worst cluster first', () => {
  const clusters = [
    view('silent', having('noneAnswers', 'danger')),
    view('leaderless', having('noLeader', 'danger', ['looking', 'down', 'down'], ensemble(3, 1))),
    view('oneDown', having('memberDown', 'danger', oneDown, ensemble(3, 2))),
    view('slow', having('slowDisk', 'warn')),
    view('justDown', healthOf(oneDown, ensemble(3, 2))),
    view('unread', null),
    view('application', having('dubbo', 'danger')),
    view('well', {}),
  ];
  expect(worstFirst([...clusters].reverse(), false).map(({ id }) => id)).toEqual(
    clusters.map(({ id }) => id),
  );
});

test('a cluster without recent evidence is never shown as healthy', () => {
  const unproven = [
    view('unread', null),
    view('stale', { isStale: true }),
    view('mute', healthOf(['unknown'], unknown)),
  ];
  expect(worstFirst(unproven, false).map(({ state }) => state)).toEqual(['unknown', 'unknown', 'unknown']);
  const well = healthOf(allUp, ensemble(3, 3)).verdict!;
  const verdict = {
    ...well,
    title: 'unchecked',
    tone: 'neutral',
    line: { ...well.line, calm: null },
  } as const;
  expect(worstFirst([view('unchecked', { verdict })], false)[0]!.state).toBe('partly');
  const whileOffline = worstFirst([view('well', {}), view('slow', having('slowDisk', 'warn'))], true);
  expect(whileOffline.map(({ state }) => state)).toEqual(['warn', 'unknown']);
});

test('a cluster’s state is the verdict of its Overview, and other problems stay visible', () => {
  const partly = ensemble(5, 2, { writes: 'yes', canLose: null, votersUnknown: 3 });
  const rows = worstFirst(
    [
      view('noSpare', having('memberDown', 'danger', oneDown, ensemble(3, 2))),
      view('partlyAndSlow', having('slowDisk', 'warn', ['leader', 'follower'], partly)),
      view('degraded', healthOf([...allUp, 'follower', 'down'], ensemble(5, 4))),
      view('partly', healthOf(['leader', 'follower'], partly)),
      view('dubbo', having('dubbo', 'danger')),
      view('safe', {}),
    ],
    false,
  );
  expect(rows.map(({ id, state }) => `${id} ${state}`)).toEqual([
    'noSpare warn',
    'partlyAndSlow warn',
    'degraded warn',
    'partly working',
    'dubbo healthy',
    'safe healthy',
  ]);
  expect(filtered(rows, { text: '', labels: [], state: 'problems' }).at(-1)?.id).toBe('dubbo');
});

test('programs get the tone good only if the voters are verified, although both clusters are green', () => {
  const partly = ensemble(5, 2, { writes: 'yes', canLose: null, votersUnknown: 3 });
  expect([healthOf(allUp, ensemble(3, 3)), healthOf(['leader', 'follower'], partly)]).toMatchObject([
    { verdict: { title: 'safe', tone: 'good', line: { calm: 'healthy' } } },
    { verdict: { title: 'partly', tone: 'neutral', line: { calm: 'working' } } },
  ]);
});

const fleet = worstFirst(
  [
    view('a', having('slowDisk', 'warn'), { env: 'prod', team: 'Search' }),
    view('b', { versions: ['3.8.4'] }, { env: 'production', team: 'data' }),
    view('c', {}, { env: 'dev', team: 'data' }),
    view('d', null),
  ],
  false,
);

test.each<[Partial<FleetFilter>, string]>([
  [{}, 'adbc'],
  [{ text: ' SEARCH  prod' }, 'a'],
  [{ text: '3.8' }, 'b'],
  [{ text: 'c.example' }, 'c'],
  [{ labels: ['env=prod'] }, 'a'],
  [{ labels: ['env=prod', 'env=dev'] }, 'ac'],
  [{ labels: ['env=prod', 'env=dev', 'team=data'] }, 'c'],
  [{ labels: ['zone=1'] }, ''],
  [{ state: 'problems' }, 'a'],
  [{ state: 'unknown' }, 'd'],
])('the filter %j keeps %j', (filter, ids) => {
  const rows = filtered(fleet, { text: '', labels: [], state: 'all', ...filter });
  expect(rows.map(({ id }) => id).join('')).toBe(ids);
});

test('the label filter counts the clusters of each label', () => {
  expect(labelCounts(fleet).slice(-2)).toEqual([
    ['team=Search', 1],
    ['team=data', 2],
  ]);
});

test.each([
  ['/c/a/tree', '?path=%2Fapp&at=5', '/c/b/tree?path=%2Fapp'],
  ['/c/a/tree', '?search=true&in=%2F&text=db&run=1', '/c/b/tree?search=true&in=%2F&text=db'],
  ['/c/a/metrics', '?members=zk1&range=1h', '/c/b/metrics?range=1h'],
  ['/c/a/members/zk1%3A2181', '?view=conf', '/c/b/members'],
  ['/c/a/usage', '?path=%2Fapp', '/c/b/usage?path=%2Fleft'],
  ['/c/a/backups', '', '/c/b/overview'],
  ['/account/tokens', '', null],
])('the cluster switcher goes from %s%s to %s', (path, search, href) => {
  const states = [{ page: 'usage', query: 'path=%2Fleft' }] as const;
  const address = samePageIn(
    { id: 'b', grants: [{ can: ['read'], paths: null }] },
    'a',
    { path, search },
    (cluster, target) => returnAddress(cluster, target, states, null),
  );
  expect(address).toBe(href);
});
