import { afterEach, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../support/connect';
import { MixedEnsemble } from '../support/ensemble-members';
import { mntr } from '../support/four-letter';
import { HostClient } from '../support/host-client';
import { memberKinds, startMember, type Member, type MemberKind, useNewestApache } from '../support/member';
import { until } from '../support/wait';

useNewestApache();

/**
 * Compares which `mntr` metrics change under the same load on Apache's server and on ours. Metrics that change on only
 * one of them are listed below with the reason. Every other metric must change on both or on neither.
 */

const tidy: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const step of tidy.splice(0).reverse()) await step();
});

/** Metrics that stay 0 on our server because the stage that they measure does not exist. */
const missing: readonly { readonly because: string; readonly keys: readonly string[] }[] = [
  {
    because:
      'requests are taken from their connections as there is room for them, not out of a queue of their own',
    keys: ['cnt_request_throttle_queue_time_ms'],
  },
  {
    because: 'a write becomes a transaction in the event that brought it',
    keys: ['cnt_prep_processor_queue_size', 'cnt_prep_processor_queue_time_ms'],
  },
  {
    because: 'a transaction is appended as it is proposed: proposal_process_time has it',
    keys: ['cnt_sync_process_time'],
  },
  {
    because:
      'reads and commits are worked off in the order of events, not by a thread that is fed from queues; what a request waits there for is write_commitproc_time_ms and read_commitproc_time_ms',
    keys: [
      'cnt_commit_commit_proc_req_queued',
      'cnt_commit_process_time',
      'cnt_concurrent_request_processing_in_commit_processor',
      'cnt_pending_session_queue_size',
      'cnt_read_commit_proc_issued',
      'cnt_read_commit_proc_req_queued',
      'cnt_read_final_proc_time_ms',
      'cnt_reads_after_write_in_session_queue',
      'cnt_reads_issued_from_session_queue',
      'cnt_requests_in_session_queue',
      'cnt_server_write_committed_time_ms',
      'cnt_session_queues_drained',
      'cnt_time_waiting_empty_pool_in_commit_processor_read_ms',
      'cnt_write_batch_time_in_commit_processor',
      'cnt_write_commit_proc_issued',
      'cnt_write_commit_proc_req_queued',
    ],
  },
  {
    because: 'a learner has no queue in front of its processors',
    keys: ['cnt_learner_request_processor_queue_size'],
  },
  {
    because: 'there is no cache of responses to miss',
    keys: ['response_packet_cache_misses', 'response_packet_get_children_cache_misses'],
  },
];

/**
 * Metrics that depend on chance or on the platform. The JVM may pause. Apache's leader sends a snapshot to an empty
 * member that joins late even if nothing was ever written, and ours does not. Ours writes a first snapshot into an
 * empty folder in any role, because its logs cannot be read without one. A busy machine may delay a client so that it
 * reconnects.
 *
 * Separate tests below check that both servers sync members that have data, and count dropped connections, in the same
 * way.
 */
const either =
  /^(cnt_jvm_pause_time_ms|open_file_descriptor_count|snap_count|diff_count|cnt_inflight_(snap|diff)_count|cnt_snapshottime|cnt_.*_ack_latency|looking_count|cnt_election_time|last_client_response_size|outstanding_requests|connection_drop_count)$/;

/** Returns the counters and gauges that are above 0, without derived statistics. */
function movedOf(values: ReadonlyMap<string, string>): Set<string> {
  const counts = [...values].filter(([key]) => !/^(avg|min|max|sum|p\d+)_/.test(key));
  return new Set(counts.filter(([, value]) => Number(value) > 0).map(([key]) => key));
}

function compare(apache: ReadonlyMap<string, string>, ours: ReadonlyMap<string, string>): void {
  const theirs = movedOf(apache);
  const own = movedOf(ours);
  const explained = new Map(missing.flatMap(({ because, keys }) => keys.map((key) => [key, because])));
  const known = (key: string): boolean => apache.has(key) && ours.has(key) && !either.test(key);
  expect(
    [...theirs].filter((key) => known(key) && !own.has(key) && !explained.has(key)),
    'moves at Apache’s only',
  ).toEqual([]);
  expect(
    [...own].filter((key) => known(key) && !theirs.has(key)),
    'moves at ours only',
  ).toEqual([]);
  expect(
    [...own].flatMap((key) => (explained.has(key) ? [`${key}: ${explained.get(key)}`] : [])),
    'moves although it is said not to',
  ).toEqual([]);
}

