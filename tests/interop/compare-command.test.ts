import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../support/connect';
import { root, startMember, type Member } from '../support/member';
import { config, makeConfig, onPurpose, plant, rules, treeOf } from '../support/planted';
import { removeDir, tempDir } from '../support/temp';

/** Tests `zkData compare` and `zkData apply` on two Apache servers with 20 seeded differences, five of them intentional. */

let dir: string;
let members: Member[];
let clients: ZooKeeperClient[];
beforeAll(async () => {
  dir = await tempDir('compare-command');
  members = [await startMember('apache'), await startMember('apache')];
  clients = members.map(({ port }) => connectTo(port));
  for (const client of clients) await makeConfig(client);
  await plant(clients[1]!);
});
afterAll(async () => {
  for (const client of clients ?? []) client.close();
  for (const member of members ?? []) await member.stop();
  await removeDir(dir);
});

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly errors: string;
}

const zkData = (...args: string[]): Promise<Ended> =>
  new Promise((resolve) => {
    execFile(path.join(root, 'server/bin/zkData'), args, (error, out, errors) =>
      resolve({ code: Number(error?.code ?? 0), out, errors }),
    );
  });
const side = (index: 0 | 1): string => `127.0.0.1:${members[index]!.port}/config`;
const allowed = [
  '--acls',
  ...rules.ignore.flatMap((rule) => ['--ignore', rule]),
  ...rules.substitute.flatMap((rule) => ['--substitute', rule]),
];

test('a comparison’s plan syncs the differences that no rule ignores, and changes nothing else', async () => {
  const plain = await zkData('compare', side(0), side(1), '--acls');
  expect([plain.code, plain.out.trimEnd().split('\n').at(-1)]).toEqual([
    1,
    'only left 4, only right 4, different 12, equal 7',
  ]);
  const before = await treeOf(clients[1]!, '/');
  const file = path.join(dir, 'plan.jsonl');
  const found = await zkData('compare', side(0), side(1), ...allowed, '--plan', file);
  expect(found.out).toContain(`${file}: 15 changes of /config`);
  const server = ['--server', `127.0.0.1:${members[1]!.port}`];
  const dry = await zkData('apply', file, ...server, '--dry-run');
  expect([dry.code, dry.out]).toEqual([0, expect.stringContaining('15 changes possible, 0 left out')]);
  expect(await treeOf(clients[1]!, '/')).toEqual(before);

  const made = await zkData('apply', file, ...server);
  expect([made.code, made.errors]).toEqual([0, '']);
  expect(made.out).toMatch(
    /^Access changes for 2 znodes:\n( {2}everyone gains .*\n)+15 changes made, 0 left out\n$/,
  );
  const source = await treeOf(clients[0]!, '/config');
  const after = await treeOf(clients[1]!, '/config');
  for (const at of onPurpose) {
    expect(after[at], at).toBe(before[at]);
    delete source[at];
  }
  expect(after).toMatchObject(source);
  expect(Object.keys(after)).toHaveLength(Object.keys(config).length + 1);
  expect((await zkData('compare', side(0), side(1), ...allowed)).code).toBe(0);
  // Changes that were already applied are not applied again.
  const again = await zkData('apply', file, ...server);
  expect([again.code, again.out]).toEqual([1, expect.stringContaining('0 changes made, 15 left out')]);
  expect(JSON.parse((await readFile(file, 'utf8')).split('\n')[0]!)).toMatchObject({ root: '/config' });
});

test('does not delete a znode that has a remaining child, or whose ACL has changed', async () => {
  const right = clients[1]!;
  await clients[0]!.create('/few', null, openAcl, 'persistent');
  for (const at of ['', '/gone', '/gone/host', '/closed', '/filled'])
    await right.create(`/few${at}`, null, openAcl, 'persistent');
  const file = path.join(dir, 'few.jsonl');
  const sides = members.map(({ port }) => `127.0.0.1:${port}/few`);
  const found = await zkData('compare', ...sides, '--ignore', '/*/host', '--plan', file);
  expect(found.errors).toContain('/gone is not in the plan: it has children that stay.');
  await right.setACL('/few/closed', openAcl, -1);
  await right.create('/few/filled/new', null, openAcl, 'persistent');
  const dry = await zkData('apply', file, '--server', `127.0.0.1:${members[1]!.port}`, '--dry-run');
  expect(dry.out.trimEnd().split('\n').sort()).toEqual([
    '0 changes possible, 2 left out',
    'delete /few/closed: not done, it has changed since the comparison',
    'delete /few/filled: not done, it has children',
  ]);
});

test('compares another program’s file, and reports the line of a damaged file', async () => {
  const file = path.join(dir, 'common.properties');
  await writeFile(file, '/common/region=eu-2\n/common/log.level=INFO\n');
  const found = await zkData('compare', file, side(0), '--ignore', '/common/motd', '--json');
  expect(found.errors).toContain(`${file} has no ACLs, so these are not compared.`);
  expect(found.out).toContain('{"path":"/common/region","is":"different","in":["value"]}');
  await writeFile(file, '{"format":"zoodeck","version":2}\n{');
  const damaged = await zkData('compare', file, side(0));
  expect([damaged.code, damaged.errors]).toEqual([
    2,
    expect.stringContaining('cannot be compared in line 2'),
  ]);
});

