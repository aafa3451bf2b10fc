import { expect, test } from 'vitest';
import { JuteWriter } from '@/lib/jute/writer';
import { ops } from '@/lib/protocol/ops';
import { makeZxid, zxidCounter, zxidNone } from '@/lib/protocol/zxid';
import { Txn, writeTxn } from '@/server/tree/txn';
import type { LearnerHost, PeerLink, ZabState, ZabStorage } from '@/server/zab/contract';
import { History } from '@/server/zab/history';
import { Learner } from '@/server/zab/learner';
import { PacketReader } from '@/server/zab/packet-reader';
import { intBytes, packetBytes, packetTypes } from '@/server/zab/quorum-packet';
import { MemoryLog } from '@/tests/support/memory-log';
import { settings } from './leader-stage';

/** A follower without sockets, files or clocks, and a leader whose messages the test scripts. */

const { ACK, ACKEPOCH, COMMIT, DIFF, LEADERINFO, NEWLEADER, PING, PROPOSAL, SNAP, UPTODATE } = packetTypes;
const at = (counter: number): bigint => makeZxid(1n, BigInt(counter));

function payloadOf(zxid: bigint, paths: readonly string[]): Buffer {
  const txn = new Txn(ops.closeSession.code, 7n, 1, zxid, 1, Number(zxidCounter(zxid)), 0);
  txn.paths = paths;
  const writer = new JuteWriter();
  writeTxn(writer, txn);
  return writer.copy();
}

class Follower implements PeerLink {
  readonly remote = 'nowhere:1';
  readonly queuedBytes = 0;
  readonly warnings: string[] = [];
  /** The counters of the applied transactions, and when the role started serving or ended. */
  readonly reported: (number | string)[] = [];
  private readonly log = new MemoryLog();
  private readonly packets = new PacketReader(1 << 20);
  private readonly learner: Learner;
  readonly history: History;
  /** Its disk shows that transactions are missing. */
  isHoled = false;
  reloads = 0;
  /** If set, each event ends after one commit, and these are the events that continue it. */
  resumptions: ((nowMs: number) => void)[] | null = null;

  constructor(last: bigint, history?: History) {
    this.history = history ?? new History(this.log, last, 500);
    const storage: ZabStorage = {
      log: this.log,
      epochs: { acceptedEpoch: 0, currentEpoch: 0, setAcceptedEpoch() {}, setCurrentEpoch() {} },
      whenSynced: (done) => {
        this.sync();
        done();
      },
      whenReplaceable: (done) => done(),
      truncate: (zxid, reload, done) => {
        if (reload) this.reloads += 1;
        done(this.isHoled ? zxidNone : zxid);
      },
      installSnapshot: (done) => done(),
      readLog: (_request, done) => done(null),
      snapshotBytes: 0,
    };
    const state: ZabState = {
      lastApplied: last,
      beginSnapshot: () => ({ zxid: 0n, sessions: [], acls: [], writeNodes: () => false }),
      beginRestore: () => ({ session() {}, acl() {}, node() {}, finish() {} }),
    };
    const host: LearnerHost = {
      serving: () => void this.reported.push('serves'),
      commit: (zxid) => void this.reported.push(Number(zxidCounter(zxid))),
      ended: () => void this.reported.push('ended'),
      syncDone() {},
      revalidated() {},
      takeTouched: () => [],
      configProposed() {},
      reconfigCommitted() {},
    };
    const warn = (sentence: string): void => void this.warnings.push(sentence);
    const { history: own } = this;
    this.learner = new Learner(
      {
        serverId: 2,
        isObserver: false,
        configVersion: 0n,
        settings,
        history: own,
        storage,
        state,
        host,
        warn,
        nowMs: 0,
        yieldTo: (resume) => this.resumptions?.push(resume) !== undefined,
      },
      this,
    );
  }

  send(bytes: Buffer): void {
    this.packets.push(Buffer.from(bytes));
  }

  whenDrained(): void {}
  pause(): void {}
  resume(): void {}
  close(): void {}

  bytes(chunk: Buffer): void {
    this.learner.bytes(chunk, 0);
    this.learner.flush();
  }

  hear(type: number, zxid: bigint, data: Buffer | null = null): void {
    this.bytes(packetBytes(type, zxid, data));
  }

  propose(zxid: bigint, paths: readonly string[] = []): void {
    this.hear(PROPOSAL, zxid, payloadOf(zxid, paths));
  }

  sync(): void {
    const count = this.log.pending;
    this.log.sync();
    this.history.synced(count);
    this.learner?.logSynced(this.history.lastSynced, 0);
    this.learner?.flush();
  }

  /** The zxids of the packets of this type that were sent since the last call. */
  sent(type: number): bigint[] {
    const zxids: bigint[] = [];
    for (let packet = this.packets.next(); packet !== null; packet = this.packets.next())
      if (packet.type === type) zxids.push(packet.zxid);
    return zxids;
  }

