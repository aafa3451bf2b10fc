import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { parseImport } from '@/lib/data/imports/parse';

const faultOf = async (file: Buffer): Promise<string> => {
  try {
    await parseImport(file);
  } catch (error) {
    return (error as Error).message;
  }
  return 'none';
};

// Follows the structure that ZooNavigator's JSON formats declare (JsonCofree, JsonZNodeExport, JsonAcl).
const navigator = [
  {
    h: {
      path: '/app',
      data: 'aGk=',
      acl: [{ id: 'anyone', scheme: 'world', permissions: ['read', 'admin'] }],
    },
    t: [
      {
        h: { path: '/app/a', data: '', acl: [{ id: 'anyone', scheme: 'world', permissions: ['read'] }] },
        t: [],
      },
    ],
  },
];

test('reads a ZooNavigator export, gzipped or not, and keeps the name of each root', async () => {
  const text = Buffer.from(JSON.stringify(navigator));
  for (const file of [text, gzipSync(text)]) {
    const { format, nodes } = await parseImport(file);
    expect(format).toBe('zoonavigator');
    expect(nodes.map(({ path, data }) => [path, data?.toString()])).toEqual([
      ['/app', 'hi'],
      ['/app/a', ''],
    ]);
    expect(nodes[0]?.acl).toEqual([{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }]);
  }
  const stray = [{ ...navigator[0], t: [{ h: { ...navigator[0]!.h, path: '/elsewhere' }, t: [] }] }];
  expect(await faultOf(Buffer.from(JSON.stringify(stray)))).toMatch('is not below /app');
  expect(await faultOf(gzipSync(text).subarray(0, 40))).toMatch('its gzip is damaged');
});

test('reads zkui values with = and line breaks and zkui deletes, and reports an invalid line', async () => {
  const { format, nodes, deletes } = await parseImport(
    Buffer.from('#Export\n/app=url=a=b\\nc\n/=top=\n\n-/app/old\n'),
  );
  expect(format).toBe('zkui');
  expect(nodes.map(({ path, data }) => [path, data?.toString()])).toEqual([
    ['/app/url', 'a=b\nc'],
    ['/top', ''],
  ]);
  expect(nodes[0]?.acl).toBeNull();
  expect(deletes).toEqual(['/app/old']);
  expect(await faultOf(Buffer.from('/app=x=1\nnonsense\n'))).toMatch('in line 2');
});

test('applies zkui lines in order, and flags masked and damaged values', async () => {
  const { nodes, deletes } = await parseImport(
    Buffer.from('/a=b=old\n-/a\n/a=c=new\n/a=password=SOPA/PIPA BLACKLISTED VALUE\n/a=bytes=\ufffd\x01\n'),
  );
  expect(deletes).toEqual(['/a']);
  expect(nodes.map(({ path, isNot }) => [path, isNot])).toEqual([
    ['/a/c', undefined],
    ['/a/password', 'masked'],
    ['/a/bytes', 'damaged'],
  ]);
});

test('reads text in the common encodings and line endings', async () => {
  const text = '  # comment\r\n/é=a=1\r\n/é=b=2';
  const swapped = Buffer.from(`\ufeff${text}`, 'utf16le').swap16();
  const files = [
    Buffer.from(text),
    Buffer.from(`\ufeff${text}`),
    Buffer.from(text.replaceAll('\r\n', '\r')),
    Buffer.from(`\ufeff${text}`, 'utf16le'),
    swapped,
    gzipSync(Buffer.from(text)),
  ];
  for (const file of files) {
    const { nodes } = await parseImport(file);
    expect(nodes.map(({ path, data }) => `${path} ${data?.toString()}`)).toEqual(['/é/a 1', '/é/b 2']);
  }
});

test('reads a zk_shell backup and Spring configuration files', async () => {
  const shell = {
    '/app': { content: '', acls: [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }] },
    '/app/retries': { content: 'Mw==', acls: [] },
  };
  const backup = await parseImport(Buffer.from(JSON.stringify(shell, null, 4)));
  expect(backup.format).toBe('zk_shell');
  expect(backup.nodes.map(({ path, data, acl }) => [path, data?.toString(), acl?.length ?? 0])).toEqual([
    ['/app', '', 1],
    ['/app/retries', '3', 0],
  ]);
  const entries = async (text: string) => {
    const { format, nodes } = await parseImport(Buffer.from(text));
    return [format, ...nodes.map(({ path, data }) => `${path} ${data?.toString()}`)];
  };
  const wanted = ['/server.port 8080', '/spring.name a=b', '/hosts[0] x'];
  expect(await entries('# c\nserver.port=8080\nspring.name = a=b\nhosts[0]: x\n')).toEqual([
    'properties',
    ...wanted,
  ]);
  expect(await entries('server:\n  port: 8080\nspring: {name: a=b}\nhosts:\n  - x\n')).toEqual([
    'yaml',
    ...wanted,
  ]);
  expect(await faultOf(Buffer.from('a=\\u12\n'))).toMatch('four hexadecimal digits');
});
