import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { openAcl } from '@/lib/protocol/data';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { linesOf, type Line } from '../../support/first-lines';
import { HostClient, loop } from '../../support/host-client';
import { installTestClock } from '../../support/test-clock.ts';
import { until } from '../../support/wait';

/**
 * Clients on other hosts overload the members, or keep losing their connection. The console must name them and the
 * znodes they read.
 */

const hosts = {
  importer: '127.0.0.60',
  reader: '127.0.0.61',
  passer: '127.0.0.62',
  breaker: '127.0.0.63',
};

let apache: MixedEnsemble;
let own: MixedEnsemble;
let host: ServicesHost;
const clock = installTestClock();
const loops: ReturnType<typeof loop>[] = [];

/** Starts several misbehaving clients on other hosts at the same time. */
function stage(port: number): void {
  const as = (from: string) => () => HostClient.open(port, from);
  // The console can only name a host whose session is open while it reads the connections. Each batch therefore stays
  // until the next one is open. It has several sessions, so that a slow disk does not lower their rate.
  let batch: HostClient[] = [];
  const pass = async () => {
    const earlier = batch;
    batch = await Promise.all([1, 2, 3, 4].map(as(hosts.passer)));
    await Promise.all(earlier.map((client) => client.close()));
  };
  const passing = loop(100, as(hosts.passer), pass);
  const stopPassing = async () => {
    await passing.stop();
    for (const client of batch) client.drop();
  };
  loops.push(
    loop(60, as(hosts.reader), (client) => client.read('/reports/all')),
    { stop: stopPassing },
    loop(1_000, as(hosts.breaker), (client) => client.breakOff()),
  );
}

beforeAll(async () => {
  apache = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  own = await MixedEnsemble.start({ kinds: ['zoodeck'] });
  const ports = ({ members }: MixedEnsemble) => members.map(({ port }) => port);
  host = startServices([cluster('shop', ports(apache)), cluster('own', ports(own))]);
  for (const ensemble of [apache, own]) {
    const client = ensemble.client();
    await client.create('/reports', Buffer.alloc(0), openAcl, 'persistent');
    await client.create('/reports/all', Buffer.alloc(1_000_000), openAcl, 'persistent');
    await client.create('/reports/small', Buffer.alloc(100), openAcl, 'persistent');
    await client.create('/import', Buffer.alloc(0), openAcl, 'persistent');
    stage(ensemble.member(1).port);
  }
});
afterAll(async () => {
  await Promise.all(loops.map(({ stop }) => stop()));
  await host?.stop();
  await own?.stop();
  await apache?.stop();
});

/** Waits for a problem of this kind that contains this text. */
const lineWith = (name: string, kind: Problem['kind'], text: string): Promise<Line> =>
  until(`${name} has a line of ${kind} with ${text}`, async () => {
    const lines = await linesOf(name);
    return lines.find(({ problem, english }) => problem.kind === kind && english.includes(text));
  });

const untilGone = (name: string, kind: Problem['kind']): Promise<true> =>
  until(`${name} has no line of ${kind}`, async () => {
    await clock.advance(2_000);
    const lines = await linesOf(name);
    return lines.some(({ problem }) => problem.kind === kind) ? undefined : true;
  });

const servers = ['shop', 'own'];
/** Waits for the same problem on Apache's members and on the bundled server. */
const linesWith = (kind: Problem['kind'], text: string): Promise<Line[]> =>
  Promise.all(servers.map((name) => lineWith(name, kind, text)));

test('reports a large value that is read constantly, and its reader', async () => {
  for (const { english, chinese } of await linesWith('heavyReads', hosts.reader)) {
    expect(english).toMatch(
      /^\/reports\/all is 977 KiB, and 127\.0\.0\.61 reads it \d+ times a second \(\d[\d.]* MiB\/s\)\. /,
    );
    expect(chinese).toMatch(/^\/reports\/all 的数据达 977 KiB，127\.0\.0\.61 每秒读取 \d+ 次（/);
  }
  for (const { english } of await linesWith('answerNearLimit', hosts.reader))
    expect(english).toMatch(/^The value of \/reports\/all is 977 KiB, .* 127\.0\.0\.61 reads it/);
});

