import fs from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { LineOutput } from '@/lib/command/output';
import { build } from '@/server/recover/build';
import { findSource, placeOfSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import { lockFolder } from '@/server/storage/lock';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { directoryDatabase } from '@/server/tools/data/directory-tree';
import { printHistory } from '@/server/tools/data/history-print';
import { holdData } from '@/server/tools/data/hold-data';
import { verify, type VerifyFinding } from '@/server/tools/data/verify';
import { zxidMax } from '@/server/tools/data/zxid-option';
import { inspect } from '@/server/tools/recover/inspect';
import { MemberFolder, modelOf } from '../source/histories';
import { temporaryFolder } from '../storage/folders';
import { ReplayedServer } from './replayed-server';

/** Every reader of a running server's folder gets a state that existed, has all acknowledged writes, and is not damaged. */

async function historyOf(seed: number): Promise<MemberFolder> {
  const history = new MemberFolder(temporaryFolder(), seed);
  await history.write(3).snapshot();
  for (let round = 0; round < 14; round += 1)
    await history
      .write(6)
      .snapshot(round % 4, (['none', 'none', 'gz', 'snappy'] as const)[(seed + round) % 4]);
  return history.write(6);
}

function markAsRunning(folder: string): void {
  const lock = lockFolder(folder, () => {});
  onTestFinished(() => lock.release());
}

/** Lets the server go on before the calls with which a reader looks at the folder. */
function interleave(server: ReplayedServer, oneIn: number): Disposable {
  const spies = new DisposableStack();
  let isWriting = false;
  let stepsLeft = 150;
  for (const name of ['readSync', 'read', 'openSync', 'readdirSync', 'statSync', 'fstatSync'] as const) {
    const original = fs[name] as (...given: unknown[]) => never;
    const call = (...given: unknown[]) => {
      const isOwn = typeof given[0] === 'number' || String(given[0]).startsWith(server.dataDir);
      if (!isWriting && isOwn && server.random(oneIn) === 0) {
        isWriting = true;
        for (let left = 1 + server.random(6); left > 0 && stepsLeft-- > 0; left -= 1) server.step();
        isWriting = false;
      }
      return original(...given);
    };
    const spy = vi.spyOn(fs, name).mockImplementation(call);
    // `promisify(fs.read)` depends on a symbol of the function.
    for (const key of Object.getOwnPropertySymbols(original))
      Object.defineProperty(spy, key, Object.getOwnPropertyDescriptor(original, key)!);
    spies.use(spy);
  }
  return spies;
}

async function findingsIn(dataDir: string): Promise<[VerifyFinding[], bigint]> {
  const findings: VerifyFinding[] = [];
  const { zxid } = await verify(dataLocationOf(dataDir), false, (finding) => findings.push(finding));
  return [findings.filter(({ level }) => level !== 'note'), zxid];
}

const stateAt = (history: MemberFolder, zxid: bigint) =>
  history.steps.find((one) => one.zxid === zxid)!.state;

/** Each returns the last zxid that it saw, or null if it does not show that. */
const readers: Record<string, (dataDir: string, history: MemberFolder) => Promise<bigint | null>> = {
  async verify(dataDir) {
    const [findings, zxid] = await findingsIn(dataDir);
    expect(findings).toEqual([]);
    return zxid;
  },
  async compare(dataDir, history) {
    const database = await directoryDatabase(dataLocationOf(dataDir), zxidMax, expect.unreachable);
    expect(modelOf(database)).toEqual(stateAt(history, database.lastApplied));
    return database.lastApplied;
  },
  async history(dataDir) {
    const options = { path: '/', from: 0n, to: zxidMax, isJson: true };
    const out = { line() {} } as unknown as LineOutput;
    expect(await printHistory(dataLocationOf(dataDir), options, out, expect.unreachable)).toBe(true);
    return null;
  },
  async open(dataDir, history) {
    using _held = await holdData(placeOfSource(dataDir, {}));
    const { database, facts } = await loadSource(await findSource(dataDir));
    expect(facts.notes).toEqual([]);
    expect(modelOf(database)).toEqual(stateAt(history, database.lastApplied));
    return database.lastApplied;
  },
  async build(source) {
    using _held = await holdData(placeOfSource(source, {}));
    return BigInt((await build({ source, ids: [1], isDryRun: true, nowMs: Date.now() })).zxid);
  },
  async inspect(dataDir) {
    const [report] = (await inspect([dataDir])).members;
    expect(report).toMatchObject({ loads: true, faults: [], isRunning: true });
    return BigInt(report!.lastZxid);
  },
};

test.for(Object.keys(readers).flatMap((name) => [1, 2, 3].map((seed) => [name, seed] as const)))(
  '%s reads a folder that is written, rolled and purged meanwhile (seed %d)',
  async ([name, seed]) => {
    const history = await historyOf(seed);
    const server = new ReplayedServer(history, temporaryFolder(), seed);
    markAsRunning(server.folder);
    while (server.acknowledged <= history.steps[3]!.zxid) server.step();
    let readings = 0;
    for (; server.step(); readings += 1) {
      const { acknowledged } = server;
      // A server may also stall at any step.
      using _writes = interleave(server, [8, 40, 1e6][readings % 3]!);
      const seen = await readers[name]!(server.dataDir, history);
      expect(seen ?? acknowledged).toBeGreaterThanOrEqual(acknowledged);
    }
    expect(readings).toBeGreaterThan(5);
  },
);

function change(file: string, offset: number, bytes: Buffer): void {
  const content = fs.readFileSync(file);
  bytes.copy(content, offset);
  fs.writeFileSync(file, content);
}

test.for<[string, (history: MemberFolder) => void]>([
  ['a changed entry', ({ steps }) => change(steps.at(-1)!.log, steps.at(-2)!.offset + 20, Buffer.of(0xee))],
  [
    'a changed last entry',
    ({ steps }) => change(steps.at(-1)!.log, steps.at(-1)!.offset + 20, Buffer.of(0xee)),
  ],
  ['a sector of zeros', ({ steps }) => change(steps.at(-1)!.log, 512, Buffer.alloc(512))],
  ['a changed snapshot', ({ snapshots }) => change(snapshots.at(-1)!, 40, Buffer.of(0xee))],
  ['an older snapshot that is cut off', ({ snapshots }) => fs.truncateSync(snapshots[0]!, 50)],
  [
    'a snapshot that was cut off long ago',
    ({ snapshots }) => {
      fs.truncateSync(snapshots.at(-1)!, 50);
      fs.utimesSync(snapshots.at(-1)!, 0, 0);
    },
  ],
])('%s is reported while a server runs, without a command that loses writes', async ([, damage]) => {
  const history = new MemberFolder(temporaryFolder());
  await history.write(5).snapshot();
  await history.write(5).snapshot();
  damage(history.write(30));
  markAsRunning(history.folder);
  const [findings] = await findingsIn(history.dataDir);
  expect(findings).toMatchObject([{ level: 'error', message: expect.stringContaining('is damaged') }]);
  expect(findings[0]!.message).not.toContain('truncate -s');
});

test('without a server, half an entry and half a snapshot are reported', async () => {
  const history = new MemberFolder(temporaryFolder());
  await history.write(5).snapshot();
  fs.truncateSync(await history.write(5).snapshot(), 50);
  const { log, offset } = history.write(3).steps.at(-1)!;
  fs.truncateSync(log, offset + 30);
  const [findings] = await findingsIn(history.dataDir);
  expect(findings).toMatchObject([
    { level: 'error', message: expect.stringContaining('is damaged') },
    { level: 'warning', message: expect.stringContaining(`cut off at offset ${offset}`) },
  ]);
});

test('half an entry is reported beside a server once it has stalled, and the advice saves the memory', async () => {
  const history = new MemberFolder(temporaryFolder());
  await history.write(5).snapshot();
  const { log, offset } = history.write(3).steps.at(-1)!;
  change(log, offset + 30, Buffer.alloc(fs.statSync(log).size - offset - 30));
  markAsRunning(history.folder);
  expect((await findingsIn(history.dataDir))[0]).toEqual([]);
  fs.utimesSync(log, 0, 0);
  const [findings] = await findingsIn(history.dataDir);
  expect(findings).toEqual([{ level: 'warning', message: expect.stringContaining(`at offset ${offset}`) }]);
  expect(findings[0]!.message).toContain('Keep the server running');
  expect((await inspect([history.dataDir])).steps[0]!.kind).toBe('backup');
});

test('verify notes that it found no logs, which is not a warning', async () => {
  const history = new MemberFolder(temporaryFolder());
  await history.write(5).snapshot();
  const findings: VerifyFinding[] = [];
  const check = () => verify(dataLocationOf(history.dataDir), false, (one) => findings.push(one));
  await check();
  expect(findings).toEqual([]);
  for (const log of new Set(history.steps.map((step) => step.log))) fs.rmSync(log);
  await check();
  expect(findings).toEqual([
    { level: 'note', message: expect.stringMatching(/^No transaction log was checked.* --log-dir/) },
  ]);
});

test('a folder with only an empty log does not pass', async () => {
  const { dataDir, folder } = new MemberFolder(temporaryFolder());
  fs.writeFileSync(`${folder}/log.1`, '');
  const [findings] = await findingsIn(dataDir);
  expect(findings).toContainEqual({
    level: 'error',
    message: expect.stringContaining('nothing was checked'),
  });
});
