import { cpus, release, totalmem } from 'node:os';
import { Command, InvalidArgumentError, Option } from 'commander';
import { memberKinds, type MemberKind } from '../support/member';
import { benchBackups } from './backups';
import { benchCapacity } from './capacity/capacity';
import { benchClients } from './clients';
import { benchConsole, consoleFigures, type ConsoleFigure } from './console';
import { chartRows, type ChartRow } from './console-charts';
import { benchEnsembles } from './ensemble';
import { benchFailover } from './failover';
import { benchLargeJobs } from './jobs';
import { benchMemory } from './memory';
import { methodsHelp } from './methods';
import { benchProduction } from './production';
import { benchRecorder, recorderFigures, type RecorderFigure } from './recorder';
import { benchRecover } from './recover';
import { benchResync } from './resync';
import { benchSearch } from './search';
import { benchServers, serverLoads, type ServerLoad } from './server';
import { benchSnapshot } from './snapshot';
import { benchSessions, benchWatches } from './standing';
import { benchStart } from './start';
import { benchStorms, stormNames, stormsHelp, type StormName } from './storms/storms';
import { Results } from './table';
import { benchTools } from './tools';
import { benchPace } from './tree-harm';
import { benchTrees } from './trees';

/**
 * Runs the same load against our server and Apache's (3.8.0, or `APACHE_RELEASE`), and measures the console. Progress
 * goes to standard error, the Markdown table to standard output.
 */
const parts = [
  'capacity',
  'server',
  'clients',
  'memory',
  'start',
  'sessions',
  'watches',
  'snapshot',
  'ensemble',
  'failover',
  'resync',
  'tools',
  'backups',
  'console',
  'jobs',
  'recorder',
  'trees',
  'search',
  'pace',
  'recover',
  'storms',
  'production',
] as const;
type Part = (typeof parts)[number];

function positive(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1)
    throw new InvalidArgumentError('A whole number above 0 is needed.');
  return value;
}

function part(text: string, before: Part[] | undefined): Part[] {
  const found = parts.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Parts are ${parts.join(', ')}.`);
  return [...(before ?? []), found];
}

function figure(text: string, before: ConsoleFigure[] | undefined): ConsoleFigure[] {
  const found = consoleFigures.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Figures are ${consoleFigures.join(', ')}.`);
  return [...(before ?? []), found];
}

function installation(text: string, before: ChartRow[] | undefined): ChartRow[] {
  const found = chartRows.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Installations are ${chartRows.join(', ')}.`);
  return [...(before ?? []), found];
}

function recorded(text: string, before: RecorderFigure[] | undefined): RecorderFigure[] {
  const found = recorderFigures.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Figures are ${recorderFigures.join(', ')}.`);
  return [...(before ?? []), found];
}

function load(text: string, before: ServerLoad[] | undefined): ServerLoad[] {
  const found = serverLoads.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Loads are ${serverLoads.join(', ')}.`);
  return [...(before ?? []), found];
}

function storm(text: string, before: StormName[] | undefined): StormName[] {
  const found = stormNames.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Storms are ${stormNames.join(', ')}.`);
  return [...(before ?? []), found];
}

function factor(text: string): number {
  const value = Number(text);
  if (!Number.isFinite(value) || value <= 0) throw new InvalidArgumentError('A number above 0 is needed.');
  return value;
}

function kind(text: string): MemberKind[] {
  const found = memberKinds.find((name) => name === text);
  if (found === undefined) throw new InvalidArgumentError(`Servers are ${memberKinds.join(', ')}.`);
  return [found];
}

const command = new Command('bench')
  .description(
    'Measures both servers on the same load, alone and in ensembles, their memory and start-up, what idle clients and snapshots cost, and the console.',
  )
  .argument('[part...]', `which of ${parts.join(', ')} (default: all)`, part)
  .option('--rounds <number>', 'rounds, of which the median counts', positive, 3)
  .option('--seconds <number>', 'how long each workload is measured', positive, 5)
  .option('--only <server>', 'one of the servers: apache or zoodeck', kind)
  .option(
    '--nodes <number>',
    'znodes of the parts memory, start, snapshot, resync, backups, console, jobs, trees, search and recover',
    positive,
    1_000_000,
  )
  .option(
    '--load <name>',
    `of the parts capacity, server and clients, again for more: ${serverLoads.join(', ')} (default: all)`,
    load,
  )
  .addOption(
    new Option('--members <number>', 'of the parts capacity and clients (default: both)').choices(['1', '3']),
  )
  .option(
    '--figure <name>',
    `of the console, again for more: ${consoleFigures.join(', ')} (default: all)`,
    figure,
  )
  .option(
    '--installation <name>',
    `of the figure charts, again for more: ${chartRows.join(', ')} (default: all)`,
    installation,
  )
  .option(
    '--baseline <folder>',
    'a built checkout of an earlier release, which the part production and the figures fleet, feel and start also measure',
  )
  .option(
    '--aged <folder>',
    'a folder from `npm run aged`, which the figure aged copies instead of writing one',
  )
  .option(
    '--recorded <name>',
    `figure of the recorder, again for more: ${recorderFigures.join(', ')} (default: all)`,
    recorded,
  )
  .option('--changes <number>', 'changes a second that the recorder meets', positive, 50_000)
  .option(
    '--history <number>',
    'changes that its history has when one path is looked up',
    positive,
    10_000_000,
  )
  .option('--feed-seconds <number>', 'how long the console keeps a tab on a busy feed', positive, 40)
  .option('--watched <number>', 'changes in each measurement of the figures watches and turns', positive, 60)
  .option('--pairs <number>', 'pairs of windows with and without the console, of its harm', positive, 30)
  .option('--browsers <number>', 'browsers on the console then', positive, 200)
  .option('--gigabytes <number>', 'length of the log of the part tools', positive, 2)
  .option(
    '--release <commit>',
    'the earlier release that the parts trees and search also measure',
    '92849a03',
  )
  .option('--no-peers', 'leave that release and zkCli out of the parts trees and jobs')
  .option(
    '--storm <name>',
    `of the part storms, again for more: ${stormNames.join(', ')} (default: all)`,
    storm,
  )
  .option(
    '--scale <factor>',
    'multiplies the clients of the part storms and the size of the part production, such as 0.1',
    factor,
    1,
  )
  .option(
    '--rest-seconds <number>',
    'how long the part production counts reads without a page',
    positive,
    120,
  )
  .option('--wait-seconds <number>', 'how long it waits for a complete reading or a finding', positive, 240)
  .option('--unrestricted', 'leave the team’s role and the masks out of the part production')
  .option(
    '--outages',
    'also time the messages of stopped applications, which takes eight minutes for each column',
  )
  .addHelpText('after', methodsHelp)
  .addHelpText('after', stormsHelp)
  .parse();
