import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { FleetStatus } from '@/components/fleet/fleet-status';
import { worstFirst } from '@/components/fleet/fleet-rows';
import { ProblemList } from '@/components/overview/problem-list';
import { VerdictLine } from '@/components/overview/verdict-line';
import type { ClusterView } from '@/lib/api/clusters';
import { downSubjectsOf } from '@/lib/api/down-subjects';
import type { Candidate } from '@/lib/api/evidence';
import { criterionNames, criterionReasons, type CriterionReason } from '@/lib/api/health-criteria';
import type { MemberRole, OverviewResponse } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { toneForPrograms, verdictOf } from '@/lib/api/verdict';
import { textsOf } from '../support/dom/read-page';
import { renderComponent } from '../support/dom/render';
import { ensemble, member, restartOf, unknown, type Quorum } from './member-views';

afterEach(cleanup);

const problem = (kind: Problem['kind'], more: Partial<Problem> = {}): Problem => ({
  kind,
  tone: 'warn',
  member: null,
  since: Date.now(),
  value: 400,
  against: null,
  isCertain: true,
  ...more,
});

function overviewOf(
  roles: MemberRole[],
  quorum: Quorum,
  found: Problem[] = [],
  progress: CriterionReason = 'writesCommit',
): OverviewResponse {
  const reasons = criterionNames.map((name) => [name, name === 'progress' ? progress : 'oneCopy'] as const);
  return {
    members: roles.map((role, index) => member(`zk${index + 1}:2181`, role)),
    problems: found.filter(({ tone }) => tone !== 'note'),
    notes: found.filter(({ tone }) => tone === 'note'),
    criteria: Object.fromEntries(
      reasons.map(([name, because]) => [name, { state: criterionReasons[because], because }]),
    ),
    quorum,
    restart: null,
    terms: [],
    events: [],
    silences: null,
  } as unknown as OverviewResponse;
}

const allUp: MemberRole[] = ['leader', 'follower', 'follower'];
const oneDown: MemberRole[] = ['leader', 'follower', 'down'];
const healthy = (...found: Problem[]) => overviewOf(allUp, ensemble(3, 3), found);
const alone = (writes: Quorum['writes']): Quorum => ({ ...unknown, mode: 'standalone', voters: 1, writes });
const down = (words: Problem['words'] = { how: 'refused' }) =>
  problem('memberDown', { member: 'zk3:2181', words });
const restarts = problem('crashLoop', {
  value: 9,
  against: 300_000,
  words: { members: 'zk1:2181, zk2:2181' },
});
const fell = problem('clientsGone', { tone: 'note', value: 0, against: 12 });

/** The lines of the cluster's entry in the list of clusters. */
function listed(overview: OverviewResponse, locale: 'en' | 'zh-CN' = 'en'): string[] {
  const { problems, members } = overview;
  const health = {
    problems: problems.slice(0, 5),
    problem: problems[0] ?? null,
    problemCount: problems.length,
    otherProblemCount: 0,
    down: members.filter(({ up }) => !up).map(({ name }) => name),
    verdict: verdictOf(overview),
    downSubjects: downSubjectsOf(problems) ?? undefined,
  };
  const shortNames = Object.fromEntries(members.map(({ name }) => [name, name.split(':')[0]]));
  const [row] = worstFirst([{ id: 'c', health, shortNames, restart: null } as unknown as ClusterView], false);
  const { container, unmount } = renderComponent(<FleetStatus row={row!} />, locale);
  const items = [...container.querySelectorAll('li')].map((item) => item.firstChild?.textContent ?? '');
  const lines = items.length > 0 ? items : [container.textContent];
  unmount();
  return lines.filter((line) => line !== '');
}

test.each<[string, string, OverviewResponse]>([
  ['Requests complete through 3 of 3 voters', '请求处理正常，3/3 台投票服务器在线', healthy()],
  [
    '3 of 3 voters are up, and no request waits',
    '3/3 台投票服务器在线，没有请求积压',
    overviewOf(allUp, ensemble(3, 3), [], 'nothingWaits'),
  ],
  ['The server is up', '服务器在线', overviewOf(['standalone'], alone('yes'), [], 'requestsWait')],
  ['Writes are slow: 400 ms', '写入缓慢：400 ms', healthy(problem('slowWrites'))],
  ['Members restarted 9 times in 5 min', '服务器在 5 分钟内重启了 9 次', healthy(restarts)],
  [
    'zk1 restarted 9 times in 5 min',
    'zk1 在 5 分钟内重启了 9 次',
    healthy({ ...restarts, member: 'zk1:2181' }),
  ],
  ['Connections fell from 12 to 0', '连接数从 12 降至 0', healthy(fell)],
  [
    'zk3 does not answer. Writes work on 2 of 3 voters.',
    'zk3 无响应。2/3 台投票服务器在线，仍可写入。',
    overviewOf(oneDown, ensemble(3, 2), [down()]),
  ],
  ['zk3 does not answer', 'zk3 无响应', overviewOf(oneDown, ensemble(3, 2), [down()], 'requestsWait')],
  [
    'No member answers the console',
    '所有服务器均未响应控制台',
    overviewOf(['down', 'down'], unknown, [
      problem('noneAnswers', { tone: 'danger', words: { how: 'refused' } }),
    ]),
  ],
])('the first line is "%s"', (english, chinese, overview) => {
  expect([listed(overview)[0], listed(overview, 'zh-CN')[0]]).toEqual([english, chinese]);
});

