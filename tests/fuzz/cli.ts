import { Command, InvalidArgumentError } from 'commander';
import { fuzzApi } from './api/run';
import { runFuzz, targets } from './fuzz-run';

/**
 * `npm run fuzz`: runs a million cases, or the requested number. Each failure is printed with the command that replays
 * its round. Exits with code 1 if any round failed.
 */

const shownEvery = 50_000;
const names = [...targets.map(({ name }) => name), 'api'];

function whole(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0) throw new InvalidArgumentError('A whole number is needed.');
  return value;
}

function targetName(text: string): string {
  if (!names.includes(text)) throw new InvalidArgumentError(`Targets are ${names.join(', ')}.`);
  return text;
}

const options = new Command('fuzz')
  .description(
    'Client frames, logs, snapshots, zoo.cfg, four-letter words and AdminServer requests, damaged at random; and generated requests to every route of the console.',
  )
  .option('--cases <number>', 'how many', whole, 1_000_000)
  .option('--seed <number>', 'of the first round', whole, 1)
  .option('--rounds <number>', 'of the target api, each with ten requests to every route', whole, 5)
  .option('--target <name>', `only one of ${names.join(', ')}`, targetName)
  .parse()
  .opts<{ cases: number; seed: number; rounds: number; target?: string }>();

async function fuzzServer(): Promise<boolean> {
  const startedMs = performance.now();
  let shown = 0;
  const { failures, done } = await runFuzz({
    ...options,
    onRound(total) {
      if (total - shown < shownEvery) return;
      shown = total;
      process.stderr.write(`${total.toLocaleString('en')} cases …\n`);
    },
  });
  for (const { target, error, replay } of failures)
    console.log(`${target}: ${error.stack ?? error.message}\n  again: ${replay}`);
  const counts = [...done].map(([name, count]) => `${name} ${count.toLocaleString('en')}`).join(', ');
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(0);
  console.log(`${counts}: ${failures.length} rounds failed, in ${seconds} s, from seed ${options.seed}.`);
  return failures.length === 0;
}

const passed = [
  options.target === 'api' || (await fuzzServer()),
  (options.target ?? 'api') !== 'api' || (await fuzzApi(options.seed, options.rounds)),
];
process.exitCode = passed.includes(false) ? 1 : 0;
