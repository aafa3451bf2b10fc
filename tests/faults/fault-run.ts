import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { isKeeperError, type ErrorName } from '@/lib/protocol/errors';
import { openAcl } from '@/lib/protocol/data';
import type { ZooKeeperClient } from '@/lib/client/client';
import { systemDisk } from '@/server/storage/disk';
import { Purger } from '@/server/storage/purger';
import { Random } from '../sim/random';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import type { MemberKind } from '../support/member';
import { TestRecorder } from '../support/recorder';
import { StalledCalls } from '../support/stalled-calls';
import { removeDir, tempDir } from '../support/temp';
import { treeOf } from '../support/tree-of';
import { until } from '../support/wait';
import { check } from './check';
import { FaultClient } from './client';
import { isWrite, keepHistory, type Entry, type Fault } from './history';
import {
  expectRunning,
  faultNames,
  inflict,
  isFreshAfter,
  repair,
  type FaultName,
  type Scene,
} from './nemesis';
import { MemberNetwork } from './network';
import type { Address } from './session';
import { groundOf, programs, runProgram, znodesOf, type Ground } from './workload';

/**
 * Runs an ensemble of real processes under load and faults, in rounds. In each round the clients work on the round's
 * own znodes while faults are injected. Then all faults are removed, every member must serve and have the same tree,
 * and the clients' replies are checked. Members keep their data between rounds.
 */

export interface FaultOptions {
  readonly seed: number;
  readonly kinds: readonly MemberKind[];
  /** Which faults may be chosen. */
  readonly faults?: readonly FaultName[];
}

export interface RoundResult {
  readonly acknowledged: number;
  readonly refused: number;
  readonly unknown: number;
  readonly faults: readonly Fault[];
  readonly elections: number;
  /** The longest time without an acknowledged write. */
  readonly silentMs: number;
  /** The violated guarantees. Empty if the round passed. */
  readonly broken: readonly string[];
}

const smallDiskId = 1;
const smallDiskMb = 512;
/**
 * Members take several snapshots per second. Old ones are purged before each fault, keeping enough for a learner to
 * sync.
 */
const snapshotsKept = 10;
const recoveryMs = 90_000;
/**
 * An Apache leader puts all ephemerals of a closing session into one transaction. With a lower limit, neither its
 * followers nor the leader itself (after a restart) can read that transaction.
 */
