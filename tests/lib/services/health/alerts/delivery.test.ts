import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Candidate } from '@/lib/api/evidence';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { Secret } from '@/lib/config/secret';
import { Delivery } from '@/lib/services/health/alerts/delivery';
import { conditionOf } from '@/lib/services/health/alerts/conditions';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { receiversOf, migrateSentAlerts } from '@/lib/services/health/alerts/sent-alerts';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { cluster, type ServicesHost, startServices } from '../../../../support/console-host';

/** A webhook that rejects requests while `refuses` is set. */
let hook: Server;
let refuses: boolean;
let taken: string[];
let bodies: { text: string; alerts: object[] }[];
let answer: () => void;
let target: AlertTarget;
let host: ServicesHost;
const clusters = [cluster('a', [1]), cluster('b', [2])];

beforeEach(async () => {
  refuses = false;
  taken = [];
  bodies = [];
  answer = () => undefined;
  hook = createServer((request, response) => {
    let text = '';
    request.on('data', (chunk) => (text += chunk));
    request.on('end', () => {
      if (!refuses) bodies.push(JSON.parse(text));
      const { alerts = [] } = JSON.parse(text) as {
        alerts?: { status: string; cluster: string; kind: string }[];
      };
      if (!refuses) taken.push(...alerts.map(({ status, cluster, kind }) => `${status} ${cluster} ${kind}`));
      answer();
      response.writeHead(refuses ? 503 : 200).end();
    });
  });
  await new Promise<void>((resolve) => hook.listen(0, '127.0.0.1', resolve));
  const url = new Secret(`http://127.0.0.1:${(hook.address() as AddressInfo).port}/hunter2`);
  target = { type: 'webhook', url, clusters: null, least: 'warn' };
  host = startServices(clusters);
});
afterEach(async () => {
  await host.stop();
  await new Promise((resolve) => hook.close(resolve));
});

const problem = (kind: string, of = 'a', tone: 'warn' | 'danger' = 'danger'): Condition => ({
  cluster: of,
  kind,
  member: null,
  tone,
  since: 0,
  text: 'A problem.',
});
const never = () => false;

/** Simulates a console that has just started and sees the same problems for 30 s. */
async function started(at: number, conditions: readonly Condition[], to = target): Promise<Delivery> {
  const delivery = new Delivery(to, clusters, at);
  for (const now of [at, at + 30_000]) await delivery.deliver(conditions, now, never);
  return delivery;
}

test('retries a rejected alert, also after a restart, until it is delivered once', async () => {
  refuses = true;
  const delivery = await started(0, [problem('noLeader')]);
  await delivery.deliver([problem('noLeader')], 40_000, never);
  expect(host.warnings).toEqual(['alertNotSent', 'alertNotSent']);
  refuses = false;
  await started(100_000, [problem('noLeader')]);
  await started(200_000, [problem('noLeader')]);
  expect(taken).toEqual(['firing a noLeader']);
  expect(JSON.stringify(journalDatabase().prepare('SELECT * FROM alertsTold').all())).not.toContain(
    'hunter2',
  );
});

test('sends an alert once even if it cannot be stored, and stores it with the next one', async () => {
  journalDatabase().exec(
    `CREATE TRIGGER full BEFORE INSERT ON alertsTold BEGIN SELECT RAISE(ABORT, 'full'); END`,
  );
  const delivery = await started(0, [problem('noLeader')]);
  await delivery.deliver([problem('noLeader')], 40_000, never);
  expect([taken, host.warnings]).toEqual([['firing a noLeader'], ['sentAlertsFailed']]);
  journalDatabase().exec('DROP TRIGGER full');
  const both = [problem('noLeader'), problem('hangs')];
  for (const now of [50_000, 80_000]) await delivery.deliver(both, now, never);
  await started(100_000, both);
  expect(taken).toEqual(['firing a noLeader', 'firing a hangs']);
});

