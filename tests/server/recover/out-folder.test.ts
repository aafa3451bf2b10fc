import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../storage/folders';
import { buildFrom, expectState, History } from './model';

const ids = [1, 5];
const history = (): History => new History(temporaryFolder()).write(12);
const contentsOf = (folder: string): string[] =>
  fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();

let onStep: ((name: string, args: unknown[]) => void) | null = null;

/** Node's own modules may keep a reference to a spy, so it is also disabled. */
function restoreCalls(): void {
  onStep = null;
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}
afterEach(restoreCalls);

/** Calls `step` before each call that changes or syncs files, until `restoreCalls`. */
function beforeEachStep(step: (name: string, args: unknown[]) => void): void {
  const calls = [
    [
      fs,
      ['mkdirSync', 'writeFileSync', 'renameSync', 'rmSync', 'rmdirSync', 'chmodSync', 'fsyncSync', 'write'],
    ],
    [fs.promises, ['copyFile', 'rename']],
  ] as unknown as [Record<string, (...args: unknown[]) => unknown>, string[]][];
  let isInStep = false;
  onStep = step;
  for (const [owner, names] of calls)
    for (const name of names) {
      const original = owner[name]!;
      vi.spyOn(owner, name).mockImplementation((...args) => {
        if (isInStep) return original(...args);
        isInStep = true;
        try {
          onStep?.(name, args);
          return original(...args);
        } finally {
          isInStep = false;
        }
      });
    }
  syncBuiltinESMExports();
}

/** Returns copies of the parent of `out`, as a kill before each step would leave it. */
async function killedBuilds(source: string, out: string): Promise<string[]> {
  const images = new Map<string, string>();
  const all = temporaryFolder();
  beforeEachStep(() => {
    const key = contentsOf(path.dirname(out)).join();
    if (images.has(key)) return;
    images.set(key, path.join(all, String(images.size), 'out'));
    fs.cpSync(path.dirname(out), path.dirname(images.get(key)!), { recursive: true });
  });
  await buildFrom(source, { out, ids }).finally(restoreCalls);
  return [...images.values()];
}

test.each(['new', 'existing'])(
  'a killed build leaves nothing that looks complete (%s folder)',
  async (kind) => {
    const source = history();
    const first = path.join(temporaryFolder(), 'out');
    if (kind === 'existing') fs.mkdirSync(path.join(first, 'lost+found'), { recursive: true });
    const images = await killedBuilds(source.dataDir, first);
    expect(images.length).toBeGreaterThan(10);
    for (const out of images) {
      const names = fs.existsSync(out) ? fs.readdirSync(out) : [];
      const members = names.filter((name) => /^\d+$/.test(name));
      for (const name of members) await expectState(path.join(out, name), source, -1);
      const isMarked = names.some((name) => name.startsWith('unfinished'));
      if (members.length === ids.length && !isMarked) continue;
      expect(kind === 'new' ? names : isMarked ? [] : members).toEqual([]);
      const { folders } = await buildFrom(source.dataDir, { out, ids });
      await expectState(folders[1]!, source, -1);
      expect(contentsOf(path.dirname(out))).toEqual(contentsOf(path.dirname(first)));
    }
  },
);

test.each(['', 'new/out'])('a full disk at any step leaves nothing in "%s"', async (name) => {
  const { dataDir } = history();
  for (let failing = 0; ; failing += 1) {
    const parent = temporaryFolder();
    let steps = 0;
    beforeEachStep((syscall) => {
      if (steps++ === failing) throw Object.assign(new Error('full'), { code: 'ENOSPC', syscall });
    });
    const out = path.join(parent, name);
    const error = await buildFrom(dataDir, { out, ids }).catch((failure: unknown) => failure);
    restoreCalls();
    if (steps <= failing) return expect(failing).toBeGreaterThan(20);
    expect([error, contentsOf(parent)]).toMatchObject([{ code: 'diskFull' }, []]);
  }
});

test('a snapshot that is corrupted on disk fails the verification', async () => {
  const out = temporaryFolder();
  const { dataDir } = history();
  beforeEachStep((name, [file]) => name === 'chmodSync' && fs.truncateSync(file as string, 200));
  await expect(buildFrom(dataDir, { out, ids })).rejects.toMatchObject({ code: 'verification' });
  expect(contentsOf(out)).toEqual([]);
});

test('members get private, independent copies', async () => {
  const { folders } = await buildFrom(history().dataDir, { ids });
  const files = folders.flatMap((folder) =>
    contentsOf(folder).map((name) => fs.statSync(path.join(folder, name))),
  );
  expect(new Set(files.map(({ ino }) => ino)).size).toBe(10);
  const guards = folders.flatMap((folder) => [folder, path.join(folder, 'version-2')]);
  expect(guards.filter((folder) => (fs.statSync(folder).mode & 0o007) !== 0)).toEqual([]);
  expect(files.filter(({ mode }) => (mode & 0o022) !== 0)).toEqual([]);
});

test('rejects an --out that is in use or overlaps the source', async () => {
  const { dataDir, folder } = history();
  const before = contentsOf(dataDir);
  const other = temporaryFolder();
  fs.symlinkSync(folder, path.join(other, 'link'));
  for (const out of [path.join(dataDir, 'new', 'out'), path.join(other, 'link', 'out')])
    await expect(buildFrom(dataDir, { out })).rejects.toThrow(/overlaps the source/);
  await expect(buildFrom(dataDir, { out: other })).rejects.toThrow(/is not empty: it contains "link"/);
  const out = path.dirname((await buildFrom(dataDir)).folders[0]!);
  await expect(buildFrom(dataDir, { out })).rejects.toThrow(/is not empty: it contains "1"/);
  await expect(buildFrom(dataDir, { out: path.join(out, '1', 'myid') })).rejects.toThrow(/is not a folder/);
  // A server has used a member folder from a killed build.
  fs.mkdirSync(path.join(out, `unfinished-build-${process.pid}`));
  fs.writeFileSync(path.join(out, '1', 'version-2', 'log.1'), '');
  await expect(buildFrom(dataDir, { out })).rejects.toThrow(/is not empty/);
  fs.mkdirSync(path.join(out, `unfinished-build-${process.ppid}`));
  await expect(buildFrom(dataDir, { out })).rejects.toThrow(/is being written by process/);
  expect(contentsOf(dataDir)).toEqual(before);
});
