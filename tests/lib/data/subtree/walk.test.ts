import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { FrameReader } from '@/lib/client/framing';
import { Pacer } from '@/lib/data/subtree/pace';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { walkTree, type TreeWalkOptions } from '@/lib/data/subtree/walk';
import { openAcl, permissions } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import { parentPath } from '@/lib/protocol/path';
import { connectTo } from '../../../support/connect';
import { startInProcess, type InProcessServer } from '../../../support/in-process';
import { plant } from '../../../support/plant';
import { startRelay, type Relay } from '../../../support/relay';
import { removeDir, tempDir } from '../../../support/temp';

let dir: string;
let server: InProcessServer;
let relay: Relay;
let direct: ZooKeeperClient;
let client: ZooKeeperClient;
const seen = { codes: [] as number[], largest: 0, replyBytes: 0, cutsAt: -1 };

beforeAll(async () => {
  dir = await tempDir('walk');
  server = await startInProcess(dir, { 'multiRead.maxOps': 150, forceSync: 'no' });
  relay = await startRelay(server.port, (socket, open) => {
    const member = open();
    const requests = new FrameReader(1e8, 0);
    const replies = new FrameReader(1e8, 0);
    socket.on('data', (chunk: Buffer) => {
      requests.push(chunk, ({ bytes }) => {
        seen.largest = Math.max(seen.largest, bytes.length);
        if (seen.codes.push(bytes.readInt32BE(4)) === seen.cutsAt) relay.cut();
      });
      member.write(chunk);
    });
    member.on('data', (chunk: Buffer) => {
      seen.replyBytes += chunk.length;
      replies.push(chunk, ({ bytes }) => (seen.largest = Math.max(seen.largest, bytes.length)));
      socket.write(chunk);
    });
  });
  direct = connectTo(server.port);
  await plant(
    direct,
    Object.fromEntries(Array.from({ length: 400 }, (_, at) => [`/flat/n${at}`, 'v'.repeat(300)])),
  );
});
beforeEach(() => {
  Object.assign(seen, { codes: [], largest: 0, replyBytes: 0, cutsAt: -1 });
  client = connectTo(relay.port, { versionOf: () => '3.8.4' });
});
afterEach(() => client.close());
afterAll(async () => {
  await direct?.close();
  await relay?.stop();
  await server?.close();
  await removeDir(dir);
});

const juteMaxBuffer = 50_000;

async function walked(from: ZooKeeperClient, root: string, options: TreeWalkOptions) {
  const run = <T>(work: (one: ZooKeeperClient) => Promise<T>) =>
    retryOnConnectionLoss(
      () => work(from),
      () => false,
    );
  const found = new Map<string, object>();
  for await (const nodes of walkTree({ run, reads: new Pacer(1e9), juteMaxBuffer }, [root], options)) {
    for (const { place, path, data, ...node } of nodes) {
      expect([found.has(path), place.parent?.path]).toEqual([
        false,
        path === root ? undefined : parentPath(path),
      ]);
      expect(path === root || found.has(parentPath(path))).toBe(true);
      found.set(path, { ...node, data: data?.toString('latin1') ?? null });
    }
  }
  return Object.fromEntries(found);
}

const allowed = <T>(read: Promise<{ value: T }>): Promise<T | null> =>
  read.then(
    ({ value }) => value,
    (error: unknown) => (isKeeperError(error, 'NOAUTH') ? null : Promise.reject(error as Error)),
  );

/** Reads with one request at a time for each znode. */
async function singly(path: string, options: TreeWalkOptions, level = 0): Promise<Record<string, object>> {
  const [value, acl, stat, list] = await Promise.all([
    options.data === true && (await options.isMasked?.(path)) !== true ? allowed(direct.getData(path)) : null,
    options.acl === true ? allowed(direct.getACL(path)) : null,
    allowed(direct.exists(path)),
    allowed(direct.getChildren(path)),
  ]);
  const isLast = level === options.depth;
  const shown = acl?.stat ?? stat;
  const readable =
    options.data === true ? value !== null : isLast || list !== null || shown?.numChildren === 0;
  const names = isLast ? [] : (list?.children ?? []);
  const below = await Promise.all(names.map((name) => singly(`${path}/${name}`, options, level + 1)));
  const node = {
    stat: shown,
    acl: acl?.acl ?? null,
    data: value?.data?.toString('latin1') ?? null,
    readable,
  };
  return Object.assign({ [path]: node }, ...below) as Record<string, object>;
}

