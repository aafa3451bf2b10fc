import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { commandResponse } from '@/lib/api/commands';
import { type ApiErrorCode, isApiError } from '@/lib/api/errors';
import { memberName } from '@/lib/base/connection-string';
import { installHost } from '@/lib/config/host';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { openAccess } from '@/lib/config/resolve-access';
import { defaultAudit } from '@/lib/config/audit-schema';
import type { ClusterSettings } from '@/lib/config/settings';
import { RateLimit, runCommand } from '@/lib/services/ensemble/commands/run-command';
import { clusterRoute, requireSameOrigin, route } from '@/lib/services/http';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { until } from '../../../../support/wait';
import { removeDir, tempDir } from '../../../../support/temp';
import { z } from 'zod';
import { defaultRestartSettings } from '@/lib/config/restart-schema';
import { StopHooks } from '@/lib/config/stop-hooks';

let fake: FakeMember;
let cluster: ClusterSettings;
const logged: unknown[] = [];
let serial = 0;

let dataDir: string;
beforeAll(async () => void (dataDir = await tempDir('commands')));
beforeEach(async () => {
  fake = await startFakeMember((word) => {
    if (word === 'cons') return Buffer.alloc(2_000_000, 'x');
    if (word === 'srvr') return 'Zookeeper version: 3.9.3\n';
    if (word === 'dump') return 'SessionTracker dump:\n';
    if (word === 'envi') return `${word} is not executed because it is not in the whitelist.\n`;
    return word === 'hash' ? '' : 'imok';
  });
  cluster = {
    // The rate limit for expensive words lasts for the whole process, so each test uses its own cluster.

    id: `c${(serial += 1)}`,
    label: 'c',
    encodings: [],
    color: 'blue',
    production: false,
    readOnly: false,
    requireReason: false,
    labels: {},
    source: 'file',
    bundled: false,
    members: [fake.member],
    chroot: '',
    tls: null,
    credentials: [],
    sasl: null,
    kerberos: null,
    sessionTimeoutMs: 30_000,
    juteMaxBuffer: null,
    adminServer: null,
    metricsProvider: null,
    latencyProbe: false,
    writeProbe: false,
    memberCriticalAfterSeconds: 300,
    prometheus: null,
    backups: [],
    protobuf: { files: [], messages: [] },
    history: defaultHistorySettings,
    ssh: null,
    socks5: null,
    restart: defaultRestartSettings,
    checks: [],
  };
  const log = (fields: object) => void logged.push(fields);
  installHost({
    version: '0',
    root: '',
    startProgram: () => null!,
    settings: {
      host: '',
      port: 0,
      allowedHosts: [],
      basePath: '',
      trustedProxies: [],
      userHeader: null,
      access: openAccess,
      audit: defaultAudit,
      mcp: false,
      dataDir,
      sampleEveryMs: 10_000,
      backupFolders: [],
      alerts: [],
      clusters: [cluster],
    },
    log: { info: log, warn: log, error: log },
    onStart: () => {},
    stopHooks: new StopHooks({ info: log, warn: log, error: log }),
  });
  logged.length = 0;
});
afterEach(() => fake.stop());
afterAll(() => removeDir(dataDir));

async function refused(
  work: Promise<unknown>,
  code: ApiErrorCode,
): Promise<Readonly<Record<string, unknown>>> {
  const error = await work.then(
    () => null,
    (failure: unknown) => failure,
  );
  if (!isApiError(error, code)) throw new Error(`expected ${code}, got ${String(error)}`);
  return { ...error.details, message: error.message };
}

const run = (word: Parameters<typeof runCommand>[1]['word']) =>
  runCommand(cluster, { member: memberName(fake.member), word });

test('returns the raw response in a reply that matches the schema', async () => {
  const reply = commandResponse.parse(await run('ruok'));
  expect(reply).toMatchObject({ word: 'ruok', raw: 'imok', rawBytes: 4, truncated: false, table: null });
});

test('truncates a long response at 1 MiB and flags it', async () => {
  expect(await run('cons')).toMatchObject({ rawBytes: 1_048_576, truncated: true });
});

test('allows one expensive four-letter word per cluster every ten seconds', async () => {
  await run('dump');
  const { retryAfterMs } = await refused(run('wchp'), 'TOO_MANY');
  expect(retryAfterMs).toBeGreaterThan(9_000);
  expect(fake.words).toEqual(['dump']);
  await run('srvr');
});

test('the rate limit resets after its interval and is separate for each cluster', () => {
  const limit = new RateLimit(10_000);
  expect(limit.reserve('a', 0)).toBe(0);
  expect(limit.reserve('a', 9_999)).toBe(1);
  expect(limit.reserve('b', 9_999)).toBe(0);
  expect(limit.reserve('a', 10_000)).toBe(0);
});

