import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { makeZxid } from '@/lib/protocol/zxid';
import { initialMessage } from '@/server/election/initial-message';
import { writeNotification } from '@/server/election/notification';
import { intBytes, learnerInfoBytes, packetBytes, packetTypes } from '@/server/zab/quorum-packet';
import { residentMb } from '../bench/proc';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { Stranger } from '../support/stranger';
import { until } from '../support/wait';

/**
 * Three members under load, with unknown peers at both peer ports. A non-member is disconnected with one log line that
 * identifies it. Writes, the leader and the members' memory use are not affected.
 */

const { FOLLOWERINFO, OBSERVERINFO, ACKEPOCH, ACK, REQUEST, NEWLEADER } = packetTypes;
/** The members' syncLimit: the time that a peer has to identify itself. */
const helloMs = 3_000;
/** LEADERINFO: header, protocol version, no ids. */
const leaderInfoBytes = 24;
/** The most that all attacks together may add to a member's memory. They send and announce far more. */
const grownMbMax = 150;

const startedMs = performance.now();
let ensemble: MixedEnsemble;
let leader: EnsembleMember;
let follower: EnsembleMember;
const residentBefore: number[] = [];
const load = { done: 0, failures: [] as string[], stop: false, running: [] as Promise<void>[] };
/** The kinds of log lines expected from each member, without ports and large numbers. */
const expected = new Map<number, Set<string>>([1, 2, 3].map((id) => [id, new Set()]));

async function write(client: ZooKeeperClient, id: number): Promise<void> {
  for (let count = 0; !load.stop; count += 1) {
    try {
      await client.setData('/load', Buffer.from(`${id} ${count}`), -1);
      load.done += 1;
    } catch (error) {
      load.failures.push(`server ${id}: ${String(error)}`);
    }
  }
}

beforeAll(async () => {
  ensemble = await MixedEnsemble.start({ kinds: ['zoodeck', 'zoodeck', 'zoodeck'], tickMs: 500 });
  leader = await ensemble.leader();
  follower = ensemble.members.find((member) => member !== leader)!;
  expect(leader.id).toBe(3);
  await ensemble.client().create('/load', Buffer.from(''), openAcl, 'persistent');
  for (const { id } of ensemble.members) {
    const client = ensemble.client([id]);
    await client.exists('/load');
    load.running.push(write(client, id));
  }
  await until('the load is on', () => (load.done > 500 ? true : undefined));
  for (const { pid } of ensemble.members) residentBefore.push(residentMb(pid));
});
afterAll(() => ensemble.stop());

function warningLines(member: EnsembleMember): string[] {
  // Until it first serves, a member warns of the others that have not started.
  const lines = member
    .output()
    .replace(/^[^]*?Peer state changed: /, '')
    .split('\n');
  return lines.flatMap((line) => / (?:WARN|ERROR) (.*)$/.exec(line)?.[1] ?? []);
}

/** The member's distinct warnings, without ports and large numbers. */
function warnings(member: EnsembleMember): string[] {
  const kinds = warningLines(member).map((line) =>
    line
      .replace(/ \(\d+ more like it since the last line\.\)$/, '')
      .replace(/127\.0\.0\.1:\d+/g, 'STRANGER')
      .replace(/\d{4,}/g, 'N'),
  );
  return [...new Set(kinds)];
}

/** Waits for a member to log a line, and marks the line as expected. */
async function reported(member: EnsembleMember, line: string): Promise<void> {
  expected.get(member.id)!.add(line);
  await until(`server ${member.id} logs: ${line}`, () => warnings(member).includes(line) || undefined);
}

/** Sends bytes to a port, and expects a disconnect and a log line. */
async function refused(member: EnsembleMember, port: number, bytes: Uint8Array, line: string): Promise<void> {
  const stranger = (await Stranger.open(port)).say(bytes);
  await stranger.closed();
  await reported(member, line);
}

const hello = (serverId: number): Buffer =>
  initialMessage(serverId, [{ host: '127.0.0.1', quorumPort: 1, electionPort: 1 }], false);
const long = (value: bigint): Buffer => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
};
const http = Buffer.from('GET / HTTP/1.1\r\nHost: zookeeper\r\n\r\n');
const infoOf = (serverId: number, type: number = FOLLOWERINFO): Buffer =>
  packetBytes(type, 0n, learnerInfoBytes(serverId, 0n));

const election = (reason: string): string =>
  `A connection to the election port from STRANGER is closed: ${reason}.`;
const quorum = (reason: string): string =>
  `A connection to the quorum port from STRANGER is closed: ${reason}.`;

