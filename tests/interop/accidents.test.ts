import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { build } from '@/server/recover/build';
import { inspect } from '@/server/tools/recover/inspect';
import type { MemberReport } from '@/server/tools/recover/inspect-report';
import { accidents, inner, logsOf, runRepairs, snapshotsOf, type Volumes } from '../support/accidents';
import { runToEnd, startChild, type ChildOptions } from '../support/child';
import { connectTo } from '../support/connect';
import { fourLetter } from '../support/four-letter';
import { apacheCommand, root, startMember, zooCfg, type MemberKind } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { treeOf } from '../support/tree-of';
import { until } from '../support/wait';

/** Applies accidents to copies of the folders of Apache's server, runs the repairs of `inspect`, and starts servers. */

interface Scene extends Volumes {
  readonly home: string;
  readonly config: string;
  readonly port: number;
}

const settings = { snapCount: 60, preAllocSize: 64 };
const nobody = { uid: 65_534, gid: 65_534 };
const zkData = path.join(root, 'server/bin/zkData');
let top: string;
let whole: string[];

async function treeAt(port: number): Promise<string[]> {
  const client = connectTo(port, { sessionTimeoutMs: 30_000 });
  return treeOf(client).finally(() => client.close());
}

beforeAll(async () => {
  top = await tempDir('accidents');
  fs.chmodSync(top, 0o755);
  const base = { dataDir: path.join(top, 'base/data'), logDir: path.join(top, 'base/logs') };
  const config = { ...settings, dataLogDir: base.logDir };
  const member = await startMember('apache', { dataDir: base.dataDir, config });
  const client = connectTo(member.port, { sessionTimeoutMs: 30_000 });
  const create = () => client.create('/n', Buffer.from('value'), openAcl, 'persistentSequential');
  while (snapshotsOf(base).length < 4) await create();
  // Too few writes to trigger the next snapshot, so they are only in the newest log.
  for (let count = 0; count < 10; count += 1) await create();
  whole = await treeOf(client);
  await member.kill();
  client.close();
  await member.stop();
});
afterAll(() => removeDir(top));

async function newScene(): Promise<Scene> {
  const home = fs.mkdtempSync(path.join(top, 'scene-'));
  fs.cpSync(path.join(top, 'base'), home, { recursive: true, preserveTimestamps: true });
  const dataDir = `${home}/data`;
  const logDir = `${home}/logs`;
  const config = `${home}/zoo.cfg`;
  const [port] = await freePorts(1);
  const network = { clientPort: port!, clientPortAddress: '127.0.0.1', 'admin.enableServer': false };
  fs.writeFileSync(config, zooCfg({ tickTime: 2000, dataDir, dataLogDir: logDir, ...network, ...settings }));
  return { home, dataDir, logDir, config, port: port! };
}

/** Returns null if the server does not start. */
async function treeFrom(kind: MemberKind, { config, port }: Scene, options: ChildOptions = {}) {
  const [program, ...words] =
    kind === 'apache'
      ? apacheCommand(config, { release: 'apache 3.8.0' })
      : [path.join(root, 'server/bin/zkServer'), 'start-foreground', config];
  const child = startChild(program, words, options);
  const stateOf = async () =>
    !child.running()
      ? 'ended'
      : (await fourLetter(port, 'srvr', 2_000)).includes('Mode: ')
        ? 'serves'
        : undefined;
  try {
    return (await until('the server serves or ends', stateOf, 60_000)) === 'ended'
      ? null
      : await treeAt(port);
  } finally {
    await child.kill();
  }
}

const reportOn = async ({ config }: Scene): Promise<MemberReport> => (await inspect([config])).members[0]!;

const packed = (program: string, ...words: string[]) => ({
  apply: (scene: Volumes) => void execFileSync(program, [...words, logsOf(scene).at(-1)!]),
});
const all = {
  ...accidents,
  'a log compressed with xz': packed('xz'),
  'a log compressed with bzip2': packed('bzip2'),
};
const names = Object.keys(all) as (keyof typeof all)[];

