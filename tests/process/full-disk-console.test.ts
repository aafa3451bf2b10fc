import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { Audit } from '@/lib/access/accounts/audit';
import { openAccounts } from '@/lib/access/accounts/database';
import { createClient } from '@/lib/client';
import { openAcl } from '@/lib/protocol/data';
import { startConsole, type RunningConsole } from '../support/console';
import { root, startMember, type Member } from '../support/member';
import { mountSmallDisk, type SmallDisk } from '../support/small-disk';
import { until } from '../support/wait';
import { startWebhook, type Webhook } from '../support/webhook';

/** A real console with a login, whose data folder is a small volume. */

const password = 'a long test password';
let member: Member;
let client: ReturnType<typeof createClient>;
let hook: Webhook;
let disk: SmallDisk;
let console: RunningConsole;
let token: string;

interface Answer {
  readonly status: number;
  readonly text: string;
  readonly cookie: string;
}

/** `who` is a cookie or a token. */
async function ask(who: string, request: string, body?: object): Promise<Answer> {
  const [method, route] = request.split(' ') as [string, string];
  const identity =
    who === ''
      ? null
      : who.includes('=')
        ? { name: 'cookie', value: who }
        : { name: 'authorization', value: `Bearer ${who}` };
  const answer = await fetch(`${console.url}/${route.replace('./', 'api/clusters/c/')}`, {
    method,
    headers: {
      origin: console.url,
      'content-type': 'application/json',
      ...(identity && { [identity.name]: identity.value }),
    },
    ...(body && { body: JSON.stringify(body) }),
  });
  return {
    status: answer.status,
    text: await answer.text(),
    cookie: answer.headers.get('set-cookie')?.split(';')[0] ?? '',
  };
}

const logIn = async (): Promise<string> =>
  (await ask('', 'POST api/login', { name: 'ann', password })).cookie;
const version = async (): Promise<number> => (await client.getData('/setting')).value.stat.version;
const edit = async (who: string) =>
  ask(who, 'PUT ./data', { path: '/setting', data: '', version: await version() });
const health = async (): Promise<string[]> =>
  (JSON.parse((await ask('', 'GET api/health')).text).problems as { kind: string }[])
    .map(({ kind }) => kind)
    .filter((kind) => kind !== 'consoleOverloaded');

/** As if another program took every byte that becomes free. */
function exhaust(fill: () => void): void {
  rmSync(path.join(console.dataDir, 'console', 'reserve'), { recursive: true, force: true });
  fill();
}

const reads = [
  'overview',
  'node?path=/',
  'children?path=/',
  'changes',
  'jobs',
  'metrics',
  'timeline',
  'alerts',
  'backups',
  'checks',
  'recorder',
  'restarts',
  'sessions',
  'ensemble',
]
  .map((route) => `./${route}`)
  .concat([
    'api/metrics',
    'api/console',
    'api/audit',
    'api/tokens',
    'api/settings/storage',
    'api/settings/storage/clusters',
    'c/c/overview',
  ]);

async function expectReadsAndRefusals(who: string, cause: string): Promise<void> {
  const failed: string[] = [];
  for (const route of reads) {
    const { status, text } = await ask(who, `GET ${route}`);
    if (status !== 200) failed.push(`${route} ${status} ${text.slice(0, 200)}`);
  }
  expect(failed).toEqual([]);
  const before = await version();
  // More plans than may run at once, because a refusal must not take a slot.
  const plans = Array.from({ length: 5 }, () =>
    ask(who, 'POST ./jobs', { kind: 'deleteTree', paths: ['/setting'] }),
  );
  for (const { status, text } of [await edit(who), ...(await Promise.all(plans))]) {
    expect([status, text]).toEqual([507, expect.stringContaining(cause)]);
    expect(text).toContain(console.dataDir);
  }
  expect(await version()).toBe(before);
  expect(await health()).toEqual(['consoleDiskFull']);
  expect((await ask(token, 'GET api/metrics')).text).toContain('zoodeck_disk_full 1');
}

async function expectAlert(kind: string, status: string): Promise<void> {
  await until(`${kind} is ${status}`, async () => {
    await console.advance(20_000);
    return hook.take().find((alert) => alert.kind === kind && alert.status === status);
  });
}

