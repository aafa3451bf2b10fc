import type { Random } from '../../../../../sim/random';
import { type Blocker, type Member, memberOf, type Setup, World } from './world';

/** Generates an ensemble and the faults that are injected into it. */

export type Fault = (world: World, member: Member, random: Random) => void;

function restart(world: World, member: Member): void {
  world.leave(member);
  Object.assign(member, { process: 'running', since: world.now, elections: 0 });
}

const block =
  (blocker: Blocker): Fault =>
  (world, member) => {
    world.leave(member);
    if (!member.isStandalone) member.blocker = blocker;
  };

const others = (world: World, member: Member) => world.members.filter((one) => one !== member);

export const faults = {
  stopped: (world, member) => {
    world.leave(member);
    member.process = 'stopped';
  },
  paused: (_, member) => void (member.process = member.process === 'running' ? 'paused' : member.process),
  hostOff: (_, member) => void (member.process = 'hostOff'),
  cutOff: (world, member) => others(world, member).forEach((other) => world.cut(member, other)),
  cutLink: (world, member, random) => world.cut(member, random.pick(others(world, member))),
  /** The console is on the same side of the partition as this member. */
  partition: (world, member) => {
    for (const other of others(world, member)) {
      world.cut(member, other);
      other.link = 'drop';
    }
  },
  consoleLink: (_, member, random) =>
    void (member.link = random.pick(['drop', 'relay', 'reject', 'dns'] as const)),
  consoleCutOff: (world) => world.members.forEach((one) => (one.link = 'drop')),
  connectionLimit: (_, member) => void (member.limit = 'connectionLimit'),
  connectionLimits: (world) => world.members.forEach((one) => (one.limit = 'connectionLimit')),
  openFiles: (_, member) => void (member.limit = 'openFiles'),
  diskFull: block('diskFull'),
  foreignData: block('foreignData'),
  serverLines: block('serverLines'),
  peerAuth: block('peerAuth'),
  slowSync: block('slowSync'),
  standalone: (world, member) => {
    restart(world, member);
    Object.assign(member, { isStandalone: true, blocker: null });
  },
  sameId: (world, member) => {
    const twin = others(world, member).find(
      (one) => one !== world.leader && !one.isObserver && one.myid === one.line,
    );
    if (member.isObserver || twin === undefined) return;
    restart(world, member);
    member.myid = twin.myid;
  },
  dataLost: (world, _, random) => {
    for (const one of world.members) if (one.process === 'running') restart(world, one);
    const isEmpty = random.chance(0.7);
    Object.assign(world, {
      epoch: isEmpty ? 0 : 1,
      counter: 0,
      znodes: isEmpty ? 5 : 1_500,
      lostDataAt: world.now,
    });
  },
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof faults;

/** The member is stopped for a few seconds before each of these faults. */
export const needsRestart: readonly FaultName[] = [
  'foreignData',
  'serverLines',
  'peerAuth',
  'slowSync',
  'standalone',
  'sameId',
];

export const plainSetup: Setup = {
  product: '3.8',
  whitelist: null,
  hasReadOnlyMode: false,
  groups: [],
  weights: {},
  hasWriter: true,
  tickMs: 2_000,
  syncLimit: 5,
  maxClientCnxns: 60,
};

export function randomWorld(random: Random): World {
  const product = random.pick(['3.4', '3.5', '3.8', '3.8', '3.9', '3.9', 'keeper', 'zoodeck'] as const);
  const isGrouped = product !== 'keeper' && product !== '3.4' && random.chance(0.15);
  const voters = isGrouped ? random.pick([5, 6]) : random.pick([3, 3, 3, 3, 4, 5, 5]);
  const size = voters + (product !== 'keeper' && random.chance(0.25) ? 1 : 0);
  const isPartlyListed = random.chance(0.2);
  const members = Array.from({ length: size }, (_, index) =>
    memberOf(index + 1, index >= voters, index === 0 || !isPartlyListed || random.chance(0.6)),
  );
  const setup: Setup = {
    ...plainSetup,
    product,
    whitelist: random.pick([null, null, null, ['srvr'], ['srvr', 'mntr'], ['srvr', 'conf']]),
    hasReadOnlyMode: product !== 'keeper' && random.chance(0.15),
    groups: !isGrouped
      ? []
      : voters === 5
        ? [[1, 2, 3, 4, 5]]
        : [
            [1, 2],
            [3, 4],
            [5, 6],
          ],
    weights: isGrouped && voters === 5 ? { 1: 3, 5: 0 } : {},
    hasWriter: random.chance(0.6),
  };
  return new World(setup, members, members[random.int(0, voters - 1)]!);
}
