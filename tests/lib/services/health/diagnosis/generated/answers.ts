import type { Failure, Word } from './recording';
import { type Member, memberOf, type Product, type World } from './world';

/** The text responses of a member in a simulated world. recordings.test.ts compares them with those of real members. */

export type Reply = { readonly text: string } | { readonly failure: Failure | 'noAddress' };

const versions: Readonly<Record<Product, string>> = {
  '3.4': '3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on 03/06/2019 16:18 GMT',
  '3.5': '3.5.10-c32fe7a2e2d4ea4f4c3ba1a3d5bf0d1f8d2c9e11, built on 05/29/2022 16:59 GMT',
  '3.8': '3.8.4-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c, built on 2024-02-12 22:16 UTC',
  '3.9': '3.9.3-c26634f34490bb0ea7a09cc51e05ede3b4e320ee, built on 2024-10-17 23:21 UTC',
  keeper: 'v24.8.4.13-stable-53195bc189b5a1df4ab8ee3cf1ec2d5d1c8d6f4e',
  zoodeck: '3.8.4-zoodeck-0.1.0, built on 2026-01-01 00:00 UTC',
};
const filesMax = 4_096;

function modeOf(world: World, member: Member): string | null {
  if (member.isStandalone || (world.members.length === 1 && world.joined.has(member))) return 'standalone';
  if (world.joined.has(member))
    return member === world.leader ? 'leader' : member.isObserver ? 'observer' : 'follower';
  // A member that keeps reaching the leader and failing never waits long enough to become read-only.
  const isWaiting = member.blocker === null && world.now - member.since >= 4;
  return world.setup.hasReadOnlyMode && isWaiting ? 'read-only' : null;
}

function srvr(world: World, member: Member, mode: string): string[] {
  const { product } = world.setup;
  const isCurrent = world.joined.has(member);
  const {
    counter,
    znodes,
    received,
    sent,
    connections,
    outstanding,
    latencyMaxMs = 0,
  } = world.figuresOf(member);
  // Keeper's zxid has no epoch.
  const high = BigInt(isCurrent ? world.epoch : 1) << (product === 'keeper' ? 16n : 32n);
  return [
    `${product === 'keeper' ? 'ClickHouse Keeper' : 'Zookeeper'} version: ${versions[product]}`,
    ...(mode === 'read-only' ? ['READ-ONLY mode; serving only read-only clients'] : []),
    `Latency min/avg/max: 0/0/${latencyMaxMs}`,
    `Received: ${received}`,
    `Sent: ${sent}`,
    `Connections: ${connections}`,
    `Outstanding: ${outstanding}`,
    `Zxid: 0x${(high + BigInt(isCurrent ? counter : 0)).toString(16)}`,
    `Mode: ${mode}`,
    `Node count: ${znodes}`,
  ];
}

/** The leader counts such a member while it loads the data, although it then fails. */
export const keepsLoading = ({ blocker, process, isObserver }: Member): boolean =>
  (blocker === 'slowSync' || blocker === 'diskFull') && process === 'running' && !isObserver;

function leaderFigures(world: World): Record<string, number> {
  const { product } = world.setup;
  // Keeper counts a follower whose log is not far behind, even if it is gone.
  const others = (product === 'keeper' ? world.members : [...world.joined.keys()]).filter(
    (one) => one !== world.leader,
  );
  const observers = others.filter(({ isObserver }) => isObserver).length;
  const loading = world.members.filter((one) => keepsLoading(one) && !others.includes(one)).length;
  const synced = { synced_followers: others.length - observers + (world.now % 2 === 0 ? loading : 0) };
  if (product === '3.4' || product === '3.5' || product === 'keeper')
    return { followers: others.length, ...synced };
  return { learners: others.length + loading, ...synced, synced_observers: observers };
}