  /** Receives LEADERINFO, so that the sync up to NEWLEADER can follow. */
  meet(): this {
    this.hear(LEADERINFO, at(0), intBytes(0x10000));
    return this;
  }

  serve(): this {
    this.hear(DIFF, this.history.lastLogged);
    this.hear(NEWLEADER, at(0));
    this.hear(UPTODATE, at(0));
    this.sent(ACK);
    return this;
  }
}

test('a follower continues if its leader skips a zxid, and acknowledges only what was proposed', () => {
  const follower = new Follower(0n).meet().serve();
  for (const counter of [1, 2, 5, 6]) follower.propose(at(counter));
  follower.sync();
  expect(follower.sent(ACK)).toEqual([at(1), at(2), at(5), at(6)]);
  for (const counter of [1, 2, 5, 6]) follower.hear(COMMIT, at(counter));
  expect(follower.reported).toEqual(['serves', 1, 2, 5, 6]);
  expect(follower.warnings).toEqual([
    'The leader skipped the zxids between 0x100000002 and 0x100000005. No transaction is missing.',
  ]);
});

test('skips transactions that the snapshot already contains', () => {
  const follower = new Follower(0n).meet();
  const snapshot = new JuteWriter();
  for (const count of [0, 0]) snapshot.int(count);
  for (const mark of ['/', 'BenWasHere']) snapshot.ustring(mark);
  follower.hear(SNAP, at(5));
  follower.bytes(snapshot.copy());
  for (const counter of [4, 5, 6]) follower.propose(at(counter));
  follower.hear(COMMIT, at(4));
  follower.hear(COMMIT, at(5));
  follower.hear(NEWLEADER, at(0));
  follower.hear(UPTODATE, at(0));
  follower.hear(COMMIT, at(6));
  expect(follower.reported).toEqual(['serves', 6]);
  expect(follower.sent(ACK)).toEqual([at(0), at(6), at(0)]);
});

test('accepts a history with a skipped zxid once a reload shows that nothing is missing', () => {
  const follower = new Follower(at(2)).meet();
  follower.hear(DIFF, at(5));
  follower.propose(at(3));
  follower.propose(at(5));
  follower.hear(COMMIT, at(5));
  follower.propose(at(6));
  follower.hear(NEWLEADER, at(0));
  expect(follower.reloads).toBe(1);
  follower.hear(UPTODATE, at(0));
  // It was restored with the others.
  follower.hear(COMMIT, at(6));
  follower.propose(at(7));
  follower.hear(COMMIT, at(7));
  expect(follower.reported).toEqual(['serves', 7]);
});

test('discards a history with a lost transaction, and requests a full snapshot', () => {
  const first = new Follower(at(2)).meet();
  expect(first.sent(ACKEPOCH)).toEqual([at(2)]);
  first.isHoled = true;
  first.hear(DIFF, at(5));
  first.propose(at(5));
  first.hear(NEWLEADER, at(0));
  expect([first.reported, first.sent(ACK)]).toEqual([['ended'], []]);
  expect(new Follower(at(2), first.history).meet().sent(ACKEPOCH)).toEqual([zxidNone]);
});

test('a follower accepts a closeSession whose ephemeral paths together exceed jute.maxbuffer', () => {
  const follower = new Follower(0n).meet().serve();
  follower.propose(
    at(1),
    Array.from({ length: 6_000 }, (_, index) => `/${index}`.padEnd(500, 'x')),
  );
  follower.sync();
  follower.hear(COMMIT, at(1));
  expect(follower.reported).toEqual(['serves', 1]);
});

test('a follower applies its backlog in slices, and answers the leader between them', () => {
  const follower = new Follower(0n).meet();
  const resumptions: Follower['resumptions'] = (follower.resumptions = []);
  follower.hear(DIFF, 0n);
  follower.hear(NEWLEADER, at(0));
  for (const counter of [1, 2, 3]) follower.propose(at(counter));
  follower.hear(COMMIT, at(3));
  follower.hear(UPTODATE, at(0));
  expect(follower.reported).toEqual([1]);
  follower.hear(PING, at(3));
  expect(follower.sent(PING)).toEqual([at(3)]);
  follower.propose(at(4));
  follower.propose(at(5));
  follower.sync();
  expect(follower.sent(ACK).slice(-2)).toEqual([at(4), at(5)]);
  // A further commit does not lengthen the backlog.
  follower.hear(COMMIT, at(4));
  expect(follower.reported).toEqual([1, 2]);
  while (resumptions.length > 0) resumptions.shift()!(0);
  expect(follower.reported).toEqual([1, 2, 3, 4, 'serves']);
  follower.hear(COMMIT, at(5));
  expect(follower.reported.at(-1)).toBe(5);
});