test('sends at most ten concurrent words to a member and rejects the rest', async () => {
  await fake.stop();
  fake = await startFakeMember(() => null);
  cluster = { ...cluster, members: [fake.member] };
  const asked = Array.from({ length: 50 }, () => run('ruok').catch((error: unknown) => error));
  const first = await Promise.race(asked);
  expect(isApiError(first, 'TOO_MANY')).toBe(true);
  await until('ten are asked', () => (fake.words.length >= 10 ? true : undefined));
  await fake.stop();
  const failures = await Promise.all(asked);
  expect(failures.filter((failure) => isApiError(failure, 'TOO_MANY'))).toHaveLength(40);
  expect(fake.openMost()).toBe(10);
  fake = await startFakeMember(() => 'imok');
  cluster = { ...cluster, members: [fake.member] };
  await run('ruok');
});

test('a rejected word’s error includes the whitelist line that enables it', async () => {
  const { enableWith } = await refused(run('envi'), 'WORD_REFUSED');
  expect(enableWith).toBe(
    '4lw.commands.whitelist=srvr, mntr, cons, dump, wchs, wchp, conf, envi, hash, ruok',
  );
});

test('rejects srst and crst on a read-only cluster without sending them', async () => {
  cluster = { ...cluster, readOnly: true };
  await refused(run('srst'), 'READ_ONLY_CLUSTER');
  await refused(run('crst'), 'READ_ONLY_CLUSTER');
  expect(fake.words).toEqual([]);
  await run('ruok');
});

test('only configured members are dialled', async () => {
  const dialled = runCommand(cluster, { member: '127.0.0.1:22', word: 'ruok' });
  await refused(dialled, 'UNKNOWN_MEMBER');
  expect(fake.words).toEqual([]);
});

test('accepts an empty response to hash as an empty digest log', async () => {
  expect(await run('hash')).toMatchObject({ raw: '', table: { rows: [] } });
});

const context = (params: Record<string, string>) => ({ params: Promise.resolve(params) });

function request(headers: Record<string, string>, body: unknown = {}): Request {
  const init = {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
  };
  return new Request('http://127.0.0.1:3000/api/x', init);
}

test.each([
  [{}, true],
  [{ origin: 'http://127.0.0.1:3000' }, true],
  [{ origin: 'http://127.0.0.1:3000', 'sec-fetch-site': 'same-origin' }, true],
  [{ 'sec-fetch-site': 'none' }, true],
  [{ origin: 'http://evil.example' }, false],
  [{ origin: 'http://127.0.0.1:3001' }, false],
  [{ origin: 'null' }, false],
  [{ 'sec-fetch-site': 'cross-site' }, false],
  [{ 'sec-fetch-site': 'same-site' }, false],
])('a write request with the headers %j is allowed: %s', (headers, allowed) => {
  const check = () =>
    requireSameOrigin(request({ host: '127.0.0.1:3000', ...headers } as Record<string, string>));
  if (allowed) expect(check).not.toThrow();
  else expect(check).toThrow('Requests are refused from other origins');
});

test('a route logs an unexpected error and hides its message from the response', async () => {
  const handler = route({ auth: 'people', reply: z.object({}) }, () => {
    throw new Error('the password is hunter2');
  });
  const response = await handler(request({}), context({}));
  expect(response.status).toBe(500);
  expect(await response.text()).not.toContain('hunter2');
  expect(logged).toHaveLength(1);
});

test('a reply omits fields that are not in its schema', async () => {
  const handler = route({ auth: 'people', reply: z.object({ shown: z.string() }) }, () => ({
    shown: 'a',
    secret: 'b',
  }));
  expect(await (await handler(request({}), context({}))).json()).toEqual({ shown: 'a' });
});

test('a mutating route rejects other origins, read-only clusters, invalid bodies and content types', async () => {
  const work = vi.fn(() => ({}));
  const options = {
    permission: 'edit',
    where: 'everywhere',
    reply: z.object({}),
    body: z.object({ n: z.int() }),
    act: 'change',
  } as const;
  const handler = clusterRoute(options, work);
  const call = async (sent: Request, id = cluster.id) => {
    const response = await handler(sent, context({ cluster: id }));
    const body = (await response.json()) as { error?: { code: string } };
    return [response.status, body.error?.code];
  };
  expect(await call(request({ origin: 'http://evil.example' }, { n: 1 }))).toEqual([403, 'BAD_ORIGIN']);
  expect(await call(request({}, { n: 'x' }))).toEqual([400, 'BAD_REQUEST']);
  expect(await call(request({ 'content-type': 'text/plain' }, { n: 1 }))).toEqual([400, 'BAD_REQUEST']);
  expect(await call(request({}, { n: 1 }), 'nope')).toEqual([404, 'UNKNOWN_CLUSTER']);
  expect(work).not.toHaveBeenCalled();
  expect(await call(request({}, { n: 1 }))).toEqual([200, undefined]);
  (cluster as { readOnly: boolean }).readOnly = true;
  expect(await call(request({}, { n: 1 }))).toEqual([403, 'READ_ONLY_CLUSTER']);
  expect(work).toHaveBeenCalledTimes(1);
});
