import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { noAdvice } from '@/lib/api/advice-rules';
import { confirmOf } from '@/lib/api/job-risk';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { Random } from '../../../../sim/random';
import { compare, tree } from '../../../../support/comparisons';
import { cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { apiOf } from '../../../../support/terminal';
import { until } from '../../../../support/wait';

const roles = [
  { name: 'all', who: ['user:ann'], can: ['all'] },
  { name: 'values', who: ['user:eve'], can: ['edit', 'jobs'] },
  { name: 'team', who: ['user:bob'], can: ['edit'], on: { paths: ['/hidden/team/**'] } },
];
const scene = serviceScene(
  'advice',
  (port) => [cluster('c', [port])],
  rulesWith(roles, { masked: [{ paths: ['/*/secret'] }] }),
);
const send = apiOf('c', asUser('ann'));

const settled = ({ id }: JobView) =>
  until(
    'the job settles',
    async () => {
      const view = await send('GET clusters/[cluster]/jobs/[id]', { id });
      return ['planning', 'running'].includes(view.state) ? undefined : view;
    },
    undefined,
    5,
  );
const plan = async (body: JobRequest) => settled(await send('POST clusters/[cluster]/jobs', { body }));
const run = async (view: JobView) =>
  settled(
    await send('POST clusters/[cluster]/jobs/[id]', { id: view.id, body: { confirm: confirmOf(view) } }),
  );
const adviceOf = async (body: JobRequest) =>
  send('GET clusters/[cluster]/jobs/[id]/advice', { id: (await plan(body)).id });
const aclAt = async (path: string) => (await scene.client.getACL(path)).value.acl;
/** The console can do everything, and everyone has these permission bits. */
const withPublic = (perms: number, id = '127.0.0.1'): Acl[] => [
  { scheme: 'ip', id, perms: 31 },
  ...(perms === 0 ? [] : [{ ...openAcl[0]!, perms }]),
];

test('equal changes are grouped with sorted paths, and a masked value is neither shown nor checked', async () => {
  const names = ['t10', 't9', 'packed', 'other', 'secret'];
  const valueOf = (name: string, ms: number) =>
    (name === 'packed' ? gzipSync : (text: string) => Buffer.from(text))(
      `{"name":"${name}","ms":${name === 'other' ? -ms : ms}}`,
    );
  await plant(scene.client, { '/groups': '' });
  for (const name of names)
    await scene.client.create(`/groups/${name}`, valueOf(name, 1), openAcl, 'persistent');
  const values = names.map((name) => ({
    path: `/groups/${name}`,
    version: 0,
    data: name === 'secret' ? btoa('{"a":hunter2}') : valueOf(name, 2).toString('base64'),
  }));
  const { groups, syntax, unchecked } = await adviceOf({ kind: 'setValues', values });
  expect(groups.map(({ paths, value }) => [paths.join(), value?.changes])).toEqual([
    ['/groups/packed,/groups/t9,/groups/t10', [{ field: 'ms', before: '1', after: '2' }]],
    ['/groups/other', [{ field: 'ms', before: '-1', after: '-2' }]],
    ['/groups/secret', undefined],
  ]);
  expect([syntax, unchecked]).toEqual([[], 1]);
  expect((await adviceOf({ kind: 'deleteTree', paths: ['/groups/secret'] })).groups).toEqual([
    { op: 'delete', paths: ['/groups/secret'] },
  ]);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])(
  'parentAcl changes exactly the ACLs that the plan counts, and an undo restores them (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const levels = [0, 1, 31];
    const from = `/from${seed}`;
    const to = `/to${seed}`;
    const names = ['', '/a', '/a/b', '/c'];
    const above = levels[seed % 3]!;
    const own = names.map(() => random.pick(levels));
    const parent = withPublic(above, '127.0.0.0/8');
    await scene.client.create(to, null, parent, 'persistent');
    for (const [at, name] of names.entries())
      await scene.client.create(from + name, null, withPublic(own[at]!), 'persistent');
    const parentAcl = seed <= 3 ? false : seed > 9 || undefined;
    const kind = seed % 2 === 0 ? 'moveTree' : 'copyTree';
    const done = await run(
      await plan({ kind, from: { cluster: 'c', paths: [from] }, to: `${to}/x`, into: false, parentAcl }),
    );
    expect(done.exposed?.count ?? 0).toBe(own.filter((perms) => perms > above).length);
    expect(await Promise.all(names.map((name) => aclAt(`${to}/x${name}`)))).toEqual(
      own.map((perms) =>
        parentAcl !== false && perms > above ? [...parent, ...withPublic(0)] : withPublic(perms),
      ),
    );
    expect(await run(await plan({ kind: 'restore', job: done.id }))).toMatchObject({
      state: 'done',
      leftCount: 0,
    });
    expect(await Promise.all(names.map((name) => aclAt(from + name)))).toEqual(
      own.map((perms) => withPublic(perms)),
    );
  },
);