/** Generates writes, reads queued behind them, watches, an ephemeral znode, a failed request and a closed session. */
async function load(connect: () => ZooKeeperClient, app: string): Promise<void> {
  const client = connect();
  await client.create(app, Buffer.from('x'), openAcl, 'persistent');
  await client.create(`${app}/e`, Buffer.from('y'), openAcl, 'ephemeral');
  await client.exists(app, true);
  await client.exists(`${app}/none`, true);
  await client.getChildren(app, true);
  const value = Buffer.from('z');
  await Promise.all(
    Array.from({ length: 600 }, (_, index): Promise<unknown> =>
      index % 2 === 0 ? client.setData(app, value, -1) : client.getData(app),
    ),
  );
  await client.create(`${app}/none`, null, openAcl, 'persistent');
  await expect(client.delete(app, -1)).rejects.toThrow('NOTEMPTY');
  const other = connect();
  await other.create(`${app}/f`, null, openAcl, 'ephemeral');
  other.close();
  await until('the ephemeral is gone', async () =>
    (await client.exists(`${app}/f`)).value === null ? true : undefined,
  );
}

async function alone(kind: MemberKind): Promise<ReadonlyMap<string, string>> {
  const member: Member = await startMember(kind, { config: { snapCount: 400 } });
  tidy.push(() => member.stop());
  const connect = (): ZooKeeperClient => {
    const client = connectTo(member.port, { sessionTimeoutMs: 30_000 });
    tidy.push(() => client.close());
    return client;
  };
  await load(connect, '/app');
  return until('a snapshot is written', async () => {
    const values = await mntr(member.port);
    return Number(values.get('cnt_snapshottime')) > 0 ? values : undefined;
  });
}

test('the same metrics change on a standalone server', async () => {
  compare(await alone('apache'), await alone('zoodeck'));
});

async function together(kind: MemberKind): Promise<ReadonlyMap<string, string>[]> {
  const ensemble = await MixedEnsemble.start({ kinds: [kind, kind, kind], config: { snapCount: 100_000 } });
  tidy.push(() => ensemble.stop());
  for (const id of [1, 3]) await load(() => ensemble.client([id], 30_000), `/app${id}`);
  await ensemble.settled();
  return Promise.all([1, 3].map((id) => mntr(ensemble.member(id).port)));
}

test('the same metrics change on a follower and on a leader', async () => {
  const apache = await together('apache');
  const ours = await together('zoodeck');
  expect(apache.map((values) => values.get('server_state'))).toEqual(['follower', 'leader']);
  for (const index of [0, 1]) compare(apache[index]!, ours[index]!);
});

test.each(memberKinds)(
  'counts a dropped connection when a client disconnects without closing its session: %s',
  async (kind) => {
    const member = await startMember(kind);
    tidy.push(() => member.stop());
    const dropped = async () => Number((await mntr(member.port)).get('connection_drop_count'));
    await (await HostClient.open(member.port, '127.0.0.61')).close();
    const before = await dropped();
    (await HostClient.open(member.port, '127.0.0.61')).drop();
    expect(await until('it is counted', async () => (await dropped()) - before || undefined)).toBe(1);
  },
);

/** Counts the snapshot syncs and diff syncs that the leader of three members sent, at startup and after each step. */
async function syncs(kind: MemberKind): Promise<string[]> {
  const ensemble = await MixedEnsemble.start({ kinds: [kind, kind, kind] });
  tidy.push(() => ensemble.stop());
  const leader = ensemble.member(3);
  const reported: string[] = [];
  let before = { snaps: 0, diffs: 0 };
  const report = async (): Promise<void> => {
    const values = await mntr(leader.port);
    const now = { snaps: Number(values.get('snap_count')), diffs: Number(values.get('diff_count')) };
    reported.push(`${now.snaps - before.snaps} snapshots, ${now.diffs - before.diffs} differences`);
    before = now;
  };
  await report();
  const client = ensemble.client([3], 30_000);
  // More than a third of the current snapshot's size, so that sending a snapshot is cheaper than sending the log.
  for (let count = 0; count < 20; count += 1)
    await client.create(`/n${count}`, Buffer.alloc(1_000), openAcl, 'persistent');
  for (const [id, isWiped] of [
    [1, true],
    [2, false],
  ] as const) {
    const member = ensemble.member(id);
    await member.halt();
    if (isWiped) await member.wipe();
    await client.create(`/while-${id}-is-away`, null, openAcl, 'persistent');
    await member.start();
    await member.serving();
    await ensemble.settled();
    await report();
  }
  for (const id of [1, 2]) expect((await mntr(ensemble.member(id).port)).get('snap_count')).toBe('0');
  return reported;
}

test('the leader increments snap_count or diff_count once for each member that it syncs', async () => {
  const apache = await syncs('apache');
  const ours = await syncs('zoodeck');
  expect(ours.slice(1)).toEqual(apache.slice(1));
});
