import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { RoundPorts } from '@/lib/services/ensemble/agreement/round';
import type { Random } from '../../../../sim/random';

/**
 * Members that apply one history at their own pace. As in Apache's server, a member reads its figures after its zxid,
 * and changes its tree before it raises the zxid.
 */

export const workloads = ['idle', 'creates', 'locks', 'multis'] as const;
export const releases = ['3.4.10', '3.5.10', '3.9.5', 'mixed'] as const;

export interface Setup {
  readonly workload: (typeof workloads)[number];
  readonly release: (typeof releases)[number];
  readonly isSrvrOnly: boolean;
  readonly size: number;
  /** The chance that a batch of transactions is committed between two requests of the console. */
  readonly load: number;
  /** Whether one member applied a transaction twice while it caught up, and so has logged a wrong digest. */
  readonly hasRepeater?: boolean;
}

/** What a member's tree has more than the true one. */
export interface Damage {
  readonly znodes: number;
  readonly ephemerals: number;
  readonly dataBytes: number;
}

const epochStart = 0x3_0000_0000n;
const digestEvery = 128;
const zxidOf = (index: number): string => `0x${(epochStart + BigInt(index)).toString(16)}`;

export class Replicas {
  readonly names: readonly string[];
  readonly damages = new Map<string, Damage>();
  requests = 0;
  transactions = 0;
  /** The true number of znodes after each transaction. */
  private readonly counts = Array.from({ length: 300 }, () => 5_000);
  private readonly applied = new Map<string, number>();
  private readonly mismatches = new Map<string, number>();
  private readonly repeater: string;

  constructor(
    private readonly random: Random,
    private readonly setup: Setup,
  ) {
    this.names = Array.from({ length: setup.size }, (_, index) => `zk${index}`);
    this.repeater = setup.hasRepeater === true ? random.pick(this.names) : '';
    for (const name of this.names) this.applied.set(name, this.counts.length - 1);
    if (this.repeater !== '') this.mismatches.set(this.repeater, 3);
  }

  private versionOf(name: string): string {
    const { release } = this.setup;
    return release === 'mixed' ? ['3.5.10', '3.4.10', '3.9.5'][this.names.indexOf(name) % 3]! : release;
  }

  private commit(change: number): void {
    this.counts.push(this.counts.at(-1)! + change);
  }

  /** Lets some time pass. A member catches up completely or partly. */
  private step(catchUp: number): void {
    const { random, setup, counts } = this;
    if (setup.workload !== 'idle' && random.chance(setup.load))
      for (let left = random.int(1, 20); left > 0; left -= 1) {
        const toggle = counts.length % 2 === 0 ? 1 : -1;
        this.commit({ creates: 1, locks: toggle, multis: toggle * 100 }[setup.workload]);
      }
    for (const name of this.names) {
      const from = this.applied.get(name)!;
      const to = random.chance(catchUp) ? counts.length - 1 : random.int(from, counts.length - 1);
      const differs = name !== 'zk0' && this.damages.get(name) !== this.damages.get('zk0');
      if (differs) this.mismatches.set(name, (this.mismatches.get(name) ?? 0) + to - from);
      this.applied.set(name, to);
    }
  }

  private znodesOf(name: string): number {
    const index = this.applied.get(name)!;
    const done = this.counts[index]!;
    const next = this.counts[index + 1] ?? done;
    const count = this.random.int(Math.min(done, next), Math.max(done, next));
    return count - Number(this.versionOf(name) === '3.4.10') + (this.damages.get(name)?.znodes ?? 0);
  }

  private state(name: string): { zxid: string; znodes: number } {
    this.step(0.7);
    const zxid = zxidOf(this.applied.get(name)!);
    if (this.random.chance(0.1)) this.step(0.7);
    return { zxid, znodes: this.znodesOf(name) };
  }

  private monitor(name: string) {
    this.step(0.7);
    const znodes = this.znodesOf(name);
    const damage = this.damages.get(name);
    const own = znodes - (damage?.znodes ?? 0);
    const serverLines = this.versionOf(name) === '3.4.10' ? 0 : 150 + 9 * this.names.indexOf(name);
    return {
      znodes,
      ephemerals: own - 4_000 + (damage?.ephemerals ?? 0),
      dataBytes: own * 30 + serverLines + (damage?.dataBytes ?? 0),
      mismatches: this.setup.release === '3.9.5' ? (this.mismatches.get(name) ?? 0) : null,
    };
  }

  /** The regular probes, some time after the last request. */
  probe(at: number): Map<string, ProbeReading> {
    this.step(1);
    const readingOf = (name: string, index: number): ProbeReading => {
      const state = this.state(name);
      const { mismatches = null, ...figures } = this.setup.isSrvrOnly ? {} : this.monitor(name);
      const role = index === 0 ? 'leader' : index === 3 ? 'observer' : 'follower';
      const source = this.setup.isSrvrOnly ? 'srvr' : 'mntr';
      const fixed = { at, up: true, role, source, probeMs: 2, fault: null, blindSpots: [] } as const;
      const release = { version: this.versionOf(name), product: 'apache' } as const;
      return { ...nothingMeasured, ...fixed, ...release, ...state, ...figures, digestMismatches: mismatches };
    };
    return new Map(this.names.map((name, index) => [name, readingOf(name, index)]));
  }

  private digests(name: string): Map<string, string> {
    const newest = Math.floor(this.applied.get(name)! / digestEvery);
    const indexes = [newest - 1, newest].map((entry) => entry * digestEvery);
    const isWrong = (index: number) => this.damages.has(name) || (name === this.repeater && index === 256);
    return new Map(indexes.map((index) => [zxidOf(index), String(index + Number(isWrong(index)))]));
  }

  readonly ports: RoundPorts = {
    state: async (name) => this.counted(this.state(name)),
    monitor: async (name) => (this.setup.isSrvrOnly ? null : this.counted(this.monitor(name))),
    digests: async (name) =>
      this.setup.isSrvrOnly || this.setup.release !== '3.9.5' ? null : this.counted(this.digests(name)),
    transact: async () => {
      this.transactions += 2;
      this.commit(0);
      this.commit(0);
      this.step(1);
    },
  };

  private counted<Answer>(answer: Answer): Answer {
    this.requests += 1;
    return answer;
  }
}
