import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { HistoryReader } from '@/lib/data/history/reader';
import { spanFileName } from '@/lib/data/history/spans';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import type { BuildRequest } from '@/server/recover/build';
import { buildHistory } from '@/server/snapshot/history';
import { findSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import { noLimit } from '@/server/source/replay';
import type { ServerFiles } from '@/server/source/source';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { printHistory } from '@/server/tools/data/history-print';
import { planLines } from '@/server/tools/recover/build-text';
import { Random } from '../../sim/random';
import { Lines } from '../../support/lines';
import { formerLeader, lostWrite, type Term } from '../source/former-leader';
import { MemberFolder, modelOf } from '../source/histories';
import { temporaryFolder } from '../storage/folders';
import { buildFrom } from './model';

/** `build`, `history` and `open` on the folders of former leaders. */

const plan = (source: string, request: Partial<BuildRequest>) =>
  buildFrom(source, { isDryRun: true, ...request });
const lostZxid = 0x1_0000_0004n;

async function history(dataDir: string, isJson: boolean, znode = '/') {
  const out = new Lines(1);
  const complaints = [] as string[];
  const options = { path: znode, isJson, from: 0n, to: noLimit };
  await printHistory(dataLocationOf(dataDir), options, out, (line) => complaints.push(line));
  return { lines: out.all, complaints };
}

/** Returns the zxids that the Changes page lists as done. */
async function doneInConsole(files: ServerFiles): Promise<bigint[]> {
  const folder = temporaryFolder();
  await buildHistory(files, folder, noLimit, () => {});
  const reader = new HistoryReader(folder);
  const marked = reader.periods('uncertain');
  const zxids = [...reader.find({})].flat().map(({ zxid }) => zxid);
  reader.close();
  return zxids.filter(
    (zxid) => !marked.some(({ key, detail }) => BigInt(key) <= zxid && zxid <= BigInt(detail!)),
  );
}

/** No transaction that the ensemble dropped counts as certain. `END_SEEDS=200` runs more seeds. */
const seeds = Array.from({ length: Number(process.env['END_SEEDS'] ?? 4) }, (_, index) => index + 1);

test.each(seeds)(
  'nothing uncommitted is shown as certain in folder %i, which has two such ends',
  async (seed) => {
    const random = new Random(seed);
    const writes = (count: number) => (member: MemberFolder) => member.write(count);
    const term = (): Term => ({
      kept: writes(random.int(4, 12)),
      lost: writes(random.int(1, 4)),
      missed: writes(random.pick([0, 2, 15])),
    });
    const hasDigests = seed % 2 === 0;
    const { dataDir, steps, lost, received } = await formerLeader([term(), term()], writes(3), {
      seed,
      hasDigests,
    });
    const isDamaged = seed % 3 === 0;
    if (isDamaged) fs.truncateSync(received[0]!, 40);
    const files = (await findSource(dataDir)) as ServerFiles;

    const rows = (await history(dataDir, true)).lines.map((line) => JSON.parse(line));
    const printed = rows.filter(({ isUncertain }) => isUncertain !== true).map(({ zxid }) => BigInt(zxid));
    const done = [...printed, ...(await doneInConsole(files))];
    expect(lost.filter(({ zxid }) => done.includes(zxid))).toEqual([]);
    // The states of the second epoch need the first received snapshot.
    for (const { zxid } of lost.filter((step) => !isDamaged || epochOf(step.zxid) === 1)) {
      const { database, facts } = await loadSource(files, { at: { zxid } });
      const kinds = facts.notes.map(({ kind }) => kind);
      if (!kinds.includes('uncertain'))
        expect(modelOf(database)).toEqual(steps.findLast((step) => step.zxid <= zxid)!.state);
      // Nothing that was committed is left out.
      expect(database.lastApplied).toBeGreaterThanOrEqual(steps.findLast((step) => step.zxid <= zxid)!.zxid);
    }
    expect(modelOf((await loadSource(files)).database)).toEqual(steps.at(-1)!.state);
  },
);

test('a write that a later snapshot lacks is left out, unless it is asked for', async () => {
  const { dataDir, lost } = await lostWrite(false);
  const dropped = /Transaction 0x100000004 did not take effect: snapshot.200000002 shows/;
  expect(await plan(dataDir, { at: { zxid: lostZxid } })).toMatchObject({
    zxid: '0x100000003',
    isUncertain: false,
    warnings: [{ kind: 'dropped', message: expect.stringMatching(dropped) }],
  });
  expect(await plan(dataDir, { at: { timeMs: lost[0]!.timeMs } })).toMatchObject({
    zxid: '0x100000003',
    warnings: [{ kind: 'leaderChange', isUncertain: true }, { kind: 'dropped' }],
  });
  expect(await plan(dataDir, { at: { zxid: lostZxid }, includesDropped: true })).toMatchObject({
    zxid: '0x100000004',
    isUncertain: true,
  });
  await expect(plan(dataDir, { at: { zxid: 0x2_0000_0001n } })).rejects.toMatchObject({
    lastReachableZxid: lostZxid - 1n,
    isUncertain: false,
    message: expect.stringMatching(
      /another member, whose logs have no gap.*did not take effect.*--at 0x100000003/,
    ),
  });
  const { lines, complaints } = await history(dataDir, false, '/config');
  expect(lines.join()).not.toContain('lost');
  expect(complaints[0]).toMatch(dropped);
});

test('a write whose fate is unknown is recommended, built and listed only with that doubt', async () => {
  const { dataDir } = await lostWrite(true);
  await expect(plan(dataDir, { at: { zxid: 0x2_0000_0001n } })).rejects.toMatchObject({
    lastReachableZxid: lostZxid,
    isUncertain: true,
    message: expect.stringMatching(
      /another member.*may never have been committed.*certain zxid is 0x100000002/,
    ),
  });
  const built = await plan(dataDir, { at: { zxid: lostZxid } });
  expect(planLines(built).at(-1)).toMatch(/^Uncertain: Transactions 0x100000003 to 0x100000004 may never/);
  expect(await plan(dataDir, { at: { zxid: lostZxid - 2n } })).toMatchObject({ warnings: [] });
  const { lines } = await history(dataDir, false, '/config');
  const mark = ' (uncertain: may not have been committed)';
  expect(lines.map((line) => line.split('/config: ')[1])).toEqual([
    'first',
    `first -> kept${mark}`,
    `kept -> lost${mark}`,
    'not known -> later',
    `later -> last${mark}`,
  ]);
});

test('the very end of the logs gets a note, and a doubt only if the member saw a later leader', async () => {
  const member = new MemberFolder(temporaryFolder());
  await member.snapshot();
  member.create('/a', '', member.openSession());
  const { dataDir, folder, steps } = member;
  const zxid = formatZxid(steps[1]!.zxid);
  const ordinary = await plan(dataDir, {});
  expect(ordinary).toMatchObject({ isUncertain: false, warnings: [], unconfirmed: { from: zxid, to: zxid } });
  expect(planLines(ordinary).at(-1)).toMatch(/^Note: Transaction 0x100000002 may not have been committed/);
  fs.writeFileSync(path.join(folder, 'currentEpoch'), '1');
  fs.writeFileSync(path.join(folder, 'acceptedEpoch'), '2');
  expect(await plan(dataDir, {})).toMatchObject({ isUncertain: true, unconfirmed: null });
  fs.writeFileSync(path.join(folder, spanFileName), '');
  const recorded = await loadSource(await findSource(dataDir));
  expect([recorded.facts.notes, recorded.unconfirmed]).toEqual([[], undefined]);
});
