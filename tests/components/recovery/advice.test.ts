import { expect, test } from 'vitest';
import { choiceOf } from '@/components/recovery/choice';
import { firstSteps, stepsOf, recoveryVerdictOf, type RecoveryStep } from '@/components/recovery/steps';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { planStart } from '@/lib/data/recovery/election';
import { Random } from '../../sim/random';
import { Ensemble, ModelConsole, voteOf, type Server } from './election-model';

const consoles = ['saw everything', 'started late', 'restarted', 'missed some probes'] as const;
/** The guided recovery loses no write that was on a disk. `ADVICE_SEEDS=2000` runs more seeds. */
const seedCount = Number(process.env['ADVICE_SEEDS'] ?? 200);
type ConsoleKind = (typeof consoles)[number];

const choiceFor = (view: RecoveryResponse, member: string | null = null) =>
  choiceOf(view, [], {
    plan: member ? 'member' : null,
    member,
    source: null,
    at: null,
    out: null,
    since: null,
  });

function damage(server: Server, random: Random): void {
  if (random.chance(0.5)) Object.assign(server, { epoch: 0, writes: [] });
  else server.writes = server.writes.slice(0, random.int(0, server.writes.length));
}

/** Members stop, lose data and start in any order. With `hasMntr`, some restart between two probes. */
function accident(seed: number, kind: ConsoleKind) {
  const random = new Random(seed);
  const ensemble = new Ensemble(random.pick([3, 3, 5]));
  const hasMntr = random.chance(0.7);
  const watcher = new ModelConsole(ensemble, ensemble.servers.slice(random.chance(0.2) ? 1 : 0), hasMntr);
  const some = (servers: readonly Server[]) => servers.filter(() => random.chance(0.5));
  const start = (servers: readonly Server[]) => {
    for (const server of some(servers)) damage(server, random);
    ensemble.start(servers);
  };
  ensemble.start(ensemble.servers);
  const steps = random.int(3, 14);
  const blindFrom = kind === 'saw everything' ? steps : kind === 'started late' ? 0 : random.int(1, steps);
  for (let step = 0; step < steps; step += 1) {
    const followers = random.shuffled(ensemble.running.filter((one) => one !== ensemble.leader));
    for (let left = random.int(0, 4); left > 0; left -= 1)
      ensemble.write(followers.slice(0, ensemble.quorum - 1));
    if (step < blindFrom) watcher.probe();
    else ensemble.now += 61_000;
    const chosen = some(ensemble.running);
    if (random.chance(0.5)) start(some(ensemble.stopped));
    else {
      ensemble.stop(chosen);
      if (hasMntr && random.chance(0.4)) start(some(chosen));
      ensemble.elect();
    }
  }
  if (kind === 'restarted') watcher.restart();
  for (let round = 0; round < 2; round += 1) watcher.probe();
  return { ensemble, watcher, random };
}

/** Starts the members as `inspect` advises, with the least favourable order that it allows. */
function startAsInspected(ensemble: Ensemble, reported: ReadonlySet<Server>, random: Random): boolean {
  const all = ensemble.servers.flatMap(({ writes }) => writes);
  const voters = ensemble.servers.map((server) => {
    const isComplete = all.every((write) => server.writes.includes(write));
    const data = reported.has(server) ? { vote: voteOf(server), isComplete, needsResync: false } : null;
    return { server, data, state: server.process === null ? 'stopped' : 'electing' } as const;
  });
  const { order, unseen } = planStart(voters);
  expect(unseen).toEqual([]);
  if (order.kind === 'build') return false;
  if (order.kind === 'ordered') {
    const first = order.first.map(({ server }) => server);
    ensemble.stop(ensemble.running.filter((server) => !first.includes(server)));
    for (const server of first) if (server.process === null) ensemble.start([server]);
  }
  for (const server of random.shuffled(ensemble.stopped)) ensemble.start([server]);
  return true;
}