test('a silent member has one sentence, from before its problem and however its connections fail', () => {
  const stages = [[], [down({ how: 'hangs', known: 'no' })], [down({ how: 'refused', known: 'members' })]];
  const lines = stages.map((found) => listed(overviewOf(oneDown, ensemble(3, 2), found))[0]);
  const closes = member('zk3:2181', 'unknown', {
    blindSpots: [{ what: 'closes', message: '', enableWith: null }],
  });
  const exiting = overviewOf(oneDown, ensemble(3, 2, { votersUnknown: 1 }));
  lines.push(listed({ ...exiting, members: [...exiting.members.slice(0, 2), closes] })[0]);
  expect(new Set(lines)).toEqual(new Set(['zk3 does not answer. Writes work on 2 of 3 voters.']));
});

test('a series of restarts leads through each restart and election, until something is critical', () => {
  const looking: MemberRole[] = ['looking', 'looking', 'down'];
  const electing = ensemble(3, 2, { writes: 'no' });
  const stages = [
    healthy(restarts, problem('recentOutage', { tone: 'note' })),
    overviewOf(oneDown, ensemble(3, 2), [restarts, down()]),
    overviewOf(looking, electing, [
      problem('noLeader', { words: { lost: 'no', some: 'no' } }),
      restarts,
      down(),
    ]),
  ];
  expect(new Set(stages.map((one) => listed(one)[0]))).toEqual(
    new Set(['Members restarted 9 times in 5 min']),
  );
  const lost = problem('noLeader', { tone: 'danger' });
  expect(verdictOf(overviewOf(looking, electing, [lost, restarts])).line.problem).toBe(lost);
});

test('the list of clusters has each problem once, and that of an application does not lead', () => {
  const queue = problem('watchStorm', { tone: 'danger', member: 'zk1:2181' });
  expect(listed(healthy(queue, problem('slowWrites')))).toEqual([
    'Writes are slow: 400 ms',
    'zk1 sends 400 notifications per second',
  ]);
  expect(listed(overviewOf(oneDown, ensemble(3, 2)))).toHaveLength(1);
});

function show(overview: OverviewResponse): HTMLElement {
  const nothing = () => null;
  return renderComponent(
    <>
      <VerdictLine cluster="c" overview={overview} />
      <ProblemList cluster="c" overview={overview} whatChanged={nothing} />
    </>,
  ).container;
}

const titles = () => textsOf('[data-problem] .font-semibold');
const headline = () => [
  textsOf('[role=status] > .text-xl')[0],
  screen.getByLabelText('Health').dataset['tone'],
];

test('fewer connections lead with their time, are not green, and are not called a refusal', () => {
  expect(verdictOf(healthy({ ...fell, tone: 'note' }))).toMatchObject({ title: 'deserted', tone: 'neutral' });
  for (const problem of [
    { ...fell, tone: 'warn' },
    { ...fell, words: { why: 'expired' } },
  ] as const)
    expect(verdictOf(healthy(problem))).toMatchObject({ title: 'deserted', tone: 'warn' });
  show(healthy(fell));
  expect(screen.getByRole('status').textContent).toMatch(/^Connections fell from 12 to 0 at \d\d:\d\d\s*$/);
});

test.each(['no', 'unknown'] as const)(
  'a standalone server that starts has no leader to miss (%s)',
  (writes) => {
    const idle = problem('notServing', { tone: 'danger', member: 'zk1:2181', words: { standalone: 'yes' } });
    for (const found of [[], [idle]]) {
      const overview = overviewOf(['looking'], alone(writes), found, 'noService');
      expect(verdictOf(overview).title).toBe('stopped');
      expect(listed(overview)[0]).toBe('zk1 is running, but does not serve clients');
      expect(show(overview).textContent).not.toMatch(/leader|vote|elect|quorum/i);
    }
  },
);

test('a planned restart names its member', () => {
  show({ ...overviewOf(oneDown, ensemble(3, 2)), restart: restartOf('zk3:2181') });
  screen.getByText('zk3:2181 is restarting as planned. Writes work on 2 of 3 voters.');
});

const cause = (status: Candidate['status'], name: string): Candidate => ({
  cause: name,
  status,
  supporting: [],
  excluding: [],
  text: { en: name, zh: name },
  next: { en: `Look at ${name}.`, zh: '' },
});