test('sends all problems in several messages, including those that arrive during a send', async () => {
  const many = Array.from({ length: 250 }, (_, index) => problem(`kind${index}`));
  const delivery = new Delivery(target, clusters, 0);
  await delivery.deliver(many.slice(0, 150), 0, never);
  let during: Promise<void> | null = null;
  answer = () => {
    during ??= delivery.deliver(many, 31_000, never);
  };
  for (const seconds of [30, 40, 70, 80]) await delivery.deliver(many, seconds * 1_000, never);
  expect(during).not.toBeNull();
  expect(taken).toEqual(many.map(({ kind }) => `firing a ${kind}`));
});

test('a target receives only the clusters and severities that it is configured for', async () => {
  const delivery = await started(0, [problem('slowDisk', 'a', 'warn'), problem('hangs', 'b')], {
    ...target,
    clusters: ['a'],
    least: 'danger',
  });
  expect(taken).toEqual([]);
  await delivery.deliver([problem('slowDisk')], 40_000, never);
  expect(taken).toEqual(['firing a slowDisk']);
});

test('does not resend alerts from earlier versions, and deletes the rows of removed targets', async () => {
  const db = journalDatabase();
  const insert = db.prepare('INSERT INTO alertsTold (target, cluster, condition) VALUES (?, ?, ?)');
  const mail: AlertTarget = {
    type: 'email',
    clusters: null,
    least: 'warn',
    smtp: 'smtp://127.0.0.1:1',
    from: 'a@b.org',
    to: ['one@b.org', 'two@b.org'],
    username: null,
    password: null,
    requireTls: false,
  };
  // The first version did not store the target, and the second did not store the recipient.
  for (const key of ['', 'gone']) insert.run(key, 'a', JSON.stringify(problem('noLeader')));
  insert.run('81be6a36c689bb9c163dbd3511dd51c5', 'a', JSON.stringify(problem('hangs')));
  const receivers = [target, mail].flatMap(receiversOf);
  for (let start = 0; start < 2; start += 1) migrateSentAlerts(receivers);
  await started(0, [problem('noLeader')]);
  expect(taken).toEqual([]);
  const reported = db
    .prepare('SELECT target, json_extract(condition, ?) AS kind FROM alertsTold')
    .all('$.kind');
  const [hook, one, two] = receivers.map(({ key }) => key);
  expect(reported).toHaveLength(5);
  expect(reported).toEqual(
    expect.arrayContaining([
      { target: hook, kind: 'noLeader' },
      ...[one, two].flatMap((key) => ['noLeader', 'hangs'].map((kind) => ({ target: key, kind }))),
    ]),
  );
});

test('backs off from a failing target, but retries at once for a new alert', async () => {
  refuses = true;
  let requests = 0;
  answer = () => void (requests += 1);
  const delivery = new Delivery(target, clusters, 0);
  for (let at = 0; at < 3_600; at += 10) await delivery.deliver([problem('noLeader')], at * 1_000, never);
  // After 10, 20, 40 … seconds, and then every ten minutes.
  expect(requests).toBe(11);
  for (const at of [3_600, 3_610, 3_620, 3_630])
    await delivery.deliver([problem('noLeader'), problem('hangs')], at * 1_000, never);
  expect(requests).toBe(12);
});

test('a warning that becomes critical is sent again once, also after a silence and a restart', async () => {
  const warning = problem('slowDisk', 'a', 'warn');
  const critical = problem('slowDisk');
  const before = await started(0, [warning]);
  // The other alert causes a save while the critical reading is silenced.
  for (const now of [40_000, 70_000])
    await before.deliver([critical, problem('hangs')], now, ({ kind }) => kind === 'slowDisk');
  await started(100_000, [critical]);
  const after = await started(200_000, [critical]);
  for (const [round, conditions] of [[warning], [critical], [warning]].entries())
    await after.deliver(conditions, 240_000 + round * 10_000, never);
  await after.deliver([], 320_000, never);
  const alerts = bodies.flatMap((body) => body.alerts as (Condition & { incident: string })[]);
  const own = alerts.filter(({ kind }) => kind === 'slowDisk');
  const { incident } = own[0]!;
  expect(own).toMatchObject([
    { status: 'firing', tone: 'warn', event: 'opened', incident },
    { status: 'firing', tone: 'danger', event: 'escalated', incident },
    { status: 'resolved', tone: 'danger', event: 'ended', incident },
  ]);
  expect(JSON.stringify(alerts)).not.toContain('"sent"');
});