const packetBytesMax = 4 << 20;
const removedTogether = 500;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class FaultRun {
  private round = 0;
  /** Used only to choose faults, so that the duration of one round does not affect the next. */
  private readonly random: Random;
  private readonly clients: FaultClient[] = [];

  /** Follows the current leader, and must not harm the ensemble. */
  private readonly recorder: TestRecorder;

  private constructor(
    private readonly options: FaultOptions,
    readonly home: string,
    private readonly network: MemberNetwork,
    readonly ensemble: MixedEnsemble,
    private readonly calls: StalledCalls,
  ) {
    this.random = new Random(options.seed);
    // These faults occur far more often than the recorder's reconnect budget allows.
    this.recorder = new TestRecorder(path.join(home, 'recorder'), { firstPauseMs: 0 });
    this.recorder.start();
    this.recorder.follow(...ensemble.members);
  }

  static async start(options: FaultOptions): Promise<FaultRun> {
    const network = new MemberNetwork(options.kinds.length);
    const home = await tempDir('faults');
    const disk = path.join(home, `data${smallDiskId}`);
    try {
      mountSmall(disk);
      const calls = await StalledCalls.create(home);
      const ensemble = await MixedEnsemble.start({
        kinds: options.kinds,
        home,
        hostOf: (id) => network.address(id),
        wrap: (id) => network.wrap(id),
        env: calls.env,
        tickMs: 300,
        config: { initLimit: 60, syncLimit: 8, snapCount: 300, preAllocSize: 1024 },
        properties: [`-Djute.maxbuffer=${packetBytesMax}`],
      });
      return new FaultRun(options, home, network, ensemble, calls);
    } catch (error) {
      unmount(disk);
      network.remove();
      throw error;
    }
  }

  private get members(): readonly EnsembleMember[] {
    return this.ensemble.members;
  }

  /** Stops all processes, and deletes their data unless `keep` is set. */
  async stop(keep: boolean): Promise<void> {
    for (const client of this.clients) client.retire();
    await this.recorder.stop();
    await this.ensemble.stop();
    const disk = path.join(this.home, `data${smallDiskId}`);
    if (keep) cpSync(disk, `${disk}-kept`, { recursive: true });
    unmount(disk);
    this.network.remove();
    if (!keep) await removeDir(this.home);
  }

  /**
   * Runs load for at least `loadMs` with one fault at a time: the planned faults, or else random ones until the time is
   * up. A round that violates a guarantee leaves its history and the members' logs in `home`.
   */
  async runRound(loadMs: number, planned?: readonly FaultName[]): Promise<RoundResult> {
    const number = (this.round += 1);
    const ground = groundOf(`/round-${number}`);
    const entries: Entry[] = [];
    const done: Fault[] = [];
    const broken: string[] = [];
    let elections = 0;
    try {
      const epochBefore = await this.epoch();
      await this.prepare(ground, number);
      await this.load(ground, loadMs, planned, entries, done);
      await this.ensemble.allServing(recoveryMs);
      await this.look(ground, entries);
      broken.push(...(await this.differences()));
      broken.push(...(await this.recorded()));
      elections = Number((await this.epoch()) - epochBefore);
    } catch (error) {
      broken.push(messageOf(error));
    }
    broken.push(...check(entries, isFreshAfter(done, this.ensemble)));
    if (broken.length > 0) await this.keep(entries, done, broken);
    const count = (wanted: Entry['outcome']): number =>
      entries.filter(({ outcome }) => outcome === wanted).length;
    return {
      acknowledged: count('ok'),
      refused: count('failed'),
      unknown: count('unknown'),
      faults: done,
      elections,
      silentMs: longestGapMs(entries),
      broken,
    };
  }

  private client(
    name: string,
    members: readonly EnsembleMember[],
    ground: Ground,
    entries: Entry[],
    sessionTimeoutMs: number,
  ): FaultClient {
    const addresses: Address[] = members.map(({ host, port }) => ({ host, port }));
    const random = new Random(this.options.seed * 10_000 + this.clients.length);
    const client = new FaultClient(name, addresses, random, entries, sessionTimeoutMs, ground.barrier);
    this.clients.push(client);
    return client;
  }

  /**
   * Creates this round's znodes and deletes the previous round's. Retries, because a busy machine can lose a connection
   * here too.
   */
  private async prepare(ground: Ground, number: number): Promise<void> {
    await until(
      'the znodes of the round are there',
      async () => {
        const client = this.ensemble.client();
        try {
          if (number > 1) await removeAll(client, `/round-${number - 1}`);
          for (const [at, data] of znodesOf(ground))
            await client
              .create(at, Buffer.from(data), [...openAcl], 'persistent')
              .catch(passing('NODEEXISTS'));
        } finally {
          client.close();
        }
        return true;
      },
      recoveryMs,
    );
  }

  private async load(
    ground: Ground,
    loadMs: number,
    planned: readonly FaultName[] | undefined,
    entries: Entry[],
    done: Fault[],
  ): Promise<void> {
    let stopped = false;
    const work = programs.flatMap((program) =>
      Array.from({ length: program.clients }, (_, index) => {
        const client = this.client(
          `${program.name} ${index}`,
          this.members,
          ground,
          entries,
          program.sessionTimeoutMs,
        );
        return runProgram(program, { client, ground, random: client.random, stopped: () => stopped });
      }),
    );
    const working = Promise.all(work);
    // Awaited below. If injecting a fault fails, the round reports that error instead.
    working.catch(() => undefined);
    const client = this.client('nemesis', this.members, ground, entries, 5_000);
    const smallDisk = this.ensemble.member(smallDiskId);
    const { ensemble, network, random } = this;
    const scene: Scene = { ensemble, network, random, ground, client, smallDisk, calls: this.calls };
    try {
      await this.afflict(scene, loadMs, planned, done);
    } finally {
      stopped = true;
      await repair(scene);
    }
    await within(
      working,
      recoveryMs,
      'some clients found no member that serves after all faults were healed',
    );
    await client.close();
  }

  private async afflict(
    scene: Scene,
    loadMs: number,
    planned: readonly FaultName[] | undefined,
    done: Fault[],
  ): Promise<void> {
    const endMs = performance.now() + loadMs;
    const names = planned === undefined ? null : [...planned];
    while (names === null ? performance.now() < endMs : names.length > 0) {
      await pause(this.random.int(200, 2_500));
      await this.purge();
      await inflict(scene, names?.shift() ?? this.random.pick(this.options.faults ?? faultNames), done);
    }
    if (performance.now() < endMs) await pause(endMs - performance.now());
    expectRunning(this.ensemble);
  }

  /** Reads the final state through each member. All ephemerals must be gone, because no session is left. */
  private async look(ground: Ground, entries: Entry[]): Promise<void> {
    const late: Entry[] = [];
    const patient = this.client('patient', this.members, ground, late, 5_000);
    for (const parent of [ground.ephemerals, ground.crowd, ground.storm, ground.lock])
      await until(
        `the ephemerals of ${parent} go with their sessions`,
        async () => {
          const list = await patient.list(parent);
          return list.outcome === 'ok' && list.names.length === 0 ? true : undefined;
        },
        recoveryMs,
      );
    await patient.close();
    for (const member of this.members) {
      const client = this.client(`final ${member.id}`, [member], ground, entries, 5_000);
      for (const at of [...ground.registers, ...ground.bigs, ground.fenced])
        await answered(() => client.read(at, 'quorumRead'));
      for (const at of [ground.set, ground.sequence, ground.ephemerals])
        await answered(() => client.list(at));
      await until('the accounts are read', async () =>
        (await client.total(ground.root, ground.accounts)).length > 0 ? true : undefined,
      );
      await client.close();
    }
  }

  /** Checks that all members have the same transactions, the same digests at the same zxids, and the same tree. */
  private async differences(): Promise<string[]> {
    await this.ensemble.settled(recoveryMs);
    const broken: string[] = [];
    const digests = new Map<string, string>();
    for (const member of this.members) {
      const reported = (await member.word('hash')).split('\n').filter(Boolean);
      // While it replays the log over a snapshot taken under load, Apache's server records digests of intermediate
      // states.
      for (const line of member.kind === 'apache' ? reported.slice(-1) : reported) {
        const [zxid, digest] = line.split(': ') as [string, string];
        const known = digests.get(zxid) ?? digest;
        if (known !== digest)
          broken.push(`server ${member.id} has digest ${digest} at ${zxid}, others have ${known}`);
        digests.set(zxid, known);
      }
    }
    const trees = await Promise.all(this.members.map((member) => this.treeAt(member)));
    const [first, ...others] = trees.map((tree) => new Set(tree));
    for (const [index, other] of others.entries()) {
      const apart = [
        ...[...first!].filter((line) => !other.has(line)),
        ...[...other].filter((line) => !first!.has(line)),
      ].map((line) => line.slice(0, 300));
      if (apart.length > 0)
        broken.push(`servers 1 and ${index + 2} differ in ${apart.length} lines, as in ${apart[0]}`);
    }
    return broken;
  }

  /** Checks that the recorder catches up by itself, and has as many znodes as the members. */
  private async recorded(): Promise<string[]> {
    const { recorder, ensemble } = this;
    await recorder.reached(await ensemble.settled(recoveryMs), recoveryMs);
    const [, count] = /^zk_znode_count\t(\d+)$/m.exec(await ensemble.member(1).word('mntr')) ?? [];
    const znodes = recorder.status!.znodes + 1;
    return znodes === Number(count) ? [] : [`the recorder has ${znodes} znodes, server 1 has ${count}`];
  }

  private treeAt({ id }: EnsembleMember): Promise<string[]> {
    return until(
      `the tree of server ${id} is read`,
      async () => {
        const client = this.ensemble.client([id]);
        return treeOf(client).finally(() => client.close());
      },
      recoveryMs,
    );
  }

  private async epoch(): Promise<bigint> {
    const leader = await this.ensemble.leader();
    return ((await leader.zxid()) ?? 0n) >> 32n;
  }

  private async purge(): Promise<void> {
    for (const { dataDir } of this.members) {
      const folder = path.join(dataDir, 'version-2');
      // A member that is syncing may delete files itself. The next purge finishes the work.
      await new Purger(systemDisk, { snapDir: folder, logDir: folder }, snapshotsKept, { warn() {} }).run();
    }
  }

  private async keep(
    entries: readonly Entry[],
    done: readonly Fault[],
    broken: readonly string[],
  ): Promise<void> {
    keepHistory(path.join(this.home, `history-${this.round}.jsonl`), entries, done);
    appendFileSync(path.join(this.home, 'broken.txt'), broken.map((line) => `${line}\n`).join(''));
    await this.ensemble.keepOutputs();
  }
}