test.each(names)(
  'inspect predicts both servers, and Apache has the whole tree after the repair, with %s',
  async (name) => {
    const scenes = [await newScene(), await newScene(), await newScene()] as const;
    for (const scene of scenes) all[name].apply(scene);
    const report = await reportOn(scenes[0]);
    runRepairs(report);
    const [repaired, theirs, own] = await Promise.all([
      treeFrom('apache', scenes[0]),
      treeFrom('apache', scenes[1]),
      treeFrom('zoodeck', scenes[2]),
    ]);
    expect(repaired).toEqual(whole);
    const starts = (server: string) => report.faultDetails.every(({ startsOn }) => startsOn.includes(server));
    expect([theirs !== null, own !== null], report.faults.join(' ')).toEqual([
      starts('Apache 3.8'),
      starts('Zoodeck'),
    ]);
    if (!report.faultDetails.some(({ losesData }) => losesData))
      expect([theirs ?? whole, own ?? whole]).toEqual([whole, whole]);
  },
);

describe.runIf(process.getuid?.() === 0)('a server with a user of its own', () => {
  async function ownedScene(): Promise<Scene> {
    const scene = await newScene();
    execFileSync('chown', ['-R', `${nobody.uid}:${nobody.gid}`, scene.home]);
    return scene;
  }

  function giveToRoot(files: readonly string[], mode: number, gid = 0): void {
    for (const file of files) {
      fs.chownSync(file, 0, gid);
      fs.chmodSync(file, mode);
    }
  }

  const denials: Readonly<Record<string, (scene: Scene) => void>> = {
    "root's private files": (scene) => giveToRoot([...snapshotsOf(scene), ...logsOf(scene)], 0o640),
    "root's private version-2": ({ dataDir }) => giveToRoot([inner(dataDir)], 0o750),
    'a newest log without permissions': (scene) => fs.chmodSync(logsOf(scene).at(-1)!, 0),
    'a dataLogDir that cannot be entered': ({ logDir }) => fs.chmodSync(logDir, 0o600),
  };

  test.each(Object.keys(denials))(
    'is repaired by root, is not taken for empty by its user, and stops our server, with %s',
    async (name) => {
      const scene = await ownedScene();
      denials[name]!(scene);
      const report = await reportOn(scene);
      expect(report).toMatchObject({
        loads: false,
        znodes: whole.length + 1,
        faultDetails: [{ kind: 'access' }],
      });
      const [output, own] = await Promise.all([
        runToEnd(zkData, ['recover', 'inspect', scene.config, '--json'], { user: nobody }),
        treeFrom('zoodeck', scene, { user: nobody }),
      ]);
      const faultDetails = [{ kind: 'access' }, { kind: 'unread' }];
      expect(JSON.parse(output)).toMatchObject({
        action: 'check',
        members: [{ isUnread: true, faultDetails }],
      });
      expect(own).toBeNull();
      runRepairs(report);
      expect((await reportOn(scene)).faults).toEqual([]);
      expect(await treeFrom('apache', scene, { user: nobody })).toEqual(whole);
    },
  );

  test("may read root's files through its group, but must be able to write its folders", async () => {
    const scene = await ownedScene();
    giveToRoot([...snapshotsOf(scene), ...logsOf(scene)], 0o660, nobody.gid);
    expect((await reportOn(scene)).faults).toEqual([]);
    giveToRoot([inner(scene.logDir)], 0o755);
    expect((await reportOn(scene)).faults.join()).toContain(`cannot write ${inner(scene.logDir)} (owner 0`);
  });

  test('owns what root creates in a repair', async () => {
    const scene = await ownedScene();
    for (const name of ['a compressed newest log', 'logs in dataDir']) {
      accidents[name]!.apply(scene);
      runRepairs(await reportOn(scene));
      expect((await reportOn(scene)).faults).toEqual([]);
    }
    expect(await treeFrom('apache', scene, { user: nobody })).toEqual(whole);
  });

  test('does not start empty with a build that root has copied', async () => {
    const scene = await ownedScene();
    const out = path.join(scene.home, 'out');
    await build({ source: scene.config, out, ids: [1], nowMs: Date.now() });
    for (const file of [...snapshotsOf(scene), ...logsOf(scene)]) fs.rmSync(file);
    execFileSync('cp', ['-R', `${out}/1/.`, scene.dataDir]);
    // Apache reads the snapshot, and fails to write it again.
    expect(await treeFrom('apache', scene, { user: nobody })).toBeNull();
    const report = await reportOn(scene);
    expect(report.faults.join()).toContain(`cannot write ${snapshotsOf(scene)[0]}`);
    expect(await treeFrom('zoodeck', scene, { user: nobody })).toEqual(whole);
    runRepairs(report);
    expect(await treeFrom('apache', scene, { user: nobody })).toEqual(whole);
  });
});
