import { Command, InvalidArgumentError, Option } from 'commander';
import { installClock } from './process';
import { runSeed, storyNames } from './run-seed';

/** `npm run sim:clients`: runs the client and its recipes on virtual time, once per seed. Exits with 1 if a seed failed. */

function range(text: string): readonly [number, number] {
  const [, from, to] = /^(\d+)(?:\.\.(\d+))?$/.exec(text) ?? [];
  if (from === undefined) throw new InvalidArgumentError('Seeds are FROM..TO, as in 1..500, or one number.');
  return [Number(from), Number(to ?? from)];
}

const options = new Command('sim:clients')
  .option('--seeds <from..to>', 'which seeds; a single one is printed with its trace', range, [
    1, 400,
  ] as const)
  .addOption(new Option('--story <name>', 'one story for all seeds').choices(storyNames))
  .option('--first', 'stop after the first failure', false)
  .addHelpText('after', '  --bug <name>         a bug to put in, to see that it is found (bugs.ts)')
  .parse()
  .opts<{ seeds: readonly [number, number]; first: boolean; story?: string }>();

installClock();
const [from, to] = options.seeds;
const startedMs = performance.now();
let failed = 0;
let requests = 0;
for (let seed = from; seed <= to && !(options.first && failed > 0); seed += 1) {
  const outcome = await runSeed(seed, options.story, from === to);
  for (const line of outcome.trace) console.log(line);
  requests += outcome.requests;
  if (outcome.fault === null) continue;
  failed += 1;
  console.log(`seed ${seed} (${outcome.story}): ${outcome.fault}`);
}
const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
console.log(`${to - from + 1} seeds, ${failed} failed; ${requests} requests in ${seconds} s`);
process.exit(failed === 0 ? 0 : 1);
