import fs from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { adler32 } from '@/server/storage/adler32';
import { inspect } from '@/server/tools/recover/inspect';
import { verifyMembers } from '@/server/tools/recover/verify';
import { compareMembers, type TreeReader } from '@/server/tools/recover/verify-trees';
import { temporaryFolder } from '@/tests/server/storage/folders';
import { Random } from '@/tests/sim/random';
import { connectTo } from '@/tests/support/connect';
import { startInProcess } from '@/tests/support/in-process';
import { freePorts } from '@/tests/support/ports';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';
import { fourLetter } from '@/tests/support/four-letter';

interface Znode {
  readonly value: string;
  readonly czxid: bigint;
  readonly mzxid: bigint;
}
type Tree = ReadonlyMap<string, Znode>;

const fixed = ['/', '/a', '/a/x', '/b', '/b/y'];

/** Members that lag by random amounts, while clients write between any two replies. */
function busyMembers(random: Random, corrupt: (tree: Map<string, Znode>) => void): TreeReader[] {
  const states: Tree[] = [new Map(fixed.map((path) => [path, { value: path, czxid: 0n, mzxid: 0n }]))];
  const write = (): void => {
    const tree = new Map(states.at(-1));
    const zxid = BigInt(states.length);
    const path = random.pick(['/a/x', '/a/1', '/a/2', '/b/1']);
    const old = tree.get(path);
    if (old !== undefined && path !== '/a/x' && random.chance(0.7)) tree.delete(path);
    else tree.set(path, { value: `${zxid}`, czxid: old?.czxid ?? zxid, mzxid: zxid });
    states.push(tree);
  };
  return [0, 1, 2].map((id) => {
    let applied = 0;
    const reply = (op: string, path: string) => {
      while (random.chance(0.3)) write();
      applied = random.int(applied, states.length - 1);
      const tree = new Map(states[applied]);
      if (id === 2) corrupt(tree);
      const znode = tree.get(path);
      if (znode === undefined) return 'NONODE';
      const below = [...tree.keys()].filter((one) => one !== '/' && parentPath(one) === path);
      const namesIn = (state: Tree | undefined) =>
        [...(state?.keys() ?? [])].filter((one) => one.startsWith(`${path}/`));
      const changes = states
        .slice(0, applied + 1)
        .filter((one, at) => `${namesIn(one)}` !== `${namesIn(states[at - 1])}`);
      const { czxid, mzxid } = znode;
      const stat: Stat = {
        czxid,
        mzxid,
        ctime: czxid,
        mtime: mzxid,
        version: 0,
        aversion: 0,
        ephemeralOwner: 0n,
        pzxid: 0n,
        dataLength: znode.value.length,
        numChildren: below.length,
        cversion: changes.length,
      };
      const children = below.map((one) => one.slice(one.lastIndexOf('/') + 1));
      return op === 'getChildren2'
        ? { stat, children }
        : { stat, data: Buffer.from(znode.value), acl: openAcl };
    };
    return {
      name: `member ${id}`,
      sync: async () => BigInt((applied = states.length - 1)),
      read: (async (op, paths) => paths.map((path) => reply(op, path))) as TreeReader['read'],
    };
  });
}

const corruptions: Readonly<Record<string, [(tree: Map<string, Znode>) => void, string[]]>> = {
  nothing: [() => {}, []],
  'another value': [(tree) => tree.set('/b/y', { ...tree.get('/b/y')!, value: '/b/z' }), ['/b/y']],
  'a missing znode': [(tree) => tree.delete('/b/y'), ['/b/y']],
  'an extra znode': [(tree) => tree.set('/a/z', tree.get('/b/y')!), ['/a/z']],
};

test.each(Object.keys(corruptions))('a comparison during writes finds exactly %s', async (name) => {
  const [corrupt, paths] = corruptions[name]!;
  for (let seed = 1; seed <= (name === 'nothing' ? 40 : 8); seed += 1) {
    const { differences } = await compareMembers(busyMembers(new Random(seed), corrupt));
    const named = differences.filter(({ aspect }) => name === 'nothing' || aspect !== 'children');
    expect(
      named.map(({ path }) => path),
      `seed ${seed}`,
    ).toEqual(paths);
  }
});