test('reports a client that keeps opening and closing sessions', async () => {
  for (const { english, chinese } of await linesWith('passingSessions', hosts.passer)) {
    expect(english).toMatch(
      /^127\.0\.0\.62 opens and closes \d+ sessions a second at 127\.0\.0\.1:\d+\. Each session costs two writes\./,
    );
    expect(chinese).toMatch(/^127\.0\.0\.62 每秒在 127\.0\.0\.1:\d+ 上建立并关闭 \d+ 个会话。/);
  }
});

test('reports a client whose connection keeps breaking', async () => {
  for (const { english, chinese } of await linesWith('breakingConnections', hosts.breaker)) {
    expect(english).toMatch(/^127\.0\.0\.63 keeps losing its connection: \d+ times in the last minute\. /);
    expect(english).toContain('A request larger than the members’ jute.maxbuffer is a common cause');
    expect(chinese).toMatch(/^127\.0\.0\.63 的连接反复中断：最近 1 分钟内 \d+ 次。/);
  }
});

test('the problems clear after the clients stop', async () => {
  await Promise.all(loops.splice(0).map(({ stop }) => stop()));
  const kinds = ['heavyReads', 'passingSessions', 'breakingConnections'] as const;
  await Promise.all(servers.flatMap((name) => kinds.map((kind) => untilGone(name, kind))));
});

test('reports a value near the size limit that is read only once', async () => {
  const writer = apache.client();
  await writer.create('/archive', null, openAcl, 'persistent');
  await writer.create('/archive/2025', null, openAcl, 'persistent');
  await writer.create('/archive/2025/all', Buffer.alloc(1_030_000), openAcl, 'persistent');
  const client = await HostClient.open(apache.member(2).port, hosts.reader);
  await client.read('/archive/2025/all');
  const { english } = await lineWith('shop', 'answerNearLimit', '/archive/2025/all');
  expect(english).toMatch(
    /^The value of \/archive\/2025\/all is 1,006 KiB, and clients accept at most 1,024 KiB by default\. /,
  );
  await client.close();
});

test('reports a session whose ephemeral paths approach jute.maxbuffer, until it closes', async () => {
  const owner = apache.client();
  await owner.create('/segments', null, openAcl, 'persistent');
  const paths = Array.from({ length: 400 }, (_, index) => `/segments/${String(index).padStart(2_000, '0')}`);
  await owner.multi(paths.map((path) => ({ op: 'create', path, data: null, acl: [...openAcl], flags: 1 })));
  const { english, chinese, problem } = await lineWith('shop', 'largeSession', '/segments');
  expect(english).toMatch(
    /^The ephemeral znodes of one session \(127\.0\.0\.1:\d+\) below \/segments have 787 KiB of paths, and jute\.maxbuffer is 1,024 KiB\./,
  );
  expect(chinese).toContain('临时节点路径总长达 787 KiB');
  expect(problem.tone).toBe('warn');
  await owner.close();
  await untilGone('shop', 'largeSession');
});

test('reports a subtree that grows by thousands of znodes, and its writer', async () => {
  const { port } = apache.member(2);
  const importing = loop(
    250,
    () => HostClient.open(port, hosts.importer),
    (client) => client.createMany('/import/row-', 300),
  );
  const { english, chinese, problem } = await lineWith('shop', 'newZnodes', hosts.importer);
  expect(problem.tone).toBe('note');
  expect(english).toMatch(
    /^Znodes grew quickly from \d+ to [\d,]+\. About [\d,]+ new znodes are below \/import\. 127\.0\.0\.60:\d+ (probably )?writes there\./,
  );
  expect(chinese).toMatch(/^节点数从 \d+ 快速增加到 [\d,]+。\/import 下新增了约 [\d,]+ 个节点。/);
  await importing.stop();
});
