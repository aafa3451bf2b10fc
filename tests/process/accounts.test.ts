import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openAccounts } from '@/lib/access/accounts/database';
import { Tokens } from '@/lib/access/accounts/tokens';
import { startConsole, type RunningConsole } from '../support/console';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** `zoodeck user`, `token` and `access`, as people and scripts call them. */

const config = `login: { users: true }
roles:
  - { name: readers, who: ['*'], can: [read] }
  - { name: admins, who: ['group:admins'], can: [all] }
  - { name: orders, who: ['group:orders', 'token:deploy'], on: { clusters: [shop], paths: ['/orders/**'] }, can: [edit] }
clusters:
  - id: shop
    connect: 127.0.0.1:1
    auth: [{ scheme: digest, secretEnv: NOT_IN_THIS_SHELL }]
`;
let home: string;
let file: string;
beforeAll(async () => {
  home = await tempDir('accounts');
  file = path.join(home, 'zoodeck.yaml');
  await writeFile(file, config);
});
afterAll(() => removeDir(home));

interface Ended {
  readonly status: number | null;
  readonly out: string;
  readonly said: string;
}

function zoodeck(line: string, input = '', data = path.join(home, 'data')): Ended {
  const args = [path.join(root, 'lib/launch/start.mjs'), ...line.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: home,
    input,
    encoding: 'utf8',
    env: { ...process.env, ZOODECK_CONFIG: file, ZOODECK_DATA: data },
  });
  return { status, out: stdout, said: stderr };
}

test('users are added, changed, listed and removed', () => {
  expect(zoodeck('user list').said).toContain('There are no users');
  const added = zoodeck('user add ann --group sre --group orders', 'correct horse\n');
  expect(added).toMatchObject({ status: 0, out: '' });
  expect(added.said).toContain('Added ann (sre, orders)');
  // Changing only the password keeps the groups.
  expect(zoodeck('user add ann', 'battery staple').said).toContain('Changed ann (sre, orders)');
  expect(zoodeck('user list').out).toMatch(/^NAME +GROUPS +ADDED \(UTC\) +STATE\nann +sre, orders +\d{4}-/);
  expect(zoodeck('user remove ann')).toMatchObject({ status: 0, out: 'Removed ann.\n' });
  expect(zoodeck('user remove ann')).toMatchObject({ status: 1, out: '' });
  expect(statSync(path.join(home, 'data/console/access.db')).mode & 0o777).toBe(0o600);
});

test('removing a user removes that user’s tokens, and keeps a service token of the same name', () => {
  const data = path.join(home, 'owned');
  zoodeck('user add ann', 'correct horse', data);
  const db = openAccounts(data);
  try {
    const tokens = new Tokens(db);
    for (const owner of ['ann', null])
      tokens.add({ name: 'deploy', owner, groups: [], limits: null, ends: null });
    expect(zoodeck('user remove ann', '', data).status).toBe(0);
    expect(tokens.list()).toMatchObject([{ name: 'deploy', owner: null }]);
  } finally {
    db.close();
  }
});

test('a user is disabled and enabled, but the last administrator only with --force', () => {
  const run = (line: string, input = '') => zoodeck(line, input, path.join(home, 'disabled'));
  for (const name of ['ada', 'bob']) run(`user add ${name} --group admins`, 'correct horse');
  expect(run('user disable bob')).toMatchObject({ status: 0, out: 'Disabled bob.\n' });
  expect(run('user list').out).toMatch(/\nada .* enabled\nbob .* disabled\n/);
  expect(run('user add bob', 'battery staple').said).toContain('bob is still disabled');
  expect(run('access check --user bob --can read --cluster shop')).toMatchObject({
    status: 1,
    out: 'No: bob is disabled\n',
  });
  expect(run('user disable ada')).toMatchObject({
    status: 1,
    said: expect.stringContaining('the last enabled local user'),
  });
  expect(run('user disable ada --force').status).toBe(0);
  expect(run('user enable bob')).toMatchObject({ status: 0, out: 'Enabled bob.\n' });
  expect(run('user enable nobody').said).toContain('There is no user "nobody"');
  const db = openAccounts(path.join(home, 'disabled'));
  const commands = db
    .prepare("SELECT details ->> 'command' FROM audit WHERE details ->> 'name' = 'bob'")
    .raw()
    .all();
  db.close();
  expect(commands.flat()).toEqual(['user add', 'user disable', 'user add', 'user enable']);
});

test('restore --force keeps out what was removed after the backup, and says so', () => {
  const data = path.join(home, 'restored');
  const run = (line: string) => zoodeck(line, 'correct horse', data).out;
  for (const line of ['user add ann', 'user add bob', 'token add kept', 'token add leaked']) run(line);
  for (const line of ['backup accounts.zip', 'user remove bob', 'token remove leaked']) run(line);
  expect(run('restore accounts.zip --force')).toContain(
    'The user "bob" stays removed.\n  The token "leaked" stays removed.',
  );
  expect((run('user list') + run('token list')).match(/ann|bob|kept|leaked/g)).toEqual(['ann', 'kept']);
});