function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause === undefined ? error.message : `${error.message}: ${messageOf(error.cause)}`;
}

const mounted = new Set<string>();

function mountSmall(folder: string): void {
  mkdirSync(folder);
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${smallDiskMb}m`, 'tmpfs', folder]);
  mounted.add(folder);
}

function unmount(folder: string): void {
  // Unmount lazily, because an exiting process may still have a file open there.
  if (mounted.delete(folder)) execFileSync('umount', ['--lazy', folder]);
}

process.on('exit', () => {
  for (const folder of mounted) unmount(folder);
});

function longestGapMs(entries: readonly Entry[]): number {
  const atMs = entries
    .filter(({ op, outcome }) => isWrite(op) && outcome === 'ok')
    .map(({ repliedMs }) => repliedMs)
    .sort((a, b) => a - b);
  return atMs.reduce((longest, at, index) => Math.max(longest, at - (atMs[index - 1] ?? at)), 0);
}

/** Retries until the operation succeeds. */
function answered(ask: () => Promise<Entry>): Promise<true> {
  return until(
    'a read is answered',
    async () => ((await ask()).outcome === 'ok' ? true : undefined),
    recoveryMs,
  );
}

/** Ignores the error that means the operation was already done. */
function passing(code: ErrorName): (error: unknown) => null {
  return (error) => {
    if (!isKeeperError(error, code)) throw error;
    return null;
  };
}

/** Deletes a subtree. The children of a znode are deleted concurrently, in batches. */
async function removeAll(client: ZooKeeperClient, at: string): Promise<void> {
  const listed = await client.getChildren(at).catch(passing('NONODE'));
  if (listed === null) return;
  const { children } = listed.value;
  for (let from = 0; from < children.length; from += removedTogether)
    await Promise.all(
      children.slice(from, from + removedTogether).map((name) => removeAll(client, `${at}/${name}`)),
    );
  await client.delete(at, -1).catch(passing('NONODE'));
}

async function within(work: Promise<unknown>, timeoutMs: number, otherwise: string): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${otherwise} (${timeoutMs} ms)`)), timeoutMs);
  });
  await Promise.race([work, late]).finally(() => clearTimeout(timer));
}
