import { expect, test } from 'vitest';
import { parseImport } from '@/lib/data/imports/parse';
import { migratorRootOf } from '@/lib/data/imports/formats/nifi';

/** Backups that other programs wrote. The samples are their real output, shortened. */

const read = async (text: string) => {
  const { format, nodes, left } = await parseImport(Buffer.from(text));
  const lines = nodes.map(({ path, data, acl, isNot, kind }) => {
    const entries = acl?.map(({ scheme, id, permissions }) => `${scheme}:${id}:${permissions.length}`);
    const more = isNot ?? (kind === undefined ? null : JSON.stringify(kind));
    return [path, data?.toString('hex') ?? null, entries?.join() ?? null, ...(more === null ? [] : [more])];
  });
  return { format, lines, left: left?.map(({ path, why }) => `${path} ${why}`) };
};
const faultOf = (text: string): Promise<string> =>
  parseImport(Buffer.from(text)).then(
    () => 'none',
    (error: Error) => error.message,
  );

// zk-shell 1.3.4: cp / json://!tmp!backup.json/ true true, and cp file:///tmp/motd json://!tmp!backup.json/motd
const shell = `{
    "/": {"content": "", "acls": [{"perms": 31, "id": {"scheme": "world", "id": "anyone"}}]},
    "/app/closed": {
        "content": "cw==",
        "acls": [
            {"perms": 31, "id": {"scheme": "digest", "id": "ops:x"}},
            {"perms": 1, "id": {"scheme": "world", "id": "anyone"}}
        ]
    },
    "/app/gr\\u00f6\\u00dfe": {
        "content": "AAH//g==",
        "acls": [{"perms": 31, "id": {"scheme": "world", "id": "anyone"}}]
    },
    "/motd": {"content": "aGk=", "acls": []},
    "/zookeeper/quota": {"content": "", "acls": [{"perms": 31, "id": {"scheme": "world", "id": "anyone"}}]}
}`;

test('a backup by zk_shell is read with its ACLs, without ZooKeeper’s own znodes', async () => {
  expect(await read(shell)).toEqual({
    format: 'zk_shell',
    lines: [
      ['', '', 'world:anyone:5'],
      ['/app/closed', '73', 'digest:ops:x:5,world:anyone:1'],
      ['/app/größe', '0001fffe', 'world:anyone:5'],
      ['/motd', '6869', null],
    ],
    left: ['/zookeeper/quota system'],
  });
  expect(await faultOf('{"/a": {"content": "?"}}')).toMatch(
    'content of /a does not match the format of zk_shell',
  );
  const early = '{"/a": {"content": "9092", "acls": []}, "/b": {"content": "two words", "acls": []}}';
  expect((await read(early)).lines.map(([, data]) => Buffer.from(data!, 'hex').toString())).toEqual([
    '9092',
    'two words',
  ]);
});

const stat = (
  owner: string,
) => `"aversion":0,"ctime":1798099184654,"cversion":0,"czxid":2,"ephemeralOwner":${owner},
  "mtime":1798099184654,"mzxid":2,"numChildren":0,"pzxid":42,"version":0`;
const open = '"acls":[{"id":"anyone","scheme":"world","perms":31}]';

test('a backup by zoocreeper is read, and its ephemerals are left out', async () => {
  const text = `{"/app":{${stat('0')},"data":null,${open}},
"/app/bytes":{${stat('0')},"data":"AAH//g==",${open}},
"/app/live":{${stat('72057600225148931')},"data":"ZQ==",${open}},
"/app/container":{${stat('-9223372036854775808')},"data":"",${open}},
"/app/ttl":{${stat('-72057594037841535')},"data":"",${open}}}`;
  expect(await read(text)).toEqual({
    format: 'zoocreeper',
    lines: [
      ['/app', null, 'world:anyone:5'],
      ['/app/bytes', '0001fffe', 'world:anyone:5'],
      ['/app/live', '65', 'world:anyone:5', 'ephemeral'],
      ['/app/container', '', 'world:anyone:5', '{"kind":"container"}'],
      ['/app/ttl', '', 'world:anyone:5', '{"kind":"ttl","ttlMs":86401}'],
    ],
    left: [],
  });
  expect(await faultOf(`{"/a":{${stat('0')},"data":1}}`)).toMatch(
    'data of /a does not match the format of zoocreeper',
  );
});

test('a file by NiFi’s zk-migrator is read in any order, with Java’s bytes', async () => {
  const node = (path: string, data: string, owner = '0') =>
    `{"path": "${path}", ${data} "stat": {${stat(owner)}}, "ephemeralOwner": ${owner},
      "acls": [{"perms": 31, "id": {"scheme": "world", "id": "anyone"}}]}`;
  const head = '[\n  {"connectString": "zk1:2181/nifi", "servers": ["zk1:2181"], "path": "/nifi"},';
  const text = `${head} ${[
    node('/components/a', '"data": [0, 1, -1, -2],'),
    node('/leaders/lock-0', '"data": [110],', '72066521733300225'),
    node('/components', ''),
    node('/', '"data": [],'),
  ].join()}]`;
  expect(await read(text)).toEqual({
    format: 'nifi',
    lines: [
      ['/components/a', '0001fffe', 'world:anyone:5'],
      ['/leaders/lock-0', '6e', 'world:anyone:5', 'ephemeral'],
      ['/components', null, 'world:anyone:5'],
      ['', '', 'world:anyone:5'],
    ],
    left: [],
  });
  expect(migratorRootOf(Buffer.from(text))).toBe('/nifi');
  expect(migratorRootOf(Buffer.from('[1]'))).toBeNull();
  const older = `[{"connectString": "zk1:2181", "path": "/nifi"}, ${node('/nifi/a', '')}, ${node('/nifi', '')}]`;
  expect((await read(older)).lines.map(([path]) => path)).toEqual(['/a', '']);
  expect(await faultOf(`${head} {"path": "/a"}]`)).toMatch(
    'ephemeralOwner of znode 1 does not match the format of NiFi',
  );
});

test('reads a ZooNavigator export of the root and of znodes without an ACL', async () => {
  const tree = (path: string, children: string[] = []): string =>
    `{"h": {"acl": [], "path": "${path}", "data": "MQ=="}, "t": [${children.join()}]}`;
  expect(await read(`[${tree('/', [tree('/app', [tree('/app/a')]), tree('/zookeeper')])}]`)).toEqual({
    format: 'zoonavigator',
    lines: [
      ['', '31', null],
      ['/app', '31', null],
      ['/app/a', '31', null],
    ],
    left: ['/zookeeper system'],
  });
  expect((await read(tree('/app'))).lines).toEqual([['/app', '31', null]]);
});
