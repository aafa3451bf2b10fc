import { Random } from '../../sim/random';
import { PlainSession } from './plain-session';

/** The clients of one member. They record each request, which is the reference for the console's charts. */

export interface Load {
  /** At least 2: one reads, one writes, and the others only ping. */
  readonly connections: number;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
}

export interface SentRequest {
  readonly kind: 'read' | 'write' | 'ping';
  readonly at: number;
  /** Null until the reply arrives. */
  ms: number | null;
}

export const workloadPath = '/load';
const pingEveryMs = 10_000;

export class Workload {
  readonly requests: SentRequest[] = [];
  readonly errors: unknown[] = [];
  /** The ids of all sessions so far, including closed ones. */
  readonly usedIds: string[] = [];
  private readonly sessions: PlainSession[] = [];
  private readonly timers = new Set<NodeJS.Timeout>();
  private readonly random: Random;

  constructor(
    private readonly port: number,
    seed: number,
  ) {
    this.random = new Random(seed);
  }

  get openIds(): string[] {
    return this.sessions.map(({ id }) => id);
  }

  /** Resolves when the connections are open or closed, and the new rates apply. Null closes all of them. */
  async set(load: Load | null): Promise<void> {
    for (const timer of this.timers) clearTimeout(timer);
    this.timers.clear();
    const wanted = load?.connections ?? 0;
    await Promise.all(this.sessions.splice(wanted).map((session) => session.close()));
    const missing = Array.from({ length: wanted - this.sessions.length }, () => PlainSession.open(this.port));
    for (const session of await Promise.all(missing)) {
      this.sessions.push(session);
      this.usedIds.push(session.id);
    }
    if (load === null) return;
    const [reader, writer, ...idle] = this.sessions as [PlainSession, PlainSession, ...PlainSession[]];
    this.repeat('read', 1_000 / load.readsPerSecond, () => reader.read(workloadPath));
    this.repeat('write', 1_000 / load.writesPerSecond, () => writer.write(workloadPath));
    for (const session of idle) this.repeat('ping', pingEveryMs, () => session.ping());
  }

  /**
   * Sends one request at a random time of each slot, without waiting for replies. The rate then does not depend on the
   * latency, and the requests cannot fall into step with the disk or with the console.
   */
  private repeat(kind: SentRequest['kind'], slotMs: number, send: () => Promise<unknown>): void {
    const began = performance.now();
    let slot = 0;
    let dueAt = began + this.random.next() * slotMs;
    const schedule = (): void => {
      const timer = setTimeout(
        () => {
          this.timers.delete(timer);
          // After a stall of this process, several requests are due.
          for (; dueAt <= performance.now(); dueAt = began + (++slot + this.random.next()) * slotMs)
            this.record(kind, send);
          schedule();
        },
        Math.max(0, dueAt - performance.now()),
      );
      this.timers.add(timer);
    };
    schedule();
  }

  private record(kind: SentRequest['kind'], send: () => Promise<unknown>): void {
    const request: SentRequest = { kind, at: Date.now(), ms: null };
    this.requests.push(request);
    const began = performance.now();
    send().then(
      () => (request.ms = performance.now() - began),
      (error: unknown) => this.errors.push(error),
    );
  }
}