test('each row begins with its sentence, and keeps unconfirmed causes in the details', async () => {
  const slow = problem('slowWrites', { candidates: [cause('possible', 'A full disk')] });
  const other = problem('hangs', { member: 'zk2:2181', candidates: [cause('possible', 'A pause')] });
  const { textContent } = show(healthy(slow, other));
  expect(titles()).toEqual(['Writes are slow: 400 ms', 'zk2:2181 takes 400 ms to respond']);
  expect(textContent).not.toMatch(/A full disk|A pause/);
  fireEvent.click(screen.getByRole('button', { name: /Writes are slow/ }));
  await screen.findByText('Look at A full disk.');
});

test('a confirmed cause follows the first line', () => {
  show(
    healthy(
      problem('slowWrites', {
        candidates: [cause('confirmed', 'A full disk'), cause('possible', 'A pause')],
      }),
    ),
  );
  expect(screen.getByRole('status').textContent.trim()).toBe('Writes are slow: 400 ms Cause: A full disk.');
});

const gone = (target: string, more: Partial<Problem> = {}): Problem =>
  problem('dubbo', {
    tone: 'danger',
    target,
    application: target,
    isDown: true,
    words: {
      named: 'yes',
      others: 'no',
      en: `${target} has no provider. 50 consumers need its 33 interfaces`,
      zh: `${target} 没有提供者。50 个消费者依赖它的 33 个接口`,
    },
    ...more,
  });
const broker = gone('broker 3', { kind: 'kafka', application: undefined });
const unchecked = { since: 0, why: { en: 'the console has no session', zh: '' } };

test.each<[string, string, string, OverviewResponse]>([
  [
    'order is down. ZooKeeper is healthy',
    'order 不可用，ZooKeeper 状态健康',
    'danger',
    healthy(gone('order')),
  ],
  [
    'order and broker 3 are down. ZooKeeper is healthy',
    'order 和 broker 3 均不可用，ZooKeeper 状态健康',
    'danger',
    healthy(broker, gone('order'), gone('order', { kind: 'springcloud' }), gone('pay', { unchecked })),
  ],
  [
    'app-0, app-1 and 2,998 more are down. ZooKeeper is healthy',
    'app-0、app-1 和另外 2,998 项均不可用，ZooKeeper 状态健康',
    'danger',
    healthy(...Array.from({ length: 3_000 }, (_, index) => gone(`app-${index}`))),
  ],
  [
    'order is down. ZooKeeper needs attention',
    'order 不可用，ZooKeeper 需要关注',
    'danger',
    overviewOf(oneDown, ensemble(3, 2), [gone('order'), down()]),
  ],
  [
    'order was down when last checked. ZooKeeper is healthy',
    'order 上次检查时不可用，ZooKeeper 状态健康',
    'neutral',
    healthy(gone('order', { unchecked })),
  ],
  [
    'No member answers the console',
    '所有服务器均未响应控制台',
    'danger',
    overviewOf(['down', 'down'], unknown, [
      problem('noneAnswers', { tone: 'danger', words: { how: 'refused' } }),
      gone('order'),
    ]),
  ],
])('the Overview and the list of clusters lead with "%s"', (english, chinese, tone, overview) => {
  expect([listed(overview)[0], listed(overview, 'zh-CN')[0]]).toEqual([english, chinese]);
  show(overview);
  expect(headline()).toEqual([english, tone]);
});

test('an application that is down does not change the verdict for programs', () => {
  expect(verdictOf(healthy(gone('order')))).toEqual(verdictOf(healthy()));
});

test('another critical problem leaves no plain "Healthy"', () => {
  show(healthy(gone('order', { isDown: undefined })));
  expect(headline()).toEqual(['ZooKeeper is healthy', 'good']);
});

test('the first rows begin with their subjects, and the rest are counted', () => {
  show(healthy(...Array.from({ length: 3_000 }, (_, index) => gone(`app-${index}`))));
  expect(titles()).toEqual([0, 1, 2].map((index) => `app-${index} has no provider.`));
  fireEvent.click(screen.getByText('Show 50 more of 2,997'));
  expect(titles()).toHaveLength(53);
});

test('a recovered cluster is green and says what happened, but programs still get a warning', () => {
  const overview = healthy(problem('recentOutage', { tone: 'note', value: 24_000 }));
  show(overview);
  expect(headline()).toEqual(['Healthy', 'good']);
  expect(screen.getByRole('status').textContent).toMatch(/could not write for 24 s.*The cluster works again/);
  expect([verdictOf(overview).title, toneForPrograms(verdictOf(overview))]).toEqual(['recovered', 'warn']);
});

test('a cluster whose outages keep returning is not green', () => {
  show(healthy(problem('recentOutage', { tone: 'note', value: 24_000, words: { outages: '4' } })));
  expect(headline()).toEqual(['Clients could not write for 24 s of the last five minutes', 'warn']);
  screen.getByText(/failed 4 times in 30 minutes/);
});

test('an election behind one address has a row', () => {
  const events = [{ kind: 'election', at: Date.now(), member: null, from: '4', to: '5' } as const];
  show({ ...healthy(), events, refreshedAt: Date.now() });
  screen.getByText('An election led to epoch 5');
});