test('an unreadable znode is no difference, whether or not a release returns its Stat', async () => {
  const readers = busyMembers(new Random(1), () => {}).map((reader, id): TreeReader => {
    const read: TreeReader['read'] = async (op, paths) => {
      const isShown = id === 0 && (op === 'exists' || op === 'getACL');
      return (await reader.read(op, paths)).map((reply, at) =>
        paths[at] === '/b' && !isShown ? 'NOAUTH' : reply,
      );
    };
    return { ...reader, read };
  });
  expect(await compareMembers(readers)).toMatchObject({ differences: [], unread: ['/b'] });
});

test('members that stay at different zxids are not one ensemble', async () => {
  const readers = busyMembers(new Random(1), () => {}).map((one, id) => ({
    ...one,
    sync: async () => BigInt(id + 1),
  }));
  await expect(compareMembers(readers)).rejects.toThrow('not one ensemble');
});

describe('running members', () => {
  const options = { auth: [], pace: 8_000 };

  async function startServers(count: number, isEnsemble: boolean): Promise<number[]> {
    const home = await tempDir('verify');
    const ports = await freePorts(count * 3);
    const ids = Array.from({ length: count }, (_, at) => at + 1);
    const lines = ids.map((id) => [`server.${id}`, `127.0.0.1:${ports[id * 3 - 2]}:${ports[id * 3 - 1]}`]);
    const ensemble = isEnsemble ? { initLimit: 30, syncLimit: 30, ...Object.fromEntries(lines) } : {};
    const servers = await Promise.all(
      ids.map((id) => {
        fs.mkdirSync(`${home}/${id}`);
        fs.writeFileSync(`${home}/${id}/myid`, `${id}`);
        const settings = { ...ensemble, clientPort: ports[id * 3 - 3]!, '4lw.commands.whitelist': null };
        return startInProcess(`${home}/${id}`, settings);
      }),
    );
    onTestFinished(async () => {
      await Promise.all(servers.map((server) => server.close()));
      await removeDir(home);
    });
    for (const { port } of servers)
      await until(
        'it serves',
        async () => (await fourLetter(port, 'srvr')).includes('Mode') || undefined,
        60_000,
      );
    return servers.map(({ port }) => port);
  }

  async function startServer(): Promise<{ port: number; dataDir: string }> {
    const dataDir = await tempDir('verify');
    const server = await startInProcess(dataDir);
    onTestFinished(async () => {
      await server.close();
      await removeDir(dataDir);
    });
    return { port: server.port, dataDir };
  }

  const addressOf = (ports: readonly number[]): string => ports.map((port) => `127.0.0.1:${port}`).join();

  test('reports an empty tree, unreadable znodes and a stopped member', async () => {
    const ports = await startServers(2, true);
    const empty = await verifyMembers(addressOf(ports), options);
    expect(empty).toMatchObject({ same: true, warnings: [expect.stringContaining('The tree is empty')] });
    const auth = [{ scheme: 'digest', auth: Buffer.from('ann:secret') }];
    const client = connectTo(ports[0]!, { credentials: auth });
    await client.create('/secret', null, [{ scheme: 'auth', id: '', perms: 31 }], 'persistent');
    await client.create('/secret/key', Buffer.from('k'), openAcl, 'persistent');
    client.close();
    const wrong = { ...options, auth: [{ scheme: 'unknown', auth: Buffer.from('x') }] };
    await expect(verifyMembers(addressOf(ports), wrong)).rejects.toThrow('refused the credentials');
    expect(await verifyMembers(addressOf(ports), options)).toMatchObject({ same: true, unread: ['/secret'] });
    const all = await verifyMembers(addressOf([...ports, ...(await freePorts(1))]), { ...options, auth });
    expect(all).toMatchObject({ same: false, unread: [], compared: empty.compared + 2, differences: [] });
    expect(all.problems).toEqual([expect.stringContaining('does not serve')]);
    expect(all.warnings).toEqual([expect.stringMatching(/^Before you start .*--against/)]);
  });

  test("finds out whether a server has a stopped member's data", async () => {
    const { port, dataDir } = await startServer();
    const other = await startServer();
    const client = connectTo(port);
    onTestFinished(() => void client.close());
    const against = (server: number, folder: string) =>
      verifyMembers(addressOf([server]), { ...options, against: [folder] });
    await client.create('/app', null, openAcl, 'persistent');
    await client.create('/app/名', null, openAcl, 'persistent');
    const copy = `${dataDir}/version-2.copy`;
    fs.cpSync(`${dataDir}/version-2`, copy, { recursive: true });
    await client.setData('/app', Buffer.from('later'), -1);
    await client.delete('/app/名', -1);
    expect(await against(port, copy)).toMatchObject({ same: true, against: [{ verdict: 'included' }] });
    const missing = await against(other.port, copy);
    expect(missing).toMatchObject({ same: false, against: [{ verdict: 'missing' }] });
    expect(missing.problems).toEqual([expect.stringMatching(/\/app from 0x\w+ is missing.*do not start/)]);
    const [report] = (await inspect([copy])).members;
    const withReport = (isPartial: boolean) => {
      // The children that a damaged snapshot has lost look like deleted ones.
      const witnesses = report!.history!.witnesses.map((one) => ({ ...one, deletes: one.deletes + 5 }));
      const members = [{ ...report, isPartial, history: { ...report!.history, witnesses } }];
      fs.writeFileSync(`${dataDir}/report.json`, JSON.stringify({ members }));
      return against(port, `${dataDir}/report.json`);
    };
    expect([(await withReport(true)).same, (await withReport(false)).same]).toEqual([true, false]);
    await client.delete('/app', -1);
    expect(await against(port, copy)).toMatchObject({ same: false, against: [{ verdict: 'unknown' }] });
    await expect(against(port, `${copy}-2`)).rejects.toThrow('does not exist');
    const empty = temporaryFolder();
    expect((await against(port, empty)).problems).toEqual([expect.stringContaining('no data and no myid')]);
    fs.writeFileSync(`${empty}/myid`, '2');
    expect(await against(port, empty)).toMatchObject({ same: true, problems: [] });
  });

  test("looks for the writes after a folder's damage, and does not pass a folder without its logs", async () => {
    const { port, dataDir } = await startServer();
    const client = connectTo(port);
    onTestFinished(() => void client.close());
    for (const name of ['/first', '/damaged', '/last'])
      await client.create(name, null, openAcl, 'persistent');
    const copy = `${dataDir}/version-2.copy`;
    fs.cpSync(`${dataDir}/version-2`, copy, { recursive: true });
    const log = fs.readFileSync(`${copy}/log.1`);
    const verdict = async () =>
      (await verifyMembers(addressOf([port]), { ...options, against: [copy] })).against[0]!;
    const damage = (bytes: Buffer) =>
      fs.writeFileSync(
        `${copy}/log.1`,
        bytes.fill('x', bytes.indexOf('/damaged'), bytes.indexOf('/damaged') + 4),
      );
    damage(Buffer.from(log));
    expect(await verdict()).toMatchObject({ verdict: 'included' });
    // A write that the server never had, with the checksum that it needs.
    const start = log.lastIndexOf('/last') - 36;
    const end = start + log.readInt32BE(start - 4);
    log.write('/lost', start + 36);
    log.writeBigInt64BE(log.readBigInt64BE(start + 12) + 1n, start + 12);
    log.writeUInt32BE(adler32(log, start, end), start - 8);
    damage(log);
    expect(await verdict()).toMatchObject({
      verdict: 'missing',
      reasons: [expect.stringMatching(/^\/lost lacks/)],
    });
    fs.rmSync(`${copy}/log.1`);
    expect(await verdict()).toMatchObject({ verdict: 'unknown' });
  });

  test('standalone servers are not one ensemble', async () => {
    const result = await verifyMembers(addressOf(await startServers(2, false)), options);
    expect(result).toMatchObject({ same: false, problems: [expect.stringContaining('not one ensemble')] });
  });
});
