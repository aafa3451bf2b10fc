import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { Command, InvalidArgumentError } from 'commander';
import { startAlertSink } from '../bench/fleet-parts';
import { startConsole } from '../support/console';
import { ConsoleApi } from '../support/console-api';
import { MixedEnsemble } from '../support/ensemble-members';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { Activity } from './activity';
import { heading, samples } from './samples';

/**
 * `npm run churn`: keeps a console with three clusters and a recorder busy, and prints the memory of its processes
 * every minute, in MiB. A leak shows in the lines marked `collected`. It needs Linux.
 */

function positive(value: string): number {
  if (Number(value) > 0) return Number(value);
  throw new InvalidArgumentError('A number above 0 is needed.');
}

const { minutes, collectEvery } = new Command('churn')
  .description(
    'Keeps a console busy with ever new znodes, sessions, tabs, jobs and clusters, and prints its memory.',
  )
  .option('--minutes <number>', 'how long', positive, 120)
  .option('--collect-every <minutes>', 'time between forced garbage collections', positive, 20)
  .addHelpText(
    'after',
    `
It needs Linux. To find a leak, compare the lines marked "collected" after the first hour.
Memory rises at first without a leak, and resident memory varies from minute to minute:

  - Code is loaded when a route is first used.
  - Bounded buffers fill: 10,000 live events for each watched cluster, the console's recent
    writes, and up to 24 MiB of mntr keys over six hours.
  - V8 collects old garbage late, and returns pages late.`,
  )
  .parse()
  .opts<{ minutes: number; collectEvery: number }>();

const probes = await tempDir('churn');
const sink = await startAlertSink();
const ensemble = await MixedEnsemble.start({ kinds: ['zoodeck', 'zoodeck', 'zoodeck'], tickMs: 2_000 });
const singles = [await startMember('zoodeck'), await startMember('zoodeck')];
const spare = await startMember('zoodeck');
const clusters = [ensemble.members, ...singles.map((member) => [member])].map((members, index) => ({
  id: `c${index}`,
  members,
}));
const entries = clusters.map(({ id, members }) => ({
  id,
  connect: members.map(({ address }) => address).join(','),
  adminServer: false,
  metricsProvider: false,
}));
const probe = pathToFileURL(path.join(root, 'tests/churn/memory-probe.ts'));
const running = await startConsole({
  config: JSON.stringify({ clusters: entries, alerts: [{ type: 'webhook', url: sink.url }] }),
  env: { NODE_OPTIONS: `--import=${probe.href}`, ZOODECK_PROBE_FOLDER: probes },
});
await new ConsoleApi(running.url).send('PUT', '/clusters/c0/recorder', { on: true });
const ports = new Map(clusters.map(({ id, members }) => [id, members[0]!.port]));
const activity = new Activity(running.url, ports, spare.address);
await activity.begin();

console.log(`${new Date().toISOString()} ${running.url} ${running.dataDir}\n${heading}`);
const startedAt = Date.now();
for (let minute = 0; minute <= minutes; minute += 1) {
  await sleep(Math.max(0, startedAt + minute * 60_000 - Date.now()));
  console.log((await samples(probes, minute, false)).join('\n'));
  for (const [kind, { count, last }] of activity.failures) console.log(`${kind}: ${count} failed: ${last}`);
  activity.failures.clear();
  if (minute % collectEvery !== 0) continue;
  console.log((await samples(probes, minute, true)).join('\n'));
  console.log(`done so far: ${JSON.stringify(activity.counts)}`);
}
await activity.end();
await running.stop();
await Promise.all([ensemble, ...singles, spare].map((server) => server.stop()));
sink.stop();
await removeDir(probes);
