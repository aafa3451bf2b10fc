import type { Random } from '../../../../../../sim/random';
import { faults } from '../faults';
import type { Member } from '../world';
import type { ServiceWorld } from './service-world';

/** The faults of the five criteria, and the harmless events that resemble them. */

/** Each step has its second, counted from the start of the event. */
type Steps = readonly (readonly [second: number, run: () => void])[];

export interface Event {
  /** Returns null if the event cannot happen in this world. */
  readonly steps: (world: ServiceWorld, random: Random) => Steps | null;
  /** Whether the installation gives the console a way to see the fault. docs/operate/diagnosis.md states these limits. */
  readonly isVisible?: (world: ServiceWorld) => boolean;
  /** The console and all members stand still for this long. */
  readonly pauseSeconds?: number;
  /** It comes back for `recursSeconds`, and must be one problem throughout. */
  readonly recurs?: true;
  /** It must change the verdict, but no problem needs to remain. */
  readonly isQuiet?: true;
  /** The only kinds that may send an alert although it is harmless, because they state what the console saw. */
  readonly alerts?: readonly string[];
  /** The verdict at the end, although it is harmless. */
  readonly endsAs?: string;
  /** The members show afterwards that it was an outage. */
  readonly isDowntime?: true;
}

const followersOf = ({ members, leader }: ServiceWorld): Member[] => members.filter((one) => one !== leader);

const ofEnsemble =
  (steps: Event['steps']): Event['steps'] =>
  (world, random) =>
    world.members.length > 1 ? steps(world, random) : null;

const hasCounters = ({ setup }: ServiceWorld): boolean =>
  setup.whitelist === null && setup.product !== '3.4' && setup.product !== '3.5';

const hanging = (world: ServiceWorld, members: readonly Member[], part: 'disk' | 'pipeline'): Steps =>
  members.map((member) => [0, () => world.hang(member, part)]);

function restart(
  world: ServiceWorld,
  member: Member,
  second: number,
  change?: () => void,
  awaySeconds = 6,
): Steps {
  const start = () => {
    Object.assign(member, { process: 'running', since: world.now, elections: 0 });
    world.resetCounters(member);
    Object.assign(world.serverOf(member).counters, { received: 0, sent: 0 });
    change?.();
  };
  return [
    [second, () => faults.stopped(world, member)],
    [second + awaySeconds, start],
  ];
}

export const recursSeconds = 300;

/** Stalls of 5 to 8 s, once or twice a minute. They are shorter than syncLimit, so no member leaves. */
function recurring(random: Random, begin: () => void, end: () => void): Steps {
  const length = random.int(5, 8);
  const period = random.pick([30, 60, random.int(31, 59)]);
  return Array.from({ length: recursSeconds / period + 1 }).flatMap((_, turn): Steps => [
    [turn * period, begin],
    [turn * period + length, end],
  ]);
}

const pausing = (random: Random, member: Member): Steps =>
  recurring(
    random,
    () => (member.process = 'paused'),
    () => (member.process = 'running'),
  );

/** Many clients are connected from the start, and are turned away after the console has seen them. */
function lockout(world: ServiceWorld, random: Random, refusal: ServiceWorld['refusal']): Steps {
  world.clients = random.int(5, 40);
  return [[50, () => (world.refusal = refusal)]];
}

const linking = (world: ServiceWorld, link: Member['link'], second: number): Steps =>
  world.members.map((member) => [second, () => (member.link = link)]);

/** The console's network, VPN or port-forwards fail. */
const cutOff = (world: ServiceWorld, random: Random, seconds: number): Steps => [
  ...linking(world, random.pick(['drop', 'relay', 'reject'] as const), 0),
  ...linking(world, 'open', seconds),
];

const silences = ['noneAnswers', 'memberDown', 'outOfReach'];

const allAway = (world: ServiceWorld, process: Member['process'], seconds: number): Steps =>
  world.members.flatMap((member): Steps => [
    ...restart(world, member, 0, undefined, seconds),
    [0, () => (member.process = process)],
  ]);

