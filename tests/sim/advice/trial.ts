import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { Random } from '../random';
import { stageAccident } from './accident';
import { Operator, type Choose } from './operator';
import type { Place, Stage } from './stage';
import { foundIn, writesIn, type Write } from './writes';

/** Stages an accident, follows the advice, and checks which acknowledged writes are left. */

/**
 * `whole`: the ensemble serves every write that was on a disk. `chosen`: the operator built from one of several
 * offered folders. `offered`: the ensemble lacks writes, and the advice had offered to build from a folder with them.
 */
export type Ending = 'whole' | 'chosen' | 'offered' | 'hopeless';

/** The member's own folders, their copies, and those that were moved aside. */
async function writesBelow({ dataDir, logDir }: Place, writes: readonly Write[]): Promise<Write[]> {
  const found: Write[] = [];
  for (const name of fs.readdirSync(dataDir).filter((one) => one.startsWith('version-2')))
    found.push(...(await writesIn(path.join(dataDir, name), path.join(logDir, name), writes)));
  return found;
}

const without = (writes: readonly Write[], ...others: (readonly Write[])[]): Write[] =>
  writes.filter((write) => !others.some((list) => list.includes(write)));

export async function runTrial(stage: Stage, seed: number, choose: Choose): Promise<Ending> {
  const random = new Random(seed);
  const { acknowledged, hidden, events } = await stageAccident(stage, random);
  const all = stage.places.map(({ id }) => id);
  const viaConfig = all.length > 3 || random.chance(0.5);
  const given = random.chance(0.6) ? all : random.shuffled(all).slice(0, random.int(1, all.length - 1));
  const operator = new Operator(stage, choose, viaConfig);
  try {
    const wasRunning = all.filter((id) => stage.isRunning(id));
    const before = new Map<number, Write[]>();
    for (const { id, dataDir, logDir } of stage.places)
      before.set(
        id,
        stage.isRunning(id)
          ? await stage.read(id, (read) => foundIn(read, acknowledged))
          : (hidden.get(id) ?? (await writesIn(dataDir, logDir, acknowledged))),
      );
    const { chosen, offered, unseen, isHopeless } = await operator.follow(given);
    const on = (ids: readonly number[]): Write[] => [...new Set(ids.flatMap((id) => before.get(id)!))];
    const required = on(all.filter((id) => !unseen.includes(id) || wasRunning.includes(id)));
    if (isHopeless) {
      assert.deepEqual(required, [], 'the advice finds no data');
      return 'hopeless';
    }
    let lost: Write[] = [];
    for (const id of all.filter((one) => stage.isRunning(one)))
      lost = [...lost, ...without(required, lost, await stage.read(id, (read) => foundIn(read, required)))];
    if (lost.length === 0) return 'whole';
    const kept = await Promise.all(stage.places.map((place) => writesBelow(place, lost)));
    assert.deepEqual(without(lost, ...kept), [], 'these writes are on no disk any more');
    if (chosen !== null) return 'chosen';
    assert.deepEqual(without(lost, on(offered)), [], 'these writes are lost without a warning');
    return 'offered';
  } catch (error) {
    const story = [...events, '', ...operator.transcript].join('\n');
    throw new Error(`${(error as Error).message}\n\n${story}`, { cause: error });
  }
}
