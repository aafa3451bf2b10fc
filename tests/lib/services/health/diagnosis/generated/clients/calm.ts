import { minuteRuns } from '@/components/overview/availability-minutes';
import type { EpisodeView } from '@/lib/api/availability';
import { coveredMs, isOutage, isShownKind } from '@/lib/services/core/probes/impact/episodes';
import type { Impact } from '@/lib/services/core/probes/impact/record';
import { Random } from '../../../../../../sim/random';
import { Balancer, type Balancing } from '../balancer';
import { plainSetup } from '../faults';
import { timeOf } from '../observer';
import { memberOf, type Product } from '../world';
import { type Event, harmlessEvents } from './events';
import { ServiceObserver } from './service-observer';
import { ServiceWorld } from './service-world';

/** Runs an ensemble of three members in which nothing fails, and judges the colours of the Overview. */

export interface Site {
  readonly product: Product;
  readonly whitelist: readonly string[] | null;
  readonly through: Balancing | 'forward' | null;
  readonly readsConfig: boolean;
}

export interface Day {
  readonly errors: readonly string[];
  readonly seconds: number;
  readonly unknownSeconds: number;
}

const lastSecond = 200;
const sampleSeconds = 10;
/** The console needs two readings to see the zxid advance. */
const firstSecond = 2 * sampleSeconds;
/** After these, the console cannot determine whether the clients have left or are locked out. It says so in grey. */
const mayBeGrey: ReadonlySet<string> = new Set(['deployment', 'scaledDown', 'batchJobs', 'heavyReads']);

function stripOf({ episodes, observed }: Impact, to: number): string[] {
  const shown = episodes.filter(({ kind }) => isShownKind(kind));
  const views = shown.map((one) => ({ ...one, isOutage: isOutage(one) }) as EpisodeView);
  const hour = { from: to - 3_600_000, to, observed: [...observed], episodes: views };
  return minuteRuns(hour).flatMap(({ minutes }) => minutes);
}

export async function calmDay(site: Site, name: keyof typeof harmlessEvents, seed: number): Promise<Day> {
  const random = new Random(seed);
  const { product, whitelist, through, readsConfig } = site;
  const forwarded = through === 'forward' ? random.int(1, 3) : null;
  const members = [1, 2, 3].map((line) => memberOf(line, false, (forwarded ?? line) === line));
  const load = {
    writeEverySeconds: name === 'idle' ? 1e9 : random.pick([1, 3]),
    readsPerSecond: random.pick([0, 5]),
  };
  const draw = (below: number) => Math.floor(random.int(0, 999) * Math.floor(below) * 0.001);
  const world = new ServiceWorld(
    { ...plainSetup, product, whitelist },
    members,
    random.pick(members),
    load,
    draw,
  );
  world.clients = random.pick([2, 70]);
  const steps = (harmlessEvents[name] as Event).steps(world, random)!;
  const balancer = through === null || through === 'forward' ? null : new Balancer(world, through, seed);
  const observer = new ServiceObserver(world, true, balancer, readsConfig);
  const errors = new Set<string>();
  const wrong = (what: string) => errors.add(`${name}, seed ${seed}: ${what}`);
  for (; world.now <= lastSecond; world.step()) {
    for (const [second, run] of steps) if (30 + second === world.now) run();
    observer.keepSession();
    const isSample = world.now % sampleSeconds === 0;
    if (isSample || observer.needsCloserLook) {
      const { tone, text, calm } = await observer.look();
      if (tone === 'warn' || tone === 'danger') wrong(`${tone}: ${text}`);
      else if (world.now >= firstSecond && !mayBeGrey.has(name) && calm !== (through ? 'working' : 'healthy'))
        wrong(`${tone} and ${calm}: ${text}`);
    }
    observer.timeSyncs(isSample || world.now % sampleSeconds === 5);
  }
  const range = { from: timeOf({ now: firstSecond }), to: timeOf({ now: lastSecond }) };
  if (stripOf(observer.record, range.to).some((one) => one === 'warn' || one === 'danger'))
    wrong('the strip has a colour');
  const seconds = lastSecond - firstSecond;
  const unknownSeconds = seconds - coveredMs(observer.record.observed, range) / 1_000;
  // A leader's sync passes stuck writes, so it proves nothing while the zxid stands still.
  const isProvable =
    name !== 'deployment' && name !== 'heavyReads' && !(name === 'idle' && observer.readsOnlyLeader);
  if (unknownSeconds > 0 && isProvable) wrong(`${unknownSeconds} s are unknown`);
  return { errors: [...errors], seconds, unknownSeconds };
}