/** Runs the commands in the order of the page. Returns false if one of them says to rebuild instead. */
function follow(steps: readonly RecoveryStep[], ensemble: Ensemble, random: Random): boolean {
  const copied = new Set<Server>();
  const reported = new Set<Server>();
  for (const { on, text } of steps.flatMap(({ commands }) => commands)) {
    if (on === 'ordered') {
      expect(copied.size).toBe(ensemble.servers.length);
      return startAsInspected(ensemble, reported, random);
    }
    const server = ensemble.servers.find(({ name }) => typeof on !== 'string' && name === on.name);
    if (server === undefined) continue;
    if (text.includes('cp -pR')) copied.add(server);
    if (text.includes('--json')) reported.add(server);
    if (text.includes('--against') && ensemble.lacks(server)) return false;
    if (/ mv |zkServer.sh start/.test(text)) expect(copied).toContain(server);
    if (text.includes(' mv ') && random.chance(0.5)) Object.assign(server, { epoch: 0, writes: [] });
    if (text.includes('zkServer.sh start')) ensemble.start([server]);
  }
  return steps.some(({ commands }) => commands.length > 0);
}

test.each(consoles)(
  'following the advice loses no write that is on a disk, with a console that %s',
  (kind) => {
    const seen = { onlyCopies: 0, joined: 0, resumed: 0 };
    for (let seed = 1; seed <= seedCount; seed += 1) {
      const { ensemble, watcher, random } = accident(seed, kind);
      const view = watcher.view();
      const writes = ensemble.servers.flatMap((server) => server.writes);
      if (ensemble.leader === null) {
        expect(view.members.filter(({ advice }) => advice !== 'inspect')).toEqual([]);
        if (follow(firstSteps(view), ensemble, random)) seen.resumed += 1;
      } else
        for (const server of ensemble.stopped) {
          const { advice } = view.members.find(({ name }) => name === server.name)!;
          if (ensemble.lacks(server)) {
            seen.onlyCopies += 1;
            expect(advice, `seed ${seed}`).toMatch(/compare|rebuild/);
            // Only this verdict says to start a member without more.
            if (view.members.every(({ state }) => state !== 'unlisted'))
              expect(recoveryVerdictOf(view, choiceFor(view)), `seed ${seed}`).not.toBe('memberFailing');
          }
          if (follow(stepsOf(view, choiceFor(view, server.name)), ensemble, random)) seen.joined += 1;
        }
      const left = new Set(ensemble.servers.flatMap((server) => server.writes));
      expect(
        writes.filter((write) => !left.has(write)),
        `seed ${seed}`,
      ).toEqual([]);
    }
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(2);
  },
);

test('a member that stops while the console watches a working ensemble can simply be started', () => {
  for (let seed = 1; seed <= 50; seed += 1) {
    const random = new Random(seed);
    const ensemble = new Ensemble(random.pick([3, 5]));
    const hasMntr = random.chance(0.5);
    const watcher = new ModelConsole(ensemble, ensemble.servers, hasMntr);
    ensemble.start(ensemble.servers);
    for (let restart = 0; restart < 6; restart += 1) {
      ensemble.write();
      watcher.probe();
      const server = random.pick(ensemble.servers);
      // Only mntr shows that the voters of an election have not restarted.
      const isKnown = hasMntr || server !== ensemble.leader;
      ensemble.stop([server]);
      if (random.chance(0.5)) watcher.probe();
      ensemble.elect();
      ensemble.write();
      watcher.probe();
      const view = watcher.view();
      const choice = choiceFor(view);
      const hasCompare = stepsOf(view, choice).some(({ id }) => id === 'compare');
      expect([recoveryVerdictOf(view, choice), choice.member.name, choice.member.advice, hasCompare]).toEqual(
        isKnown
          ? ['memberFailing', server.name, 'start', false]
          : ['unseenMember', server.name, 'compare', true],
      );
      ensemble.start([server]);
    }
  }
});

test('does not choose the emptied members as the source after a loss that the console missed', () => {
  const ensemble = new Ensemble(3);
  const [survivor, ...others] = ensemble.servers;
  survivor!.writes = [{ zxid: 0x1_0000_0001n }];
  ensemble.start(others);
  ensemble.write();
  const watcher = new ModelConsole(ensemble, ensemble.servers, true);
  watcher.probe();
  ensemble.stop(others);
  watcher.probe();
  const view = watcher.view();
  expect(stepsOf(view, choiceFor(view)).find(({ id }) => id === 'build')?.commands).toEqual([]);
});