const { ALL, READ, ADMIN, WRITE } = permissions;
const znodes = fc.array(
  fc.record({
    parent: fc.nat(),
    bytes: fc.constantFrom(null, 0, 1, 100, 100, 100, 9_000, 45_000),
    perms: fc.constantFrom(ALL, ALL, ALL, ALL, ALL, ALL, READ, ADMIN, WRITE),
  }),
  { minLength: 20, maxLength: 120, size: 'max' },
);
const wishes = fc.record(
  {
    acl: fc.boolean(),
    data: fc.boolean(),
    depth: fc.nat(2),
    isMasked: fc.constant((path: string) => Promise.resolve(path.endsWith('3'))),
  },
  { requiredKeys: ['acl', 'data'] },
);

test('a batched walk returns the same results as single reads, within jute.maxbuffer', async () => {
  let trees = 0;
  await fc.assert(
    fc.property(znodes, fc.array(wishes, { minLength: 3, maxLength: 3 }), async (planned, all) => {
      const paths = [`/random${(trees += 1)}`];
      for (const { parent } of planned)
        paths.push(`${paths[parent % Math.ceil(paths.length / 4)]}/名${paths.length}`);
      const valueOf = (bytes: number | null, at: number) => (bytes === null ? null : Buffer.alloc(bytes, at));
      await direct.create(paths[0]!, null, openAcl, 'persistent');
      await Promise.all(
        planned.map(({ bytes }, at) =>
          direct.create(paths[at + 1]!, valueOf(bytes, at), openAcl, 'persistent'),
        ),
      );
      await Promise.all(
        planned.map(({ perms }, at) => direct.setACL(paths[at + 1]!, [{ ...openAcl[0]!, perms }], -1)),
      );
      for (const options of all)
        expect(await walked(client, paths[0]!, options)).toEqual(await singly(paths[0]!, options));
    }),
    { numRuns: 12 },
  );
  expect(seen.codes).toContain(ops.multiRead.code);
  expect(seen.largest).toBeLessThan(juteMaxBuffer);
});

const count = (code: number): number => seen.codes.filter((one) => one === code).length;

test('values are read in few requests, and not at all by a walk that needs only Stats', async () => {
  await walked(client, '/flat', {});
  expect(seen.replyBytes).toBeLessThan(400 * 120);
  await walked(client, '/flat', { data: true });
  expect(count(ops.multiRead.code) + count(ops.getData.code)).toBeLessThan(20);
});

test('a lost connection in the middle of a batch loses no znode', async () => {
  seen.cutsAt = 100;
  const options = { acl: true, data: true };
  expect(await walked(client, '/flat', options)).toEqual(await singly('/flat', options));
});

test('a member that limits multiRead is read with single requests', async () => {
  await plant(direct, Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`/tiny/n${at}`, 'v'])));
  const load = {
    batchSize: () => Promise.resolve(200),
    noteBatch: () => undefined,
    noteBurst: () => undefined,
  };
  const values = [];
  for await (const nodes of walkTree(
    { run: (work) => work(client), reads: new Pacer(1e9), load },
    ['/tiny'],
    { data: true },
  ))
    for (const { data } of nodes) values.push(data?.toString());
  expect([values.filter((value) => value === 'v').length, count(ops.getData.code)]).toEqual([200, 201]);
});

test('the client lists a subtree with more children than a call can have arguments', async () => {
  const names = Array.from({ length: 150_000 }, (_, at) => `n${at}`);
  const wide = Object.assign(Object.create(direct) as ZooKeeperClient, {
    getChildren: (path: string, done: (error: null, children: string[]) => void) =>
      done(null, path === '/wide' ? names : []),
  });
  const paths = await new Promise<string[]>((resolve) =>
    wide.listSubTreeBFS('/wide', (_, found) => resolve(found)),
  );
  expect(paths?.length).toBe(150_001);
});