function auditActs(): string[] {
  const db = openAccounts(console.dataDir);
  try {
    const audit = new Audit(db);
    expect(audit.check().fault).toBeNull();
    return audit.between(0, 1_000, {}).map(({ act, result }) => `${act} ${result}`);
  } finally {
    db.close();
  }
}

beforeAll(async () => {
  member = await startMember('zoodeck');
  client = createClient(member.address);
  client.connect();
  await client.create('/setting', Buffer.from('1'), openAcl, 'persistent');
});
afterAll(async () => {
  client?.close();
  await member?.stop();
});

beforeEach(async () => {
  hook = await startWebhook();
  const config = JSON.stringify({
    login: { users: true },
    roles: [{ name: 'all', who: ['group:admins'], can: ['all'] }],
    alerts: [{ type: 'webhook', url: hook.url }],
    clusters: [{ id: 'c', connect: member.address, adminServer: false, metricsProvider: false }],
  });
  const prepare = (dataDir: string): void => {
    disk = mountSmallDisk(dataDir, 64);
    mkdirSync(path.join(dataDir, 'console'));
    const command = ['lib/launch/start.mjs', 'user', 'add', 'ann', '--group', 'admins', '--data', dataDir];
    execFileSync(process.execPath, command, { cwd: root, input: password, stdio: 'pipe' });
  };
  console = await startConsole({ config, prepare });
  token = JSON.parse((await ask(await logIn(), 'POST api/tokens', { name: 'scraper' })).text).text;
});
afterEach(async () => {
  await console.child.stop(20_000);
  execFileSync('umount', ['--lazy', console.dataDir]);
  await Promise.all([console.stop(), hook.stop()]);
});

test('a running console reports a full disk, lets users in, refuses changes and resumes', async () => {
  const early = await logIn();
  const leaving = await logIn();
  disk.fill();
  // The reserve has room for this.
  expect((await ask(leaving, 'POST api/logout')).status).toBe(200);
  await expectReadsAndRefusals(early, 'disk is full');
  exhaust(() => disk.fill());
  const late = await logIn();
  await expectAlert('consoleDiskFull', 'firing');
  await expectReadsAndRefusals(late, 'disk is full');
  const note = await ask(late, 'POST ./notes', { at: Date.now(), text: 'a note' });
  const revocation = await ask(
    late,
    `DELETE api/tokens/${JSON.parse((await ask(late, 'GET api/tokens')).text).tokens[0].id}`,
  );
  expect([note.status, revocation.status, (await ask(early, 'POST api/logout')).status]).toEqual([
    507, 507, 507,
  ]);
  expect((await ask(early, 'GET ./overview')).status).toBe(401);
  disk.free();
  expect((await edit(late)).status).toBe(200);
  await expectAlert('consoleDiskFull', 'resolved');
  expect(await health()).toEqual([]);
  await console.killAndRestart();
  const statuses = [early, leaving, late].map(async (who) => (await ask(who, 'GET ./overview')).status);
  expect(await Promise.all(statuses)).toEqual([401, 401, 200]);
  const acts = auditActs().filter((act) => /^(log|diskFull|set )/.test(act));
  expect(acts.slice(3)).toEqual([
    'diskFull failed',
    'logout done',
    'login done',
    'logout done',
    'diskFull done',
    'set done',
  ]);
});

test('a console starts with its users, tokens and history without space, inodes or write access', async () => {
  const faults = [
    ['disk is full', () => exhaust(() => disk.fill()), () => disk.free()],
    ['no inodes', () => exhaust(() => disk.fillInodes()), () => disk.free()],
    ['read-only', () => disk.remount('ro'), () => disk.remount('rw')],
  ] as const;
  expect((await edit(token)).status).toBe(200);
  for (const [index, [cause, begin, end]] of faults.entries()) {
    await console.child.stop(20_000);
    begin();
    await console.killAndRestart();
    expect((await ask('', 'GET ./overview')).status).toBe(401);
    const cookie = await logIn();
    await expectReadsAndRefusals(cookie, cause);
    expect(JSON.parse((await ask(token, 'GET ./changes')).text).changes).toHaveLength(index + 1);
    if (index === 0) await expectAlert('consoleDiskFull', 'firing');
    end();
    await until('the console has noticed', async () => {
      await console.advance(10_000);
      return (await health()).length === 0 || undefined;
    });
    expect((await edit(cookie)).status).toBe(200);
  }
  expect(auditActs().filter((act) => act === 'login done')).toHaveLength(4);
});