test('plans and restores say who gains access, and --keep-acls leaves ACLs out', async () => {
  const closed = [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }];
  for (const at of ['/acls', '/acls/db']) {
    await clients[0]!.create(at, Buffer.from('new'), openAcl, 'persistent');
    await clients[1]!.create(at, Buffer.from('old'), closed, 'persistent');
  }
  await clients[0]!.create('/acls/added', null, openAcl, 'persistent');
  const [left, right] = members.map(({ port }) => `127.0.0.1:${port}`) as [string, string];
  const [all, values, backup] = ['all.jsonl', 'values.jsonl', 'acls.gz'].map((name) =>
    path.join(dir, name),
  ) as [string, string, string];
  const compare = ['compare', `${left}/acls`, `${right}/acls`, '--plan'];
  await zkData('backup', '--server', left, '/acls', '--file', backup);
  for (const args of [
    [...compare, all, '--acls'],
    ['apply', all, '--server', right, '--dry-run'],
    ['restore', backup, '--server', right, '--overwrite', '--acls', '--dry-run'],
  ]) {
    const { out, errors } = await zkData(...args);
    expect(out + errors).toContain(
      'Warning: everyone gains READ, WRITE, CREATE, DELETE, ADMIN on 2 protected znodes',
    );
    expect(out).not.toContain('below a protected parent');
  }
  const planned = await zkData(...compare, values, '--keep-acls');
  expect(planned.out).toContain('The ACL of 1 new znode comes from a parent or siblings in the target.');
  const applied = await zkData('apply', values);
  expect([applied.code, planned.out + applied.out]).toEqual([0, expect.not.stringContaining('Warning')]);
  expect((await clients[1]!.getACL('/acls/added')).value.acl).toEqual(closed);
  expect((await clients[1]!.getACL('/acls/db')).value).toMatchObject({ acl: closed, stat: { version: 1 } });
});

test('a plan that leaves a new znode open below a protected parent needs a choice, and warns', async () => {
  for (const client of clients)
    await client.create('/asked', null, [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }], 'persistent');
  await clients[0]!.create('/asked/public', null, openAcl, 'persistent');
  const file = path.join(dir, 'asked.jsonl');
  const compare = ['compare', ...members.map(({ port }) => `127.0.0.1:${port}/asked`), '--plan', file];
  expect(await zkData(...compare)).toMatchObject({ code: 2, errors: expect.stringContaining('--new-acl') });
  const kept = await zkData(...compare.with(-1, `${file}.kept`), '--new-acl', 'source');
  expect(kept.out).toContain('The ACL of 1 new znode comes from a parent or siblings in the target.');
  expect(await readFile(`${file}.kept`, 'utf8')).not.toContain('anyone');
  for (const args of [
    [...compare, '--new-acl', 'world:anyone:cdrwa'],
    ['apply', file],
  ])
    expect((await zkData(...args)).out).toContain(
      'Warning: everyone can write 1 new znode below a protected parent',
    );
  expect((await clients[1]!.getACL('/asked/public')).value.acl).toEqual(openAcl);
});

test('a sync without --acls gives new znodes the ACL of their parent, and --layout syncs comments', async () => {
  const aclOf = (user: string) => [
    { scheme: 'digest', id: `${user}:${'a'.repeat(27)}=`, perms: 31 },
    { scheme: 'ip', id: '127.0.0.1', perms: 31 },
  ];
  for (const at of ['/users', '/users/new', '/users/new/key'])
    await clients[0]!.create(at, Buffer.from('# new\na=1\n'), aclOf('test'), 'persistent');
  await clients[1]!.create('/users', Buffer.from('# old\na=1\n'), aclOf('live'), 'persistent');
  const [left, right] = members.map(({ port }) => `127.0.0.1:${port}`);
  const compare = ['compare', `${left}/users`, `${right}/users`];
  expect(await zkData(...compare, '--no-acls')).toEqual(await zkData(...compare));
  const { out, errors } = await zkData(...compare);
  expect(out).toContain('only left 2, only right 0, different 0, equal 1');
  expect(errors).toMatch(/ACLs that differ, and are not listed: 1\.[^]*order of keys: 1\./);
  const file = path.join(dir, 'users.jsonl');
  expect((await zkData(...compare, '--layout', '--plan', file)).out).toContain('/: layout');
  await zkData('apply', file, '--server', right!);
  for (const at of ['/users', '/users/new/key'])
    expect((await clients[1]!.getACL(at)).value.acl).toEqual(aclOf('live'));
  expect((await zkData(...compare, '--layout')).code).toBe(0);
});

test('a plan says what an application will read, and its options decide that', async () => {
  await clients[0]!.create('/typed', Buffer.from('image: latest\n'), openAcl, 'persistent');
  await clients[0]!.create('/typed/db', Buffer.from('USER=nobody\n'), openAcl, 'persistent');
  await clients[1]!.create('/typed', null, openAcl, 'persistent');
  const sides = members.map(({ port }) => `127.0.0.1:${port}/typed`);
  const planned = async (name: string, ...options: string[]) => {
    const file = path.join(dir, name);
    const substitute = ['--substitute', 'latest="1.10"', '--substitute', 'nobody=a #b'];
    const { errors } = await zkData('compare', ...sides, ...substitute, '--plan', file, ...options);
    const lines = (await readFile(file, 'utf8')).trim().split('\n');
    return { errors, texts: lines.flatMap((line) => JSON.parse(line).text ?? []) };
  };
  const usual = await planned('usual.jsonl');
  expect(usual.texts).toEqual(['USER=a #b\n', 'image: "1.10"\n']);
  expect(usual.errors).toContain('the application reads "1.10"');
  expect(usual.errors).toContain('Java reads "a #b" and dotenv reads "a"');
  expect(await planned('chosen.jsonl', '--escapes', 'always', '--key-value-format', 'env')).toEqual({
    errors: '',
    texts: ["USER='a #b'\n", 'image: "\\"1.10\\""\n'],
  });
});