const options = command.opts<{
  rounds: number;
  seconds: number;
  nodes: number;
  gigabytes: number;
  load?: ServerLoad[];
  members?: string;
  figure?: ConsoleFigure[];
  installation?: ChartRow[];
  baseline?: string;
  aged?: string;
  recorded?: RecorderFigure[];
  changes: number;
  history: number;
  feedSeconds: number;
  watched: number;
  pairs: number;
  browsers: number;
  release: string;
  peers: boolean;
  storm?: StormName[];
  scale: number;
  restSeconds: number;
  waitSeconds: number;
  outages?: boolean;
  unrestricted?: boolean;
  only?: MemberKind[];
}>();
const kinds = options.only ?? memberKinds;
const chosen: readonly Part[] = (command.processedArgs[0] as Part[] | undefined) ?? parts;

const results = new Results();
if (chosen.includes('server'))
  await benchServers(results, { ...options, kinds, loads: options.load ?? serverLoads });
if (chosen.includes('clients'))
  await benchClients(results, { ...options, kinds, loads: options.load ?? serverLoads });
if (chosen.includes('start')) await benchStart(results, { ...options, kinds });
if (chosen.includes('memory')) await benchMemory(results, { ...options, kinds });
if (chosen.includes('sessions')) await benchSessions(results, { ...options, kinds });
if (chosen.includes('watches')) await benchWatches(results, { ...options, kinds });
if (chosen.includes('snapshot')) await benchSnapshot(results, { ...options, kinds });
if (chosen.includes('ensemble')) await benchEnsembles(results, { ...options, kinds });
if (chosen.includes('failover')) await benchFailover(results, { ...options, kinds });
if (chosen.includes('resync')) await benchResync(results, { ...options, kinds });
const capacityTable = chosen.includes('capacity')
  ? await benchCapacity({ ...options, kinds, loads: options.load ?? serverLoads })
  : null;
const toolsTable = chosen.includes('tools') ? await benchTools(options) : null;
const backupsTable = chosen.includes('backups') ? await benchBackups(options) : null;
const consoleTable = chosen.includes('console')
  ? await benchConsole({
      ...options,
      kinds,
      figures: options.figure ?? consoleFigures,
      installations: options.installation ?? chartRows,
    })
  : null;
const jobsTable = chosen.includes('jobs') ? await benchLargeJobs(options) : null;
const recorderTable = chosen.includes('recorder')
  ? await benchRecorder({ ...options, kinds, figures: options.recorded ?? recorderFigures })
  : null;
const treesTable = chosen.includes('trees') ? await benchTrees(options) : null;
const searchTable = chosen.includes('search') ? await benchSearch(options) : null;
const paceTable = chosen.includes('pace') ? await benchPace(options) : null;
const recoverTable = chosen.includes('recover') ? await benchRecover(options) : null;
const stormsTable = chosen.includes('storms')
  ? await benchStorms({ ...options, kinds, names: options.storm ?? stormNames })
  : null;
const productionTable = chosen.includes('production') ? await benchProduction(options) : null;
const cpu = cpus();
console.log(
  `${cpu.length} × ${cpu[0]?.model ?? 'processor'}, ${(totalmem() / 2 ** 30).toFixed(0)} GiB, Linux ${release()}, ` +
    `Node ${process.versions.node}; medians of ${options.rounds} rounds\n`,
);
const ownTables: readonly Part[] = [
  'capacity',
  'tools',
  'backups',
  'console',
  'jobs',
  'recorder',
  'trees',
  'search',
  'pace',
  'recover',
  'storms',
  'production',
];
if (chosen.some((name) => !ownTables.includes(name))) console.log(results.markdown());
if (capacityTable !== null) console.log(`\n${capacityTable}`);
if (toolsTable !== null) console.log(`\n${toolsTable}`);
if (backupsTable !== null) console.log(`\n${backupsTable}`);
if (consoleTable !== null) console.log(`\n${consoleTable}`);
if (jobsTable !== null) console.log(`\n${jobsTable}`);
if (recorderTable !== null) console.log(`\n${recorderTable}`);
if (treesTable !== null) console.log(`\n${treesTable}`);
if (searchTable !== null) console.log(`\n${searchTable}`);
if (paceTable !== null) console.log(`\n${paceTable}`);
if (recoverTable !== null) console.log(`\n${recoverTable}`);
if (stormsTable !== null) console.log(`\n${stormsTable}`);
if (productionTable !== null) console.log(`\n${productionTable}`);
