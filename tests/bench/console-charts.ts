import {
  drawnSeries,
  mean,
  measuredMs,
  sentPerSecond,
  steadyPoints,
  valuesOf,
} from '../support/charts/compare';
import { installations, startChartScene, type ChartScene, type SceneOptions } from '../support/charts/scene';
import { phaseNames, runPhases, type Phase, type PhaseName } from './chart-run';
import { median } from './median';

/** Compares the console's charts with independent clients, at the default sampling interval. All rows run at once. */

export const chartRows = ['3.4', '3.5', '3.9', 'zoodeck', 'distant'] as const;
export type ChartRow = (typeof chartRows)[number];

const limits = { shownMs: 30_000, rateError: 0.1, idlePerSecond: 0.1 };
const distantMs = 80;

interface Run {
  readonly title: string;
  readonly scene: ChartScene;
  readonly phases: Record<PhaseName, Phase>;
}

function scenesOf(row: ChartRow): SceneOptions[] {
  if (row === 'distant') return [{ installation: '3.9', writeProbe: true, networkMs: distantMs }];
  return [false, true].map((writeProbe) => ({ installation: row, writeProbe }));
}

function titleOf({ installation, writeProbe, networkMs }: SceneOptions): string {
  const parts = [
    installations[installation].title,
    writeProbe && 'write probe',
    networkMs && `${networkMs} ms away`,
  ];
  return parts.filter(Boolean).join(', ');
}

const marked = (text: string, isGood: boolean): string => (isGood ? text : `${text} ✗`);
const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map((_, index) => (index === 0 ? '---' : '---:')), ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');

/** Each member with its points in one phase. */
const membersIn = ({ scene }: Run, phase: Phase) =>
  scene.members.map(({ name, workload }, index) => ({
    workload,
    open: phase.open[index],
    overview: phase.overview[index],
    points: steadyPoints(phase.charts, name, phase),
  }));

function delays({ phases }: Run, what: 'chartMs' | 'problemMs'): string {
  const times = [phases.slow[what], phases.recovered[what]];
  const text = times.map((ms) => (ms === null ? 'never' : (ms / 1_000).toFixed(0))).join(' / ');
  return marked(
    text,
    times.every((ms) => ms !== null && ms <= limits.shownMs),
  );
}

function connections(run: Run): string {
  const checks = phaseNames.flatMap((name) =>
    membersIn(run, run.phases[name]).flatMap(({ points, open, overview }) =>
      [overview, ...points.map((point) => point.connections)].map((shown) => shown === open),
    ),
  );
  return marked(`${checks.filter(Boolean).length} of ${checks.length}`, checks.every(Boolean));
}

/** The largest error of any point: as a share under load, and in requests a second without clients. */
function rates(run: Run): string {
  const errorsIn = (names: readonly PhaseName[]) =>
    names.flatMap((name) =>
      membersIn(run, run.phases[name]).flatMap(({ points, workload }) => {
        const sent = sentPerSecond(workload, run.phases[name]);
        return points.map(({ receivedPerSecond = NaN }) => Math.abs(receivedPerSecond - sent) / (sent || 1));
      }),
    );
  const loaded = Math.max(...errorsIn(['fast', 'slow', 'recovered']));
  const idle = Math.max(...errorsIn(['idle', 'left']));
  const isGood = loaded <= limits.rateError && idle <= limits.idlePerSecond;
  return marked(`${(100 * loaded).toFixed(1)} % / ${idle.toFixed(2)}`, isGood);
}

function traces({ scene, phases }: Run): string {
  const sessions = scene.probeSessions();
  const unclosed = sessions.filter(({ state }) => state !== 'closed').length;
  const { hasFirstStats } = phases.idle;
  return marked(
    `${hasFirstStats ? 'none' : 'some'} / ${unclosed} of ${sessions.length}`,
    hasFirstStats && unclosed === 0,
  );
}

const ms = (value: number): string => value.toFixed(Math.abs(value) < 100 ? 1 : 0);

/** The first interval after a change has no steady point, and the queue of a slow disk drains in it. */
const settled = ({ from, to, charts }: Phase) => ({ from: from + charts.stepMs, to });

/** The clients' mean, the mean of the points and its error, and the range of the points. */
function latency(run: Run, kind: 'read' | 'write', names: readonly PhaseName[]): string[] {
  const members = names.flatMap((name) =>
    membersIn(run, run.phases[name]).map((member) => ({ ...member, phase: run.phases[name] })),
  );
  const points = members.flatMap((member) => member.points);
  const series = drawnSeries(points, kind);
  const felt = mean(members.flatMap(({ workload, phase }) => measuredMs(workload, kind, settled(phase))));
  if (series === undefined) return ['none ✗', ms(felt), '', '', ''];
  const shown = valuesOf(points, series);
  const error = mean(shown) - felt;
  const range = `${ms(Math.min(...shown))} … ${ms(Math.max(...shown))}`;
  return [`\`${series}\``, ms(felt), ms(mean(shown)), `${error < 0 ? '' : '+'}${ms(error)}`, range];
}

function network(run: Run): string {
  const points = phaseNames.flatMap((name) => membersIn(run, run.phases[name]).flatMap((one) => one.points));
  return ms(median(valuesOf(points, 'networkMs')));
}

function tablesOf(runs: readonly Run[]): string {
  const facts = table(
    [
      'installation',
      'chart: slowdown / end (s)',
      'problem: slowdown / end (s)',
      'exact connections',
      'worst rate: under load / idle (1/s)',
      'changed Stats / expired sessions',
      'network (ms)',
    ],
    runs.map((run) => [
      run.title,
      delays(run, 'chartMs'),
      delays(run, 'problemMs'),
      connections(run),
      rates(run),
      traces(run),
      network(run),
    ]),
  );
  const latencies = (['write', 'read'] as const).map((kind) =>
    table(
      [
        `${kind}s (ms)`,
        'series',
        ...['fast', 'slow'].flatMap((disk) => [`${disk} disk: clients`, 'chart', 'error', 'points']),
      ],
      runs.map((run) => [
        run.title,
        ...latency(run, kind, ['fast', 'recovered']),
        ...latency(run, kind, ['slow']).slice(1),
      ]),
    ),
  );
  return [facts, ...latencies].join('\n\n');
}

export async function benchCharts(rows: readonly ChartRow[]): Promise<string> {
  const started: Omit<Run, 'phases'>[] = [];
  try {
    for (const options of rows.flatMap(scenesOf)) {
      console.error(`starting ${titleOf(options)}`);
      started.push({ title: titleOf(options), scene: await startChartScene(options) });
    }
    console.error('measuring for four minutes');
    const runs = await Promise.all(
      started.map(async (one) => ({ ...one, phases: await runPhases(one.scene) })),
    );
    const [error] = runs.flatMap(({ scene }) => scene.members.flatMap(({ workload }) => workload.errors));
    if (error !== undefined) throw new Error('A request of a client failed.', { cause: error });
    // A session that a console leaves open would expire later.
    await Promise.all(runs.map(({ scene }) => scene.console.child.stop(60_000)));
    return tablesOf(runs);
  } finally {
    await Promise.all(started.map(({ scene }) => scene.stop()));
  }
}
