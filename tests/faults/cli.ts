import { Command, InvalidArgumentError } from 'commander';
import { memberKinds, type MemberKind } from '../support/member';
import { faultNames, type FaultName } from './nemesis';
import { compareRecorderFaults, recorderFaultNames, type RecorderFaultName } from './recorder-faults';
import { runRecoveries } from './recovery/matrix';
import { FaultRun, type RoundResult } from './fault-run';

/**
 * `npm run faults`: runs an ensemble of real processes under load and faults for the given time. Prints one line per
 * round (about a minute each), and the totals at the end. Needs root for network namespaces and a small disk. Exits
 * with code 1 if a guarantee was violated; the last line then says where the history and the members' logs are.
 */

interface Options {
  readonly minutes: number;
  readonly seed: number;
  readonly members: readonly MemberKind[];
  readonly faults: readonly FaultName[];
  readonly recorder?: true | readonly RecorderFaultName[];
  readonly recovery?: true | string;
}

/** The load time per round. Recovery and checking take a few more seconds. */
const loadMs = 45_000;
/** The number of violations to print. The run's folder has all of them. */
const linesMax = 20;

function positive(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError('A number above 0 is needed.');
  return value;
}

function listOf<Name extends string>(names: readonly Name[], what: string): (text: string) => Name[] {
  return (text) =>
    text.split(',').map((word) => {
      const found = names.find((name) => name === word.trim());
      if (found === undefined) throw new InvalidArgumentError(`${what} are ${names.join(', ')}.`);
      return found;
    });
}

function members(text: string): MemberKind[] {
  const kinds = listOf(memberKinds, 'Servers')(text);
  if (kinds.length < 3)
    throw new InvalidArgumentError('An ensemble that loses a member needs three or more.');
  return kinds;
}

class Totals {
  private readonly startedMs = performance.now();
  private rounds = 0;
  private acknowledged = 0;
  private refused = 0;
  private unknown = 0;
  private elections = 0;
  private readonly faults = new Map<string, number>();

  add(result: RoundResult): void {
    this.rounds += 1;
    this.acknowledged += result.acknowledged;
    this.refused += result.refused;
    this.unknown += result.unknown;
    this.elections += result.elections;
    for (const { name } of result.faults) this.faults.set(name, (this.faults.get(name) ?? 0) + 1);
  }

  line(): string {
    const minutes = ((performance.now() - this.startedMs) / 60_000).toFixed(1);
    const faults = [...this.faults].map(([name, count]) => `${name} ${count}`).join(', ');
    return (
      `${this.rounds} rounds checked in ${minutes} minutes: ${this.acknowledged} operations acknowledged, ` +
      `${this.refused} refused, ${this.unknown} unknown; ${this.elections} elections; faults: ${faults}`
    );
  }
}

async function main(): Promise<void> {
  const options = new Command('faults')
    .description(
      'Runs an ensemble of real processes under load and faults, and checks the replies that its clients got.',
    )
    .option('--minutes <number>', 'how long', positive, 10)
    .option('--seed <number>', 'chooses the faults and what clients do', positive, Date.now() % 1_000_000)
    .option('--members <kinds>', 'apache or zoodeck, one a member', members, [
      'zoodeck',
      'zoodeck',
      'zoodeck',
    ])
    .option('--faults <names>', 'which may happen', listOf(faultNames, 'Faults'), [...faultNames])
    .option(
      '--recorder [faults]',
      'instead, compare an Apache ensemble without a recorder and with one that has a fault',
      listOf(recorderFaultNames, 'Faults of the recorder'),
    )
    .option(
      '--recovery [pattern]',
      'instead, follow docs/operate/recovery.md for each failure, such as "3.9, full"',
    )
    .addHelpText(
      'after',
      `
With --recorder, three Apache members have 160 MB of heap and a tree of 18 MB. A client
attempts 75 writes of 20 KB a second for a minute. The slow link carries 300 KB a second,
and the small disk has 10 MB.`,
    )
    .parse()
    .opts<Options>();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));
  if (options.recorder !== undefined) {
    const names = options.recorder === true ? recorderFaultNames : options.recorder;
    process.exit((await compareRecorderFaults(names)) ? 0 : 1);
  }
  if (options.recovery !== undefined)
    process.exit(
      (await runRecoveries(new RegExp(options.recovery === true ? '' : options.recovery))) ? 0 : 1,
    );
  console.log(`seed ${options.seed}, members ${options.members.join(', ')}`);
  const run = await FaultRun.start({ seed: options.seed, kinds: options.members, faults: options.faults });
  const totals = new Totals();
  const broken = await rounds(run, performance.now() + options.minutes * 60_000, totals);
  await run.stop(broken.length > 0);
  console.log(totals.line());
  for (const line of broken.slice(0, linesMax)) console.log(`  ${line}`);
  console.log(
    broken.length === 0
      ? 'every promise was kept'
      : `${broken.length} promises broken with seed ${options.seed}; history and logs are in ${run.home}`,
  );
  process.exit(broken.length === 0 ? 0 : 1);
}

/** Runs rounds until the time is up or a guarantee is violated. Returns the violations. */
async function rounds(run: FaultRun, endMs: number, totals: Totals): Promise<readonly string[]> {
  for (let round = 1; performance.now() < endMs; round += 1) {
    const result = await run.runRound(loadMs);
    const { acknowledged, unknown, elections, silentMs, faults, broken } = result;
    totals.add(result);
    console.log(
      `${new Date().toISOString()} round ${round}: ${acknowledged} acknowledged, ${unknown} unknown, ` +
        `${elections} elections, ${(silentMs / 1000).toFixed(1)} s without a write at most; ${faults.map(({ name }) => name).join(', ')}`,
    );
    if (broken.length === 0) continue;
    for (const { name, what } of faults) console.log(`  ${name}: ${what}`);
    return broken;
  }
  return [];
}

await main();