test('a parent’s ACL is used only if the console can read it, and a rename exposes nothing', async () => {
  await plant(scene.client, { '/box/open': '' });
  const noAdmin = [{ scheme: 'ip', id: '127.0.0.1', perms: 15 }];
  await scene.client.setACL('/box', noAdmin, -1);
  const request = {
    from: { cluster: 'c', paths: ['/box/open'] },
    to: '/box/new',
    into: false,
    parentAcl: true,
  };
  expect((await plan({ kind: 'moveTree', ...request })).exposed).toBeUndefined();
  expect((await run(await plan({ kind: 'copyTree', ...request }))).exposed).toMatchObject({
    count: 1,
    protectable: 1,
  });
  expect(await aclAt('/box/new')).toEqual(noAdmin);

  await scene.client.create('/slot', null, [{ ...noAdmin[0]!, perms: permissions.CREATE }], 'persistent');
  const blind = { kind: 'copyTree', ...request, to: '/slot/new' } as const;
  expect((await plan(blind)).error?.code).toBe('ACL_UNDECIDED');
  expect((await run(await plan({ ...blind, parentAcl: false }))).exposed).toMatchObject({
    count: 1,
    protectable: 0,
  });
  expect(await aclAt('/slot/new')).toEqual(openAcl);
});

test.each(['copyTree', 'moveTree'] as const)(
  '%s without options protects open znodes below a protected parent',
  async (kind) => {
    const from = `/open-${kind}`;
    const parent = `/closed-${kind}`;
    await plant(scene.client, { [`${from}/key`]: '' });
    await scene.client.create(parent, null, withPublic(0), 'persistent');
    const done = await run(
      await plan({ kind, from: { cluster: 'c', paths: [from] }, to: `${parent}/x`, into: false }),
    );
    expect(done).toMatchObject({ state: 'done', exposed: { count: 2, parent, isProtected: true } });
    for (const path of ['/x', '/x/key']) expect(await aclAt(parent + path)).toEqual(withPublic(0));
  },
);

test('the advice does not reveal the ACL of a parent that the roles hide', async () => {
  await scene.client.create('/hidden', null, withPublic(0), 'persistent');
  const body = { writes: [{ op: 'create' as const, path: '/hidden/team', acl: aclView(openAcl) }] };
  expect((await send('POST clusters/[cluster]/advice', { body })).parentAcl).toEqual(aclView(withPublic(0)));
  expect(await apiOf('c', asUser('bob'))('POST clusters/[cluster]/advice', { body })).toEqual(noAdvice);
});

test.each([
  ['protects', 'left'],
  ['opens', 'right'],
])('a sync that %s the parent judges its new child by the final ACL', async (name, closed) => {
  const left = `/${name}/left`;
  const right = `/${name}/right`;
  await plant(scene.client, { [`${left}/new`]: '', [right]: null });
  await scene.client.setACL(`/${name}/${closed}`, withPublic(0), -1);
  const { id } = await compare(
    { left: tree('c', left), right: tree('c', right), includeAcls: true },
    asUser('ann'),
    'c',
  );
  const done = await run(
    await plan({
      kind: 'bringOver',
      path: right,
      comparison: id,
      lists: ['left', 'different'],
      paths: [],
      parentAcl: true,
    }),
  );
  expect(done.exposed?.count).toBe(closed === 'left' ? 1 : undefined);
  expect(await aclAt(`${right}/new`)).toEqual(await aclAt(left));
});