export const serviceFaults = {
  powerCut: {
    steps: (world, random) =>
      allAway(world, random.pick(['hostOff', 'stopped'] as const), random.int(45, 100)),
    isQuiet: true,
    isDowntime: true,
  },
  /** To the console, this looks like a port-forward that is stuck. */
  allFrozen: {
    steps: (world, random) => {
      const seconds = random.int(35, 90);
      return world.members.flatMap((member): Steps => [
        [0, () => (member.process = 'paused')],
        [seconds, () => (member.process = 'running')],
        [seconds, () => (world.wroteAt = world.now)],
      ]);
    },
    isQuiet: true,
  },
  /** A wrong liveness probe kills the members in turn. */
  crashesInTurn: {
    steps: (world) =>
      Array.from({ length: 12 }).flatMap((_, turn) =>
        restart(
          world,
          world.members[turn % world.members.length]!,
          (world.members.length > 3 ? 11 : 16) * turn,
          undefined,
          10,
        ),
      ),
    isVisible: ({ members }) => members.length < 5,
  },
  leaderDiskHangs: {
    steps: (world) => hanging(world, [world.leader!], 'disk'),
    isVisible: (world) => world.members.length === 1 || hasCounters(world),
  },
  followerDiskHangs: {
    steps: ofEnsemble((world, random) => hanging(world, [random.pick(followersOf(world))], 'disk')),
  },
  followersDisksHang: { steps: ofEnsemble((world) => hanging(world, followersOf(world), 'disk')) },
  majorityWithLeaderHangs: {
    steps: ofEnsemble((world) =>
      hanging(world, [world.leader!, ...followersOf(world).slice(0, world.members.length >> 1)], 'disk'),
    ),
  },
  leaderStuck: { steps: (world) => hanging(world, [world.leader!], 'pipeline') },
  followerStuck: {
    steps: ofEnsemble((world, random) => hanging(world, [random.pick(followersOf(world))], 'pipeline')),
  },
  /** A member exits when it cannot write its log. */
  disksFull: {
    steps: (world) => world.members.map((one, index) => [index, () => faults.stopped(world, one)]),
  },
  lacksZnodes: {
    steps: ofEnsemble((world, random) => {
      const member = random.pick(followersOf(world));
      return restart(world, member, 0, () => (world.serverOf(member).missingZnodes = random.pick([1, 400])));
    }),
  },
  repeatedElections: {
    steps: ofEnsemble((world, random) => {
      const everySeconds = random.int(15, 25);
      return [0, 1, 2, 3].map((index) => [index * everySeconds, () => world.leave(world.leader!)]);
    }),
  },
  clientsAhead: { steps: (world) => [[0, () => (world.refusal = 'clientsAhead')]] },
  connectionLimit: {
    steps: (world) => [[0, () => (world.refusal = 'connectionLimit')]],
    isVisible: hasCounters,
  },
  disksStall: {
    steps: (world, random) => {
      const set = (part: 'disk' | null) => () => world.members.forEach((one) => world.hang(one, part));
      // A disk stalls during a write. Otherwise a client that writes rarely might not wait at all.
      const begin = () => {
        set('disk')();
        world.propose();
      };
      return recurring(random, begin, set(null));
    },
    recurs: true,
  },
  leaderPauses: { steps: (world, random) => pausing(random, world.leader!), recurs: true },
  followerPauses: {
    steps: ofEnsemble((world, random) => pausing(random, random.pick(followersOf(world)))),
    recurs: true,
  },
  loginRequired: { steps: (world, random) => lockout(world, random, 'loginRequired'), isQuiet: true },
  firewall: { steps: (world, random) => lockout(world, random, 'firewall'), isQuiet: true },
  /** It is over after less than a minute. */
  quorumLost: {
    steps: ofEnsemble((world, random) => {
      const seconds = random.int(32, 55);
      return followersOf(world).flatMap((member) => restart(world, member, 0, undefined, seconds));
    }),
    isQuiet: true,
    isDowntime: true,
  },
  /** The followers already have the server lines of two members that do not run yet. */
  halfResized: {
    steps: (world) =>
      world.members.length !== 3
        ? null
        : followersOf(world).flatMap((member, index) =>
            restart(world, member, 20 * index, () => (world.serverOf(member).extraVoters = 2)),
          ),
    isVisible: ({ setup }) => setup.product !== '3.4',
  },
} satisfies Record<string, Event>;

export const harmlessEvents = {
  nothing: { steps: () => [] },
  cutOff: { steps: (world, random) => cutOff(world, random, random.int(4, 90)), alerts: silences },
  /** Each port-forward ends with its pod, and they are started again much later. */
  cutOffByRollingRestart: {
    steps: ofEnsemble((world) => [
      ...world.members.flatMap((member, index): Steps => [
        ...restart(world, member, 15 * index, undefined, 4),
        [15 * index, () => (member.link = 'reject')],
      ]),
      ...linking(world, 'open', 115),
    ]),
    alerts: silences,
  },
  /** The instances close their sessions, and the steps of a migration follow. */
  deployment: {
    steps: (world, random) => {
      world.clients = random.int(5, 40);
      return [[50, () => Object.assign(world, { clients: 0, hasShortSessions: true })]];
    },
    endsAs: 'deserted',
  },
  twoRollingRestarts: {
    steps: ofEnsemble((world) =>
      [...world.members, ...world.members].flatMap((member, index) => restart(world, member, 11 * index)),
    ),
  },
  diskReplaced: { steps: ofEnsemble((world, random) => restart(world, random.pick(followersOf(world)), 0)) },
  srst: {
    steps: (world) =>
      [0, 10, 20, 30, 40].map((second) => [
        second,
        () => world.members.forEach((one) => world.resetCounters(one)),
      ]),
  },
  bulkDelete: {
    steps: (world) => [[0, () => Object.assign(world, { znodes: 100, counter: world.counter + 1_900 })]],
  },
  briefStall: {
    steps: (world) =>
      world.members.flatMap((member): Steps => [
        [0, () => world.hang(member, 'disk')],
        [6, () => world.hang(member, null)],
      ]),
  },
  heavyReads: {
    steps: (world) => [[0, () => (world.load = { writeEverySeconds: 60, readsPerSecond: 20_000 })]],
  },
  laptopCloses: {
    steps: (world) => (world.members.length > 1 ? null : [[50, () => (world.clients = 0)]]),
  },
  batchJobs: {
    steps: (world, random) => {
      const usual = world.clients;
      const busy = random.int(10, 50);
      return [35, 85].flatMap((second): Steps => [
        [second, () => (world.clients = busy)],
        [second + 35, () => (world.clients = usual)],
      ]);
    },
  },
  allPaused: { steps: () => [], pauseSeconds: 45 },
  /** Most clients close their sessions, and the others keep writing. */
  scaledDown: {
    steps: (world, random) => {
      world.clients = random.int(40, 80);
      return [[50, () => (world.clients = random.int(1, 6))]];
    },
    endsAs: 'deserted',
  },
  idle: { steps: (world) => [[0, () => (world.load = { ...world.load, writeEverySeconds: 1e9 })]] },
} satisfies Record<string, Event>;

/** The harmless events in which no member, and no path to one, fails even for a moment. */
export const faultlessEvents = [
  'nothing',
  'idle',
  'srst',
  'bulkDelete',
  'heavyReads',
  'deployment',
  'scaledDown',
  'batchJobs',
] as const satisfies readonly (keyof typeof harmlessEvents)[];
