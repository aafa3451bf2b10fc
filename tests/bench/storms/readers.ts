import path from 'node:path';
import { runToEnd, startChild, type Child } from '../../support/child';
import type { EnsembleMember } from '../../support/ensemble-members';
import { root } from '../../support/member';
import { until } from '../../support/wait';
import { cpuMs } from '../proc';

export const config = { path: '/config', value: Buffer.alloc(200, 'x') };
/** With a single outstanding read, the generator's system calls cost about as much as the member's work. */
export const outstandingReads = 4;
const binary = path.join(root, 'tests/.tmp/bench-storm-readers');

export async function buildReaders(): Promise<void> {
  await runToEnd('gcc', ['-Wall', '-O2', '-o', binary, path.join(root, 'tests/bench/storms/readers.c')]);
}

/** Saturates one member with readers.c. */
export class BusyReaders {
  private readonly child: Child;

  constructor(
    private readonly member: EnsembleMember,
    count: number,
    timeoutMs: number,
  ) {
    const args = [member.port, count, outstandingReads, timeoutMs, config.path, config.value.length];
    this.child = startChild(binary, args.map(String));
  }

  async started(): Promise<void> {
    await until('the readers read', () => this.totals().reads > 0 || !this.child.running() || undefined);
    if (!this.child.running()) throw new Error(this.child.output().trim());
  }

  totals(): { readonly reads: number; readonly lost: number } {
    const [, reads = 0, lost = 0] = /(\d+) (\d+)\n$/.exec(this.child.output().slice(-50)) ?? [];
    return { reads: Number(reads), lost: Number(lost) };
  }

  /** Returns a function that reports the load since this call. */
  meter(): () => Record<string, number> {
    const counters = {
      'reads/s': () => this.totals().reads * 1000,
      "member's CPU %": () => cpuMs(this.member.pid) * 100,
      "readers' CPU %": () => cpuMs(this.child.pid) * 100,
    };
    const startedMs = performance.now();
    const starts = Object.entries(counters).map(([name, read]) => ({ name, read, start: read() }));
    return () =>
      Object.fromEntries(
        starts.map(({ name, read, start }) => [name, (read() - start) / (performance.now() - startedMs)]),
      );
  }

  async stop(): Promise<void> {
    await this.child.kill();
  }
}