test('long values that only begin alike are not grouped', async () => {
  const text = 'x'.repeat(200);
  const bytes = '\0'.repeat(200);
  await plant(scene.client, {
    '/alike/a': `${text}a`,
    '/alike/b': `${text}b`,
    '/alike/c': '\0',
    '/alike/d': '\0',
  });
  const deleted = await adviceOf({ kind: 'deleteTree', paths: ['/alike/a', '/alike/b'] });
  const values = ['c', 'd'].map((name) => ({ path: `/alike/${name}`, version: 0, data: btoa(bytes + name) }));
  const written = await adviceOf({ kind: 'setValues', values });
  expect([deleted.groups.length, written.groups.length]).toEqual([2, 2]);
});

test('a changed comment is shown beside the changed field', async () => {
  await plant(scene.client, { '/noted': 'host=a\n# a is primary\n' });
  const { groups } = await adviceOf({
    kind: 'setValues',
    values: [{ path: '/noted', version: 0, data: btoa('host=b\n# b is primary\n') }],
  });
  expect(groups[0]!.value!.changes.map(({ after }) => after)).toEqual(['host=b', '# b is primary']);
});

test('a direct write is warned of an ACL that denies it', async () => {
  await scene.client.create('/frozen', null, [{ ...openAcl[0]!, perms: 1 }], 'persistent');
  expect(
    (await send('POST clusters/[cluster]/advice', { body: { writes: [{ op: 'set', path: '/frozen' }] } }))
      .refused,
  ).toEqual(['/frozen']);
});

test('a direct write that opens a protected znode is warned of, unless the roles hide its ACL', async () => {
  await scene.client.create('/guarded', null, withPublic(0), 'persistent');
  await plant(scene.client, { '/plain': '' });
  const advise = (path: string, user = 'ann') =>
    apiOf('c', asUser(user))('POST clusters/[cluster]/advice', {
      body: { writes: [{ op: 'acl', path, acl: aclView(openAcl) }] },
    });
  expect((await advise('/guarded')).access?.opened).toMatchObject({ count: 1, paths: ['/guarded'] });
  expect(await advise('/plain')).toEqual(noAdvice);
  await expect(advise('/guarded', 'bob')).rejects.toThrow('"read" permission');
});

test('a readable tree that is copied beside itself changes nobody’s access', async () => {
  for (const path of ['/app', '/app/v1', '/app/v1/x'])
    await scene.client.create(path, null, withPublic(1), 'persistent');
  const from = { cluster: 'c', paths: ['/app/v1'] };
  expect(await adviceOf({ kind: 'copyTree', from, to: '/app/v2', into: false, parentAcl: true })).toEqual(
    noAdvice,
  );
});

test('the statement covers changes beyond those that the advice groups', async () => {
  await plant(
    scene.client,
    Object.fromEntries(Array.from({ length: 1_100 }, (_, at) => [`/wide/n${at}`, ''])),
  );
  await scene.client.create('/wide/n0/secret', null, withPublic(0), 'persistent');
  const { access } = await adviceOf({ kind: 'aclTree', paths: ['/wide'], acl: aclView(withPublic(1)) });
  expect(access).toMatchObject({
    count: 1_102,
    opened: { paths: ['/wide/n0/secret'], permissions: ['READ'] },
  });
});

test('a sync that keeps ACLs needs no acl permission, and lists the znodes whose ACLs differ', async () => {
  await plant(scene.client, { '/stage/db': 'new', '/stage/same': '', '/prod/db': 'old', '/prod/same': '' });
  for (const path of ['/prod/db', '/prod/same']) await scene.client.setACL(path, withPublic(0), -1);
  const { id } = await compare(
    { left: tree('c', '/stage'), right: tree('c', '/prod'), includeAcls: true },
    asUser('eve'),
    'c',
  );
  const planAsEve = async (keepAcls?: boolean) =>
    settled(
      await apiOf('c', asUser('eve'))('POST clusters/[cluster]/jobs', {
        body: { kind: 'bringOver', path: '/prod', comparison: id, lists: ['different'], keepAcls },
      }),
    );
  expect((await planAsEve()).error?.code).toBe('FORBIDDEN');
  expect(await run(await planAsEve(true))).toMatchObject({
    state: 'done',
    isPartial: false,
    ops: { set: 1, acl: 0 },
    keptAcls: { count: 2, listed: ['/prod/db', '/prod/same'] },
  });
  expect(await aclAt('/prod/db')).toEqual(withPublic(0));
});