test('rejects garbage at both peer ports', async () => {
  const { election: electionPort } = follower.peerPorts;
  await refused(
    follower,
    electionPort,
    Buffer.alloc(64, 0xa5),
    election('it uses the unsupported protocol version -N'),
  );
  await refused(
    follower,
    electionPort,
    http,
    election('it claims the server id N, but ids must be 0 to 255'),
  );
  const { quorum: quorumPort } = leader.peerPorts;
  await refused(
    leader,
    quorumPort,
    Buffer.alloc(64, 0xa5),
    quorum('-N is not a valid quorum packet type at byte 0'),
  );
  await refused(leader, quorumPort, http, quorum('N is not a valid quorum packet type at byte 0'));
  await refused(
    leader,
    quorumPort,
    Buffer.alloc(64),
    quorum('0 is not a valid quorum packet type at byte 0'),
  );
});

test('rejects an oversized length field without waiting for the data', async () => {
  const { election: electionPort } = follower.peerPorts;
  const address = Buffer.concat([long(-65_536n), long(9n), intBytes(0x7fff_ffff)]);
  await refused(
    follower,
    electionPort,
    address,
    election('its addresses have N bytes, but must have 1 to N'),
  );
  const stranger = (await Stranger.open(electionPort)).say(hello(9), intBytes(0x7fff_ffff));
  await stranger.closed();
  await reported(
    follower,
    'Server 9 at STRANGER sent a message of N bytes (allowed: 1 to N); the connection is closed.',
  );
  const { quorum: quorumPort } = leader.peerPorts;
  const huge = Buffer.concat([intBytes(FOLLOWERINFO), long(0n), intBytes(0x7fff_fff0)]);
  await refused(leader, quorumPort, huge, quorum('data of N bytes exceeds the limit of 256 at byte 12'));
  const ids = Buffer.concat([infoOf(9).subarray(0, -4), intBytes(0x7fff_ffff)]);
  await refused(leader, quorumPort, ids, quorum('N is not a valid number of ids at byte 40'));
});

test('rejects a peer that impersonates another server', async () => {
  const { election: electionPort } = follower.peerPorts;
  const own = `We got a connection request from a server with our own ID. STRANGER claims this server's id ${follower.id} on the election port.`;
  await refused(follower, electionPort, hello(follower.id), own);
  const { quorum: quorumPort } = leader.peerPorts;
  const closing = (who: string, reason: string): string =>
    `The connection of ${who} at STRANGER is closed: ${reason}.`;
  await refused(leader, quorumPort, infoOf(leader.id), closing('a peer', 'it claims the id of this server'));
  const taken = `that server is connected from STRANGER`;
  await refused(leader, quorumPort, infoOf(follower.id), closing(`server ${follower.id}`, taken));
  const newLeader = packetBytes(NEWLEADER, makeZxid(9n, 0n));
  await refused(
    leader,
    quorumPort,
    newLeader,
    closing('a peer', 'it began with NEWLEADER 0xN, not with FOLLOWERINFO or OBSERVERINFO'),
  );
});

test('rejects replayed follower packets and an out-of-range epoch', async () => {
  const epoch = (await leader.zxid())! >> 32n;
  const replay = [
    packetBytes(FOLLOWERINFO, makeZxid(epoch - 1n, 0n), learnerInfoBytes(follower.id, 0n)),
    packetBytes(ACKEPOCH, makeZxid(epoch - 1n, 9n), intBytes(Number(epoch) - 1)),
    packetBytes(ACK, makeZxid(epoch, 0n)),
    ...Array.from({ length: 100 }, (_, index) => packetBytes(ACK, makeZxid(epoch, BigInt(index + 1)))),
  ];
  const stranger = (await Stranger.open(leader.peerPorts.quorum)).say(...replay);
  await stranger.closed();
  const late = await Stranger.open(leader.peerPorts.quorum);
  late.say(packetBytes(FOLLOWERINFO, makeZxid(2n ** 31n - 1n, 0n), learnerInfoBytes(77, 0n)));
  await late.closed();
  await reported(
    leader,
    'The connection of a peer at STRANGER is closed: it reports the accepted epoch N, but the valid range is -1 (none) to N.',
  );
});

test('ignores votes for a leader with an old epoch or one that was never elected', async () => {
  const epoch = (await leader.zxid())! >> 32n;
  for (const member of ensemble.members) {
    for (const peerEpoch of [0n, epoch + 5n]) {
      const vote = { leader: 9, zxid: makeZxid(peerEpoch, 1n), electionEpoch: 1n, peerEpoch };
      for (const state of ['LEADING', 'LOOKING'] as const) {
        const stranger = await Stranger.open(member.peerPorts.election);
        const notification = writeNotification(state, vote, '');
        stranger.say(hello(9), intBytes(notification.length), notification);
        // A LOOKING peer receives the current leader; other peers get no reply.
        if (state === 'LOOKING' && member.id < 9) await stranger.heard(48);
        stranger.leave();
      }
    }
  }
});

