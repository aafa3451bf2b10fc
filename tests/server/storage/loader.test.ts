import fs from 'node:fs';
import { expect, test } from 'vitest';
import { findSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import { noLimit } from '@/server/source/replay';
import { systemDisk } from '@/server/storage/disk';
import { logFileName } from '@/server/storage/files';
import { logHeader } from '@/server/storage/log-format';
import { recover } from '@/server/storage/recovery';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { directoryDatabase } from '@/server/tools/data/directory-tree';
import { emptyDatabase } from '@/server/tools/data/empty-database';
import { printHistory } from '@/server/tools/data/history-print';
import { LineOutput } from '@/lib/command/output';
import { verify } from '@/server/tools/data/verify';
import { Random } from '../../sim/random';
import { MemberFolder, modelOf } from '../source/histories';
import { temporaryFolder } from './folders';

/** The server and the tools must load the same tree from a folder, and notice the same losses. */

const seeds = Array.from({ length: 16 }, (_, index) => index + 1);

/** Three epochs, each with two logs after a fuzzy snapshot. */
async function generatedFolder(seed: number, random: Random): Promise<MemberFolder> {
  const member = new MemberFolder(temporaryFolder(), seed);
  await member.snapshot();
  for (const compression of ['none', 'gz', 'none'] as const) {
    await member.newEpoch().write(random.int(5, 15)).snapshot(random.int(0, 5), compression);
    member.write(random.int(3, 12)).rollLog().write(random.int(3, 12));
  }
  return member;
}

async function startServer(dataDir: string) {
  const database = emptyDatabase();
  const warnings: string[] = [];
  const { zxid } = await recover(database, {
    ...dataLocationOf(dataDir),
    disk: systemDisk,
    trustEmpty: false,
    autocreate: true,
    isMember: false,
    warn: (sentence) => warnings.push(sentence),
  });
  return { database, zxid, warnings };
}

async function verified(dataDir: string) {
  const errors: string[] = [];
  const result = await verify(dataLocationOf(dataDir), false, ({ level, message }) => {
    if (level === 'error') errors.push(message);
  });
  return { ...result, errors };
}

/** Returns the values that the printed changes lead to. */
async function valuesInHistory(dataDir: string) {
  const values = new Map<string, string>();
  const out = new LineOutput(1);
  out.line = (text) => {
    const { path, after } = JSON.parse(text) as { path: string; after: { data: string } | null };
    if (after === null) values.delete(path);
    else values.set(path, atob(after.data));
  };
  const options = { isJson: true, path: '/', from: 0n, to: noLimit };
  return { values, isComplete: await printHistory(dataLocationOf(dataDir), options, out, () => {}) };
}

const compared = (dataDir: string) => directoryDatabase(dataLocationOf(dataDir), noLimit, () => {});

test.each(seeds)('the server and the tools load the same tree from folder %i', async (seed) => {
  const random = new Random(seed);
  const { dataDir, steps, snapshots } = await generatedFolder(seed, random);
  const damagedSnapshots = seed % 3;
  const isTorn = seed % 2 === 0;
  for (const file of snapshots.toReversed().slice(0, damagedSnapshots))
    fs.truncateSync(file, random.int(0, fs.statSync(file).size >> 1));
  if (isTorn) fs.truncateSync(steps.at(-1)!.log, steps.at(-1)!.offset + random.int(12, 40));
  const { state, zxid } = steps.at(isTorn ? -2 : -1)!;

  const source = await loadSource(await findSource(dataDir, {}));
  const tools = [source.database, await compared(dataDir)];
  const check = await verified(dataDir);
  const history = await valuesInHistory(dataDir);
  // The server comes last, because it cuts off the torn end.
  const server = await startServer(dataDir);

  expect(server.zxid).toBe(zxid);
  expect(server.warnings).toHaveLength(damagedSnapshots + Number(isTorn));
  const digest = server.database.tree.digest.value;
  for (const database of [server.database, ...tools]) {
    expect(modelOf(database)).toEqual(state);
    expect([database.lastApplied, database.tree.digest.value]).toEqual([zxid, digest]);
  }
  expect(check).toMatchObject({ zxid, digest, errors: { length: damagedSnapshots } });
  const values = new Map([...state].map(([path, { value }]) => [path, value]));
  expect(history).toEqual({ values, isComplete: true });
});

test.each(seeds.slice(0, 4))('the server and the tools notice a missing log in folder %i', async (seed) => {
  const member = await generatedFolder(seed, new Random(seed));
  const { dataDir, steps } = member;
  const before = steps.at(-1)!;
  const session = member.rollLog().openSession();
  member.create('/lost', 'value', session);
  fs.rmSync(steps.at(-1)!.log);
  member.rollLog().write(5);

  const { database, facts } = await loadSource(await findSource(dataDir, {}));
  expect(modelOf(database)).toEqual(before.state);
  expect(facts.notes).toMatchObject([{ kind: 'gap' }]);
  expect((await verified(dataDir)).errors).toEqual([expect.stringContaining('Transactions are missing')]);
  expect((await valuesInHistory(dataDir)).isComplete).toBe(false);
  await expect(compared(dataDir)).rejects.toThrow('Transactions are missing');
  await expect(startServer(dataDir)).rejects.toThrow('Transactions are missing');
});

test('verify reports a log that repeats part of another as an overlap, not as a gap', async () => {
  const member = new MemberFolder(temporaryFolder());
  await member.snapshot();
  const { dataDir, folder, steps } = member.write(10).rollLog().write(5);
  const { log, zxid, offset } = steps[2]!;
  const entries = fs.readFileSync(log).subarray(offset, steps[4]!.offset);
  fs.writeFileSync(`${folder}/${logFileName(zxid)}`, Buffer.concat([logHeader(), entries]));
  const findings: string[] = [];
  await verify(dataLocationOf(dataDir), true, ({ message }) => findings.push(message));
  expect(findings.filter((one) => /overlaps|missing/.test(one))).toEqual([
    expect.stringContaining('overlaps'),
  ]);
});