test('a value that stops parsing is found at any place in a plan, and one that never parsed is no news there', async () => {
  const paths = Array.from({ length: 1_200 }, (_, at) => `/n${String(at).padStart(4, '0')}`);
  const before: Record<string, string> = {
    '/n1151': 'a:\n  b: 1\n',
    '/n1152': '<a>1</a>',
    '/n1153': '{"a":1',
    '/secret': '{}',
  };
  const after: Record<string, string> = {
    '/n1151': 'a: b: 1',
    '/n1152': '<a>&</a>',
    '/n1153': '{"a":2',
    '/n1154': '',
    '/n1155': 'null,',
    '/secret': '{"a"',
    '/z': '{"a":',
  };
  const values = (root: string, own: typeof before, usual: string) =>
    Object.fromEntries([...paths, ...Object.keys(own)].map((path) => [root + path, own[path] ?? usual]));
  await plant(scene.client, {
    ...values('/parsed', before, '{"a":1}'),
    ...values('/broken', after, '{"a":2}'),
  });
  const { id } = await compare(
    { left: tree('c', '/broken'), right: tree('c', '/parsed') },
    asUser('ann'),
    'c',
  );
  const sync = await plan({
    kind: 'bringOver',
    path: '/parsed',
    comparison: id,
    lists: ['left', 'different'],
    paths: [],
  });
  const broken = ['/parsed/n1151', '/parsed/n1152', '/parsed/n1155', '/parsed/z'];
  const { syntax } = await send('GET clusters/[cluster]/jobs/[id]/advice', { id: sync.id });
  expect(syntax.map(({ path }) => path).sort()).toEqual(broken);
  expect(sync.brokenFormats!.listed.map(({ format }) => format)).toEqual(['JSON', 'YAML', 'XML', 'JSON']);

  const one = await plan({
    kind: 'setValues',
    values: [{ path: '/parsed/secret', version: 0, data: btoa('{"a"') }],
  });
  expect([one.brokenFormats, one.uncheckedValues]).toEqual([undefined, 1]);
}, 120_000);

test('the advice of a sync says what applications read, and a format answers its question', async () => {
  await plant(scene.client, {
    '/typed': '',
    '/typed/yaml': 'image: latest\n',
    '/typed/either': 'USER=nobody\n',
    '/read': '',
  });
  const substitute = ['latest="1.10"', 'nobody=DOM\\svc'];
  const sides = { left: tree('c', '/typed'), right: tree('c', '/read'), substitute };
  const { id: comparison } = await compare(sides, asUser('ann'), 'c');
  const request = {
    kind: 'bringOver',
    path: '/read',
    comparison,
    lists: ['left'],
    paths: [],
  } satisfies JobRequest;
  expect(await adviceOf(request)).toMatchObject({
    misread: { count: 1, listed: [{ path: '/read/yaml', field: { typed: '"1.10"', reads: '1.10' } }] },
    unknownFormats: {
      count: 1,
      listed: [{ path: '/read/either', field: { reads: 'DOMsvc', dotenv: 'DOM\\svc' } }],
    },
  });
  const answered = await plan({ ...request, keyValueFormat: 'properties' });
  expect(answered.unknownFormats).toBeUndefined();
  expect(JSON.stringify(answered)).not.toContain('1.10');
  await run(answered);
  expect(String((await scene.client.getData('/read/either')).value.data)).toBe('USER=DOM\\\\svc\n');
  expect((await compare(sides, asUser('ann'), 'c')).counts).toMatchObject({ left: 0, different: 0 });
  expect((await compare({ ...sides, escapes: 'always' }, asUser('ann'), 'c')).counts).toMatchObject({
    different: 1,
  });
});