test('the stored outage alerts of an earlier release become one incident', async () => {
  const insert = journalDatabase().prepare(
    'INSERT INTO alertsTold (target, cluster, condition) VALUES (?, ?, ?)',
  );
  for (const old of [problem('noLeader'), { ...problem('memberDown'), member: 'zk1' }])
    insert.run(receiversOf(target)[0]!.key, 'a', JSON.stringify(old));
  const delivery = new Delivery(target, clusters, 0);
  for (const now of [0, 100_000])
    await delivery.deliver([problem('noneAnswers')], now, never, { isInOutage: () => true });
  await new Delivery(target, clusters, 200_000).deliver([], 260_000, never);
  const alerts = bodies.flatMap((body) => body.alerts as { incident: string }[]);
  const { incident } = alerts[0]!;
  expect(alerts).toMatchObject([
    { status: 'firing', kind: 'noneAnswers', event: 'changed', incident },
    { status: 'resolved', kind: 'noLeader', event: 'changed', incident },
    { status: 'resolved', kind: 'memberDown', event: 'changed', incident },
    { status: 'resolved', kind: 'noneAnswers', event: 'ended', incident },
  ]);
});

test('Slack gets every incident within its limit, and every cluster is named in the first message', async () => {
  const sites = Array.from({ length: 25 }, (_, index) => cluster(`site-${index}`, [1]));
  const text = 'A&B,A+B'.repeat(80);
  const conditions = sites.flatMap(({ id }) => [
    ...['a', 'b', 'c'].map((name) => ({ ...problem('backupFailing', id), target: name, text })),
    { ...problem('noneAnswers', id), text },
  ]);
  const huge = {
    text: `${'&'.repeat(1_999)}${'😀'.repeat(50_000)}!`,
    link: `https://zk.example/${'&'.repeat(50_000)}`,
  };
  conditions.push({ ...problem('stuckLock', 'site-0'), ...huge });
  const delivery = new Delivery({ ...target, type: 'slack' } as AlertTarget, sites, 0);
  for (let now = 0; now <= 100_000; now += 10_000) await delivery.deliver(conditions, now, never);
  const texts = bodies.map((body) => body.text);
  expect(texts.map(({ length }) => length <= 40_000)).toEqual([true, true, true]);
  expect(sites.filter(({ id }) => !texts[0]!.includes(`${id}: `))).toEqual([]);
  expect(texts.join('\n').split('\n')).toHaveLength(conditions.length);
  expect(texts.join()).not.toMatch(/\p{Surrogate}/u);
});

const slack = (): AlertTarget => ({ ...target, type: 'slack' }) as AlertTarget;
const shortNames = { '10.0.0.1:2181': 'zk1', '10.0.0.2:2181': 'zk2', '10.0.0.3:2181': 'zk3' };
const found = (kind: ProblemKind, member: string | null, more: Partial<Problem> = {}): Problem => ({
  kind,
  member,
  tone: 'danger',
  since: 0,
  value: 1,
  against: 3,
  isCertain: true,
  words: { how: 'refused' },
  ...more,
});
const named = (one: Problem, of = 'a'): Condition => conditionOf(of, one, undefined, shortNames);

test('people get the sentence with short names and a confirmed cause, and webhooks its full address', async () => {
  const cause = (name: string, status: Candidate['status']): Candidate => ({
    cause: name,
    status,
    supporting: [],
    excluding: [],
    text: { en: name, zh: name },
    next: { en: 'Advice.', zh: 'Advice.' },
  });
  const guessed = found('memberDown', '10.0.0.2:2181', {
    candidates: [cause('A long guess. '.repeat(10), 'possible')],
  });
  const proven = { ...guessed, candidates: [cause('A full disk', 'confirmed'), ...guessed.candidates!] };
  const conditions = [named(guessed), named(proven, 'b')];
  await started(0, conditions, slack());
  await started(0, conditions);
  const sentence = sentenceOf({ ...guessed, member: 'zk2' });
  expect(bodies[0]!.text.split('\n')).toEqual([
    `a: ${sentence} (since 1970-01-01 00:00:00 UTC) ${conditions[0]!.link}`,
    `b: ${sentence}. Cause: A full disk (since 1970-01-01 00:00:00 UTC) ${conditions[1]!.link}`,
  ]);
  expect(bodies[1]!.alerts[0]).toEqual({
    status: 'firing',
    cluster: 'a',
    label: 'a',
    kind: 'memberDown',
    member: '10.0.0.2:2181',
    tone: 'danger',
    since: '1970-01-01T00:00:00.000Z',
    incident: expect.any(String),
    event: 'opened',
    text: `${sentenceOf(guessed)}. ${conditions[0]!.link}`,
    link: conditions[0]!.link,
  });
});