test.each([
  ['user add ann', 'short', 'has 8 to 1000 characters; this one has 5'],
  ['user add ann', 'correct horse\nbattery staple', 'has 2 different lines'],
  ['user add ann', 'correct horse battery \r', 'has a space or a tab after the secret'],
  ['user add', '', "missing required argument 'name'"],
  ['token add t --ends soon', '', '"soon" is not a valid expiry time'],
  ['token add t --ends 2001-01-01', '', 'is not in the future'],
  ['token add t --can fly', '', 'There is no permission "fly"'],
  ['token add t --on shop:orders', '', '"orders" is not a valid path'],
  ['token add t --on other', '', 'There is no cluster "other". There are shop.'],
  ['access check --user ann --can edit --cluster other', '', 'There is no cluster "other"'],
  ['access check --can edit --cluster shop', '', 'Specify a user or a token'],
])('rejects %s with input "%s" and prints a clear error', (line, input, words) => {
  const { status, out, said } = zoodeck(line, input);
  expect(status).toBe(1);
  expect(out).toBe('');
  expect(said).toContain(words);
  expect(said).not.toContain(' at ');
});

test('prints a new token once, alone on stdout, and lists it without its secret', () => {
  const { out, said } = zoodeck('token add deploy --ends 30d --can all --on shop:/orders/live/**');
  expect(said).toContain('Its permissions: read, edit.');
  expect(out).toMatch(/^zdk_[\w-]{43}\n$/);
  expect(said).toMatch(/shown only once. It expires \d{4}-/);
  expect(zoodeck('token add deploy').said).toContain('The token "deploy" already exists');
  const { out: list } = zoodeck('token list');
  expect(list).toMatch(/\ndeploy .* read, edit\n/);
  expect(list).not.toContain('zdk_');
  expect(zoodeck('token remove deploy').out).toBe('Removed deploy.\n');
});

describe('access check', () => {
  test.each([
    [
      '--user ann --group orders --can edit --cluster shop /orders/a',
      0,
      'role orders grants it to group:orders',
    ],
    ['--user ann --group orders --can edit --cluster shop /order', 1, 'for /orders/** only'],
    ['--user ann --group orders --can edit --cluster shop /orders/**', 0, 'Yes: ann group:orders may edit'],
    ['--user ann --group orders --can edit --cluster shop', 1, 'may not edit shop\n'],
    ['--user ann --can edit --cluster shop /orders', 1, 'role orders is for group:orders, token:deploy'],
    ['--token deploy --can edit --cluster shop /orders', 0, 'grants it to token:deploy'],
    ['--user ann --can members --cluster shop', 1, 'role readers is held by *, and only grants read'],
  ])('%s exits with %i', (line, status, words) => {
    const ended = zoodeck(`access check ${line}`);
    expect(ended.out).toContain(words);
    expect(ended.status).toBe(status);
  });
});

test.runIf(process.getuid?.() === 0)(
  'when run as root, creates files owned by the owner of the data folder',
  () => {
    const data = path.join(home, 'of-a-service');
    chmodSync(home, 0o755);
    mkdirSync(data);
    chownSync(data, 1234, 1234);
    expect(zoodeck('user add ann', 'correct horse', data)).toMatchObject({ status: 0 });
    expect(statSync(path.join(data, 'console/access.db')).uid).toBe(1234);
  },
);

test.runIf(process.getuid?.() === 0)('root adds a user in a folder that systemd hides from its owner', () => {
  const data = path.join(home, 'private/zoodeck');
  mkdirSync(data, { recursive: true });
  openAccounts(data).close();
  spawnSync('chown', ['-R', '1234:1234', data]);
  chmodSync(path.dirname(data), 0o700);
  expect(zoodeck('user add ann', 'correct horse', data)).toMatchObject({ status: 0 });
  expect(spawnSync('find', [data, '!', '-uid', '1234'], { encoding: 'utf8' }).stdout).toBe('');
});

test('a running console accepts new users and tokens at once, and rejects removed ones', async () => {
  const running: RunningConsole = await startConsole({ config: config.replace(/ {4}auth:.*\n/, '') });
  const { dataDir, url } = running;
  const logIn = (password: string) =>
    fetch(`${url}/api/login`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'ann', password }),
    });
  try {
    zoodeck('user add ann', 'correct horse', dataDir);
    const answer = await logIn('correct horse');
    const cookie = answer.headers.get('set-cookie')!.split(';')[0]!;
    const { out } = zoodeck('token add deploy', '', dataDir);
    const statusWith = async (headers: Record<string, string>) =>
      (await fetch(`${url}/api/clusters`, { headers })).status;
    const ways: Record<string, string>[] = [{ cookie }, { authorization: `Bearer ${out.trim()}` }];
    for (const headers of ways) expect(await statusWith(headers)).toBe(200);
    zoodeck('user remove ann', '', dataDir);
    zoodeck('token remove deploy', '', dataDir);
    for (const headers of ways) expect(await statusWith(headers)).toBe(401);
    expect((await logIn('correct horse')).status).toBe(401);
  } finally {
    await running.stop();
  }
});
