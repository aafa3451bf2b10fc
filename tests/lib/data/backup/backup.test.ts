import { gunzipSync, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { backupNode, type BackupNode } from '@/lib/data/backup/format';
import { openBackup } from '@/lib/data/backup/read';
import { backupText, type BackupSource } from '@/lib/data/backup/write';
import { openAcl } from '@/lib/protocol/data';
import { ttlOwner } from '@/lib/protocol/owners';
import type { WalkedZnode } from '@/lib/data/subtree/walk';

const stat = {
  czxid: 1n,
  mzxid: 2n,
  pzxid: 3n,
  ctime: 1_700_000_000_000n,
  mtime: 1_700_000_000_001n,
  version: 4,
  cversion: 5,
  aversion: 6,
  ephemeralOwner: 0n,
  dataLength: 2,
  numChildren: 0,
};
const node = (path: string, more: Partial<WalkedZnode> = {}): WalkedZnode => ({
  path,
  place: { path, parent: null },
  stat,
  readable: true,
  acl: openAcl,
  data: Buffer.from('hi'),
  ...more,
});

async function* one<T>(item: T) {
  yield item;
}

async function written(nodes: WalkedZnode[], more: Partial<BackupSource> = {}) {
  const reported = { nodes: 0, unread: 0, bytes: 0 };
  const source = {
    cluster: 'prod',
    root: '/kafka',
    paths: ['/kafka'],
    hasKinds: true,
    quotas: new Map(),
    nodes: one(nodes),
    ...more,
  };
  const parts: string[] = [];
  for await (const part of backupText(source, reported)) parts.push(part);
  return parts.join('');
}

async function read(file: string | Buffer) {
  const backup = await openBackup([Buffer.from(file)]);
  const found = { head: backup.head, nodes: [] as BackupNode[], unread: [] as string[] };
  for await (const { nodes, unread } of backup.batches) {
    found.nodes.push(...nodes.map((one) => one.node));
    found.unread.push(...unread);
  }
  return { ...found, isUnreadKnown: backup.unlistedUnread() === 0 };
}

describe('a backup', () => {
  test('records each znode’s value, versions and type, and the unreadable paths', async () => {
    const text = await written([
      node('/kafka', { data: null }),
      node('/kafka/a', { stat: { ...stat, ephemeralOwner: 77n } }),
      node('/kafka/b', { stat: { ...stat, ephemeralOwner: -(1n << 63n) } }),
      node('/kafka/c', { stat: { ...stat, ephemeralOwner: ttlOwner(60_000n) } }),
      node('/kafka/d', { readable: false, stat: null, data: null, acl: null }),
    ]);
    const { head, nodes, unread } = await read(gzipSync(text));
    expect(head).toMatchObject({ version: 2, cluster: 'prod', root: '/kafka' });
    expect(nodes.map(({ path, data }) => [path, data])).toEqual([
      ['', null],
      ['/a', 'aGk='],
      ['/b', 'aGk='],
      ['/c', 'aGk='],
    ]);
    expect(nodes[0]).toMatchObject({ version: 4, cversion: 5, mtime: 1_700_000_000_001 });
    expect(nodes[1]).toMatchObject({ ephemeral: true });
    expect(nodes[2]).toMatchObject({ container: true });
    expect(nodes[3]).toMatchObject({ ttlMs: 60_000 });
    expect(unread).toEqual(['/d']);
  });

  test('has each quota in the line of its znode, and says what it lacks', async () => {
    const quota = 'count=5,bytes=9223372036854775807=;byteHardLimit=-1;countHardLimit=7';
    const nodes = ['/kafka', '/kafka/a', '/kafka/b', '/kafka/c'].map((path) => node(path));
    const text = await written(nodes, { quotas: new Map([['/kafka/b', quota]]) });
    const found = await read(text);
    expect(found.head.missing).toEqual([]);
    expect(found.nodes.map((line) => line.quota)).toEqual([undefined, undefined, quota, undefined]);
    expect(new Set(found.nodes.map(({ ctime }) => ctime))).toEqual(new Set([1_700_000_000_000]));
    await expect(read(text.replace('count=5', 'count=five'))).rejects.toThrow('quota is not valid');
    const { head } = await read(await written(nodes, { hasKinds: false, quotas: null }));
    expect(head.missing).toEqual(['ttls', 'containers', 'quotas']);
  });

  test('is rejected if a byte is changed, a line is missing or it is truncated', async () => {
    const text = await written([node('/kafka/a'), node('/kafka/b')]);
    const lines = text.split('\n');
    await expect(read(text.replace('aGk=', 'aGo='))).rejects.toThrow('its checksum differs');
    await expect(read([lines[0], ...lines.slice(2)].join('\n'))).rejects.toThrow('its last line says 2');
    await expect(read(lines.slice(0, 2).join('\n'))).rejects.toThrow('it was cut off');
    const packed = gzipSync(text);
    await expect(read(packed.subarray(0, -12))).rejects.toThrow('it was cut off');
    packed[packed.length >> 1]! ^= 0xff;
    await expect(read(packed)).rejects.toThrow(/damaged|differs|JSON|neither/);
  });

  test('can be edited by hand if its checksum is removed, with any encoding and line endings', async () => {
    const text = await written([node('/kafka/é')]);
    const changed = text.replace(/,"sha256":"[0-9a-f]+"/, '').replace('aGk=', 'aGo=');
    for (const file of [
      changed,
      `\ufeff${changed}`,
      changed.replaceAll('\n', '\r\n'),
      changed.replaceAll('\n', '\r'),
    ]) {
      for (const bytes of [Buffer.from(file), Buffer.from(file.replace(/^\ufeff?/, '\ufeff'), 'utf16le')])
        expect((await read(bytes)).nodes).toMatchObject([{ path: '/é', data: 'aGo=' }]);
    }
    expect((await read(text.replaceAll('\n', '\r\n'))).nodes).toHaveLength(1);
  });

  test('reports why it could not be completed', async () => {
    async function* broken() {
      yield [node('/kafka/a')];
      throw new Error('the member went away');
    }
    const text = await written([], { nodes: broken(), describeFailure: (error) => (error as Error).message });
    await expect(read(gzipSync(text))).rejects.toThrow('it was cut off after 1 znodes: the member went away');
    await expect(written([], { nodes: broken() })).rejects.toThrow('the member went away');
  });

  test('in format version 1 is read, and reports whether all unreadable paths are listed', async () => {
    const lines = [
      { format: 'zoodeck', version: 1, cluster: 'prod', root: '/a', at: '2026-01-01T00:00:00.000Z' },
      { path: '/b', data: 'aGk=', acl: null, ephemeral: true },
    ];
    const file = (end: object) => [...lines, end].map((line) => JSON.stringify(line)).join('\n');
    const named = await read(file({ end: true, nodes: 1, unreadable: 1, unreadablePaths: ['/c'] }));
    expect(named).toMatchObject({
      nodes: [{ path: '/b', ephemeral: true }],
      unread: ['/c'],
      isUnreadKnown: true,
    });
    expect((await read(file({ end: true, nodes: 1, unreadable: 5 }))).isUnreadKnown).toBe(false);
  });

  test('records a zxid only if it is consistent, and keeps format version 2', async () => {
    expect((await read(await written([node('/kafka')], { zxid: '0x1a' }))).head).toMatchObject({
      version: 2,
      zxid: '0x1a',
    });
    expect(await written([node('/kafka')], { zxid: null })).not.toContain('zxid');
  });

  test('accepts exactly the znodes that the schema accepts', async () => {
    const entry = { scheme: 'world', id: 'anyone', permissions: ['READ'] };
    const ordinary = { path: '/a', data: 'aGk=', acl: [entry], version: 1, cversion: 2, mtime: 3 };
    const entries = [
      null,
      1,
      {},
      { scheme: '' },
      { id: 1 },
      { id: 'x'.repeat(10_001) },
      { permissions: ['X'] },
      { more: 1 },
    ];
    const odd = [
      undefined,
      null,
      true,
      false,
      0,
      1.5,
      2 ** 53,
      '',
      '/b',
      'aGk',
      'a=Gk',
      'a===',
      'aG-_',
      [],
      {},
    ];
    const acls = entries.map((other) => [
      entry,
      other && typeof other === 'object' ? { ...entry, ...other } : other,
    ]);
    const line = JSON.stringify(ordinary);
    const withPath = (path: string) =>
      read(['{"format":"zoodeck","version":2}', line, line, line.replace('/a', path)].join('\n'));
    await expect(withPath('/a/../b')).rejects.toThrow('is not a valid path');
    for (const key of [...Object.keys(backupNode.shape), 'unknown'].filter((one) => one !== 'path'))
      for (const value of key === 'acl' ? [...odd, ...acls] : odd) {
        const lines = [
          { format: 'zoodeck', version: 2 },
          ordinary,
          ordinary,
          { ...ordinary, [key]: value },
          { end: true, nodes: 3 },
        ];
        const text = lines.map((line) => JSON.stringify(line));
        const found = await read(text.join('\n')).then(
          ({ nodes }) => nodes[2],
          () => undefined,
        );
        expect(found, text[3]).toEqual(backupNode.safeParse(JSON.parse(text[3]!)).data);
      }
  });

  test('is decoded correctly when ASCII and non-ASCII chunks alternate', async () => {
    const paths = Array.from({ length: 60 }, (_, index) => (index % 7 === 0 ? `/树${index}` : `/n${index}`));
    const file = Buffer.from(await written(paths.map((path) => node(`/kafka${path}`))));
    const { batches } = await openBackup(Array.from(file, (_, at) => file.subarray(at, at + 1)));
    const found: string[] = [];
    for await (const { nodes } of batches) found.push(...nodes.map((one) => one.node.path));
    expect(found).toEqual(paths);
  });

  test('in a newer format version is rejected with that version number', async () => {
    await expect(read('{"format":"zoodeck","version":3}')).rejects.toThrow(
      'it has version 3, and this console reads up to 2',
    );
  });

  test('is read correctly regardless of chunk boundaries', async () => {
    const text = await written([node('/kafka/é'), node('/kafka/b')]);
    const plain = Buffer.from(text.replaceAll('\n', '\r\n'));
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: plain.length }), { maxLength: 8 }),
        fc.boolean(),
        async (cuts, packed) => {
          const file = packed ? gzipSync(plain) : plain;
          const at = [0, ...cuts.filter((cut) => cut < file.length).sort((a, b) => a - b), file.length];
          const chunks = at.slice(1).map((end, index) => file.subarray(at[index], end));
          const backup = await openBackup(chunks);
          const paths: string[] = [];
          for await (const { nodes } of backup.batches) paths.push(...nodes.map((one) => one.node.path));
          expect(paths).toEqual(['/é', '/b']);
        },
      ),
      { seed: 7, numRuns: 60 },
    );
    expect(gunzipSync(gzipSync(text)).toString()).toBe(text);
  });
});
