import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { SimStage } from './sim-stage';
import { runTrial, type Ending } from './trial';

/** `npm run sim:advice -- --seeds FROM..TO`: follows the advice after each seed's accident, in every way that it allows. */

const { values } = parseArgs({ options: { seeds: { type: 'string', default: '1..50' } } });
const [, from, to] = (/^(\d+)\.\.(\d+)$/.exec(values.seeds) ?? []).map(Number);
if (from === undefined || to === undefined) throw new Error(`--seeds must be FROM..TO, not ${values.seeds}.`);

/** Repeats the seed until each choice has had each of its values. */
async function endingsOf(seed: number): Promise<Ending[]> {
  const endings: Ending[] = [];
  const waiting: number[][] = [[]];
  for (const choices of waiting) {
    const home = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-advice-'));
    let made = 0;
    const choose = (count: number): number => {
      if (made === choices.length) {
        for (let other = 1; other < count; other += 1) waiting.push([...choices, other]);
        choices.push(0);
      }
      return choices[made++]!;
    };
    try {
      endings.push(await runTrial(new SimStage(home, seed), seed, choose));
    } finally {
      fs.rmSync(home, { recursive: true });
    }
  }
  return endings;
}

const totals: Record<Ending, number> = { whole: 0, chosen: 0, offered: 0, hopeless: 0 };
let failed = 0;
for (let seed = from; seed <= to; seed += 1)
  try {
    for (const ending of await endingsOf(seed)) totals[ending] += 1;
  } catch (error) {
    failed += 1;
    console.log(`seed ${seed}: ${(error as Error).message}\n`);
  }
const counts = Object.entries(totals).map(([ending, count]) => `${count} ${ending}`);
console.log(`${to - from + 1} seeds, ${failed} failed. Recoveries: ${counts.join(', ')}.`);
process.exitCode = failed === 0 ? 0 : 1;