test('disconnects a learner that violates the protocol after a valid handshake', async () => {
  const stranger = await Stranger.open(leader.peerPorts.quorum);
  stranger.say(infoOf(77, OBSERVERINFO));
  const info = await stranger.heard(leaderInfoBytes);
  const newEpoch = info.readBigInt64BE(4);
  stranger.say(packetBytes(ACKEPOCH, newEpoch, intBytes(-1)), packetBytes(ACK, newEpoch));
  stranger.say(packetBytes(ACK, makeZxid(99n, 99n)));
  const request = Buffer.concat([long(1n), intBytes(1), intBytes(5), Buffer.from('no request')]);
  for (let count = 0; count < 100; count += 1) stranger.say(packetBytes(REQUEST, -1n, request));
  stranger.say(packetBytes(NEWLEADER, newEpoch));
  await stranger.closed();
  await reported(
    leader,
    '******* GOODBYE /STRANGER ******** The connection of observer 77 at STRANGER is closed: NEWLEADER 0xN is not a valid packet from a learner.',
  );
});

test('disconnects a peer that sends its handshake too slowly', async () => {
  const both = [
    [follower, follower.peerPorts.election, hello(9), election],
    [leader, leader.peerPorts.quorum, infoOf(9), quorum],
  ] as const;
  await Promise.all(
    both.map(async ([member, port, bytes, line]) => {
      const stranger = await Stranger.open(port);
      const startedMs = performance.now();
      let said = 0;
      const timer = setInterval(() => stranger.say(bytes.subarray(said, ++said)), 200);
      await stranger.closed();
      clearInterval(timer);
      expect(performance.now() - startedMs).toBeGreaterThan(helloMs * 0.9);
      await reported(member, line('it did not identify itself within N ms'));
    }),
  );
});

test('a connection flood evicts only its own connections', async () => {
  const strangers: Stranger[] = [];
  const flood = async (member: EnsembleMember, port: number, line: string): Promise<void> => {
    for (let count = 0; count < 400; count += 1) strangers.push(await Stranger.open(port));
    await reported(member, line);
  };
  const reason = '64 connections are waiting to identify themselves, most of them from 127.0.0.1';
  await flood(follower, follower.peerPorts.election, election(reason));
  await flood(leader, leader.peerPorts.quorum, quorum(reason));
  // A new member can still connect during the flood.
  const stranger = (await Stranger.open(leader.peerPorts.quorum)).say(infoOf(78, OBSERVERINFO));
  await stranger.heard(leaderInfoBytes);
  stranger.leave();
  for (const one of strangers) one.leave();
});

test('limits the number of connected servers without an id', async () => {
  const { election: electionPort } = follower.peerPorts;
  const anonymous = Buffer.concat([long(-65_536n), long(2n ** 63n - 1n), hello(9).subarray(16)]);
  const strangers: Stranger[] = [];
  for (let count = 0; count < 150; count += 1)
    strangers.push((await Stranger.open(electionPort)).say(anonymous));
  await reported(follower, election('100 servers without an id are connected'));
  for (const one of strangers) one.leave();
});

test('handles repeated large garbage messages at both peer ports', async () => {
  const mebibyte = Buffer.alloc(1 << 20, 0x41);
  const { election: electionPort } = follower.peerPorts;
  for (let count = 0; count < 100; count += 1) {
    // A message of the maximum length, without its last byte.
    const stranger = await Stranger.open(electionPort);
    stranger.say(hello(9), intBytes(512 << 10), mebibyte.subarray(0, (512 << 10) - 1));
    const flooding = await Stranger.open(leader.peerPorts.quorum);
    flooding.say(mebibyte);
    await flooding.closed();
    stranger.leave();
  }
  expected.get(leader.id)!.add(quorum('N is not a valid quorum packet type at byte 0'));
});

test('no attack caused a failed write, a leader change or excessive memory growth', async () => {
  const done = load.done;
  await until('the load goes on', () => (load.done > done + 200 ? true : undefined));
  load.stop = true;
  await Promise.all(load.running);
  expect(load.failures).toEqual([]);
  const roles = await Promise.all(ensemble.members.map((member) => member.role()));
  expect(roles).toEqual(['follower', 'follower', 'leader']);
  for (const member of ensemble.members) {
    expect(member.output().match(/LOOKING ->/g)).toHaveLength(1);
    const kinds = expected.get(member.id)!;
    expect(new Set(warnings(member))).toEqual(kinds);
    // At most one line per kind and minute, despite hundreds of events.
    const minutes = Math.ceil((performance.now() - startedMs) / 60_000);
    expect(warningLines(member).length).toBeLessThanOrEqual(kinds.size * minutes);
  }
  expect((await ensemble.settled()) >> 32n).toBe(1n);
  for (const [index, { pid }] of ensemble.members.entries())
    expect(residentMb(pid) - residentBefore[index]!).toBeLessThan(grownMbMax);
});