test('a quota’s message names its znode, and a stale address stays an address', () => {
  const origin = { place: { path: '/orders', count: 1, watches: null }, client: null };
  expect(named(found('quotaZnodesNearLimit', null, { origin })).shortText).toContain('/orders');
  expect(
    named(found('notInEnsemble', '10.0.0.1:2181', { words: { serves: 'no', connect: '' } })).shortText,
  ).toContain('10.0.0.1:2181');
});

test('30 unreachable clusters are one message and one end, despite restarts and a failing target', async () => {
  const sites = Array.from({ length: 30 }, (_, index) => cluster(`site-${index}`, [1]));
  const silent = found('noneAnswers', null);
  const problems = [silent, ...Object.keys(shortNames).map((member) => found('memberDown', member))];
  const run = async (from: number, current: readonly Problem[]): Promise<void> => {
    const conditions = sites.flatMap(({ id }) => current.map((one) => named(one, id)));
    const delivery = new Delivery(slack(), sites, from);
    for (let at = 0; at < 100_000; at += 10_000) await delivery.deliver(conditions, from + at, never);
  };
  await run(0, problems);
  await run(100_000, problems);
  await run(200_000, problems.slice(-1));
  refuses = true;
  await run(300_000, []);
  refuses = false;
  for (const from of [400_000, 500_000]) await run(from, []);
  const headline = `${sentenceOf(silent)}. Affected: zk1, zk2, zk3`;
  expect(bodies.map(({ text }) => text.split('\n').map((line) => line.replace(/ http\S+$/, '')))).toEqual([
    sites.map(({ id }) => `${id}: ${headline} (since 1970-01-01 00:00:00 UTC)`),
    sites.map(({ id }) => `${id}: Resolved: Lasted at most 6 min 40 s. zk3 did not answer`),
  ]);
});

test('the end of an incident says so if its cluster was only removed', async () => {
  const delivery = await started(0, [problem('noLeader'), problem('hangs')], slack());
  delivery.follow(slack(), clusters.slice(1), 40_000);
  await delivery.deliver([], 40_000, never);
  expect(bodies.slice(1)).toEqual([
    { text: expect.stringMatching(/^a: Alert ended after 40 s: The cluster was removed .*: A problem\.$/) },
  ]);
});

test('a check that could not run alerts when it fails, also after an upgrade or a restart', async () => {
  const checkWith = (unread: string): Condition[] => [
    conditionOf('a', {
      kind: 'check',
      tone: 'warn',
      member: null,
      check: 'q',
      since: 0,
      value: 1,
      against: null,
      isCertain: true,
      words: { check: 'q', en: '/q', zh: '/q', unread },
    }),
  ];
  const cannotRun = checkWith('yes');
  const fails = checkWith('no');
  await started(0, cannotRun);
  // Earlier releases stored neither flag.
  journalDatabase().exec(
    "UPDATE alertsTold SET condition = json_remove(condition, '$.cannotRun', '$.sent.cannotRun')",
  );
  const upgraded = await started(100_000, fails);
  for (const now of [140_000, 200_000]) await upgraded.deliver(cannotRun, now, never);
  for (const at of [300_000, 400_000]) await started(at, fails);
  const alerts = bodies.flatMap((body) => body.alerts);
  const failed = { status: 'firing', event: 'changed', text: expect.stringContaining('“q” fails') };
  expect(alerts).toMatchObject([
    { event: 'opened', text: expect.stringContaining('cannot run') },
    failed,
    failed,
  ]);
  expect(JSON.stringify(alerts)).not.toContain('cannotRun');
});