function mntr(world: World, member: Member, mode: string): string[] {
  const { product } = world.setup;
  const isRecent = product !== '3.4' && product !== '3.5' && product !== 'keeper';
  const own = world.figuresOf(member);
  const figures = {
    version: versions[product],
    server_state: mode,
    znode_count: own.znodes,
    ephemerals_count: 0,
    packets_received: own.received,
    packets_sent: own.sent,
    num_alive_connections: own.connections,
    outstanding_requests: own.outstanding,
    ...(isRecent && own.recent),
    open_file_descriptor_count: member.isCrowded ? filesMax - 90 : 70,
    max_file_descriptor_count: filesMax,
    ...(isRecent && { uptime: (world.now - member.since) * 1_000, cnt_election_time: member.elections }),
    ...(isRecent &&
      mode !== 'standalone' &&
      mode !== 'read-only' && { quorum_size: world.voterIds.length + own.extraVoters }),
    ...(mode === 'leader' && leaderFigures(world)),
  };
  return Object.entries(figures).map(([key, value]) => `zk_${key}\t${value}`);
}

/** The text of /zookeeper/config, which is also the end of `conf`. */
export function membership(world: World, member: Member): string[] {
  const { members, setup } = world;
  const added = Array.from({ length: world.figuresOf(member).extraVoters }, (_, index) =>
    memberOf(members.length + index + 1),
  );
  return [
    ...[...members, ...added].map(
      ({ line, isObserver }) =>
        `server.${line}=zk${line}:2888:3888:${isObserver ? 'observer' : 'participant'}`,
    ),
    ...setup.groups.map((ids, index) => `group.${index + 1}=${ids.join(':')}`),
    ...Object.entries(setup.weights).map(([id, weight]) => `weight.${id}=${weight}`),
    'version=0',
  ];
}

function conf(world: World, member: Member, mode: string): string[] {
  const { product, tickMs, syncLimit, maxClientCnxns } = world.setup;
  if (product === 'keeper') return [`server_id=${member.myid}`, 'tcp_port=2181'];
  const own = [
    'clientPort=2181',
    'dataDir=/data/version-2',
    `tickTime=${tickMs}`,
    `maxClientCnxns=${maxClientCnxns}`,
  ];
  if (mode === 'standalone') return [...own, 'serverId=0'];
  const voting = [...own, `serverId=${member.myid}`, `syncLimit=${syncLimit}`];
  return product === '3.4' || mode === 'read-only'
    ? voting
    : [...voting, 'membership: ', ...membership(world, member)];
}

/** Returns why a new connection from the console gets no answer, if so. */
export function failureOf({ link, process, limit }: Member): Failure | 'noAddress' | null {
  if (link !== 'open')
    return ({ dns: 'noAddress', reject: 'refused', drop: 'timeout', relay: 'hangs' } as const)[link];
  if (process !== 'running')
    return ({ stopped: 'refused', paused: 'hangs', hostOff: 'timeout' } as const)[process];
  return limit === null ? null : limit === 'openFiles' ? 'hangs' : 'closes';
}

/** Whether it reaches the leader, fails there, and closes all connections before it tries again. */
export const flaps = ({ blocker }: Member): boolean => blocker === 'diskFull' || blocker === 'foreignData';

/** `isUnlucky` triggers the intermittent failures. */
export function replyOf(world: World, member: Member, word: Word, isUnlucky: boolean): Reply {
  const { product, whitelist } = world.setup;
  const failure = failureOf(member);
  if (failure !== null) return { failure };
  if (flaps(member) && isUnlucky) return { failure: 'closes' };
  if (whitelist?.includes(word) === false)
    return product === 'keeper'
      ? { failure: 'closes' }
      : { text: `${word} is not executed because it is not in the whitelist.\n` };
  const mode = modeOf(world, member);
  if (mode === null)
    return {
      text: `This ${product === 'keeper' ? '' : 'ZooKeeper '}instance is not currently serving requests\n`,
    };
  return { text: `${{ srvr, mntr, conf }[word](world, member, mode).join('\n')}\n` };
}
