import type { Random } from '../../../../../sim/random';

/**
 * A model of an ensemble in the middle of a change by rolling restarts. It runs each election message by message, for
 * one order of the members' data at a time, and shares no code with the console.
 */

export interface List {
  readonly voters: readonly number[];
  readonly observers: readonly number[];
  /** By id. With weights, the voters form one group. */
  readonly weights: Readonly<Record<number, number>> | null;
}

export interface Resize {
  readonly change: string;
  /** The running members, by id. */
  readonly lists: ReadonlyMap<number, List>;
  readonly leader: number;
}

function hasQuorum({ voters, weights }: List, ids: readonly number[]): boolean {
  const sum = (some: readonly number[]) => some.reduce((total, id) => total + (weights?.[id] ?? 1), 0);
  return 2 * sum(voters.filter((id) => ids.includes(id))) > sum(voters);
}

/** `order` has the voting members, from the oldest data to the newest. Returns whether a leader gets its quorum. */
function elects({ lists }: Resize, order: readonly number[]): boolean {
  const votes = new Map(order.map((id) => [id, id]));
  const heard = new Map(order.map((id) => [id, new Map([[id, id]])]));
  const inFlight: [from: number, to: number, vote: number][] = [];
  const send = (from: number, receivers: readonly number[]) =>
    receivers.forEach((to) => order.includes(to) && inFlight.push([from, to, votes.get(from)!]));
  const deliver = (mayChange: boolean) => {
    for (const [from, to, vote] of inFlight) {
      const { voters, weights } = lists.get(to)!;
      if (!voters.includes(from) || !voters.includes(vote)) continue;
      heard.get(to)!.set(from, vote);
      if (!mayChange || weights?.[vote] === 0 || order.indexOf(vote) <= order.indexOf(votes.get(to)!))
        continue;
      votes.set(to, vote);
      send(to, voters);
    }
    inFlight.length = 0;
  };
  for (const id of order) send(id, lists.get(id)!.voters);
  deliver(true);
  const decided: number[] = [];
  const decides = (id: number) => {
    const alike = order.filter((other) => heard.get(id)!.get(other) === votes.get(id));
    return !decided.includes(id) && hasQuorum(lists.get(id)!, alike);
  };
  for (let next = order.find(decides); next !== undefined; next = order.find(decides)) {
    decided.push(next);
    // It now answers everybody who still sends votes.
    send(next, order);
    deliver(false);
  }
  const followersOf = (id: number) => decided.filter((other) => votes.get(other) === id);
  return decided.some((id) => votes.get(id) === id && hasQuorum(lists.get(id)!, followersOf(id)));
}

const ordersOf = (ids: readonly number[]): number[][] =>
  ids.length === 0
    ? [[]]
    : ids.flatMap((id) => ordersOf(ids.filter((other) => other !== id)).map((rest) => [id, ...rest]));

const subsetsOf = (ids: readonly number[]): number[][] =>
  ids.reduce<number[][]>((all, id) => [...all, ...all.map((some) => [...some, id])], [[]]);

export const votingIds = ({ lists }: Resize): number[] =>
  [...lists].flatMap(([id, { voters }]) => (voters.includes(id) ? [id] : []));

/** Whether writes continue without these members, whichever of the others has the newest data. */
export function survives(resize: Resize, failed: readonly number[]): boolean {
  const rest = votingIds(resize).filter((id) => !failed.includes(id));
  if (rest.includes(resize.leader) && hasQuorum(resize.lists.get(resize.leader)!, rest)) return true;
  return ordersOf(rest).every((order) => elects(resize, order));
}

export function toleranceOf(resize: Resize): number {
  const bySize = subsetsOf(votingIds(resize)).sort((one, other) => one.length - other.length);
  return bySize.find((failed) => !survives(resize, failed))!.length - 1;
}

export function canSplit(resize: Resize): boolean {
  const ids = votingIds(resize);
  const mayElect = (side: readonly number[]) => ordersOf(side).some((order) => elects(resize, order));
  return subsetsOf(ids).some(
    (side) =>
      2 * side.length <= ids.length && mayElect(side) && mayElect(ids.filter((id) => !side.includes(id))),
  );
}

const upTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);
const plain = (voters: readonly number[]): List => ({ voters, observers: [], weights: null });

const changes: Readonly<Record<string, (size: number, random: Random) => List>> = {
  grows: (size, random) => plain(upTo(random.int(size + 1, 6))),
  shrinks: (size, random) => plain(upTo(random.int(2, size - 1))),
  replaces: (size, random) =>
    plain(
      upTo(size + 1)
        .slice(1)
        .concat(size < 5 && random.chance(0.3) ? [size + 2] : []),
    ),
  demotes: (size) => ({ ...plain(upTo(size - 1)), observers: [size] }),
  weighs: (size, random) => ({
    ...plain(upTo(size)),
    weights: Object.fromEntries(upTo(size).map((id) => [id, random.int(id === 1 ? 1 : 0, 3)])),
  }),
};

/** Returns null if the members that it picks cannot all serve under one leader. */
export function randomResize(random: Random): Resize | null {
  const size = random.pick([3, 3, 4, 5]);
  const change = random.pick(Object.keys(changes));
  const both = [plain(upTo(size)), changes[change]!(size, random)];
  const lists = new Map(
    upTo(6).flatMap((id) => {
      const own = both.filter(({ voters, observers }) => voters.includes(id) || observers.includes(id));
      return own.length === 0 || random.chance(id > size ? 0.4 : 0.05)
        ? []
        : [[id, random.pick(own)] as const];
    }),
  );
  const ids = votingIds({ change, lists, leader: 0 });
  const leader = ids.length === 0 ? 0 : random.pick(ids);
  const hasJoined = (list: List) => list.voters.includes(leader) && hasQuorum(list, ids);
  return lists.size > 1 && [...lists.values()].every(hasJoined) ? { change, lists, leader } : null;
}

export const confOf = (id: number, { voters, observers, weights }: List): string =>
  [
    `serverId=${id}`,
    ...voters.map((one) => `server.${one}=zk${one}:2888:3888:participant`),
    ...observers.map((one) => `server.${one}=zk${one}:2888:3888:observer`),
    ...(weights === null ? [] : [`group.1=${voters.join(':')}`]),
    ...Object.entries(weights ?? {}).map(([one, weight]) => `weight.${one}=${weight}`),
    'version=0',
  ].join('\n');
