import { spawn, type ChildProcess } from 'node:child_process';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { LeaderElection } from '@/lib/recipes/leader-election';
import { Lock } from '@/lib/recipes/lock';
import type { MixedEnsemble } from '../support/ensemble-members';
import { createChildren } from '../support/other-client';

/** Simulates normal activity on an ensemble: client traffic and operator tasks. */

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const cores = 2;

const untilAborted = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));

export class Life {
  private isOver = false;
  private readonly work: Promise<void>[] = [];
  /** Requests per second from all clients together. */
  private perSecond = 20;

  constructor(private readonly ensemble: MixedEnsemble) {}

  /** Starts service registration, a contended lock, a leader election with standbys, and reads and writes. */
  async begin(): Promise<void> {
    const maker = this.ensemble.client();
    for (const path of ['/app', '/app/services', '/app/config', '/import'])
      await maker.create(path, Buffer.from('{}'), openAcl, 'persistent');
    for (let number = 1; number <= 4; number += 1) {
      const client = this.ensemble.client();
      await client.create(`/app/services/node-${number}`, null, openAcl, 'ephemeral');
      this.work.push(this.takeTurns(client), this.readAndWrite(client));
      new LeaderElection(client, '/app/leader', `node-${number}`).stand(untilAborted);
    }
  }

  private async untilOver(round: () => Promise<unknown>): Promise<void> {
    while (!this.isOver) await round().catch(() => pause(500));
  }

  private takeTurns(client: ZooKeeperClient): Promise<void> {
    const lock = new Lock(client, '/app/locks/report');
    return this.untilOver(async () => {
      const held = await lock.acquire();
      await pause(2_000);
      await held.release();
      await pause(1_000);
    });
  }

  private readAndWrite(client: ZooKeeperClient): Promise<void> {
    let count = 0;
    return this.untilOver(async () => {
      count += 1;
      if (count % 5 === 0) await client.setData('/app/config', Buffer.from(`{"at":${count}}`), -1);
      else await client.getData('/app/config');
      await pause(4_000 / this.perSecond);
    });
  }

  /** Restarts the followers first and the leader last. Each member serves again before the next one stops. */
  async restartInOrder(awayMs: number): Promise<void> {
    const leader = await this.ensemble.leader();
    const others = this.ensemble.members.filter((member) => member !== leader);
    for (const member of [...others, leader]) {
      await member.halt();
      await pause(awayMs);
      await member.start();
      await member.serving();
      await pause(15_000);
    }
  }

  async importInBulk(): Promise<void> {
    const client = this.ensemble.client();
    const names = Array.from({ length: 2_000 }, (_, number) => `item-${number}`);
    // Below one parent, 100,000 names would exceed what clients can list, and the console would be right to warn.
    for (let batch = 0; batch < 50; batch += 1) {
      await client.create(`/import/batch-${batch}`, null, openAcl, 'persistent');
      await createChildren(client, `/import/batch-${batch}`, names, Buffer.alloc(100, 'x'));
      await pause(1_000);
    }
    client.close();
  }

  /** More clients, and twenty times the work. */
  async busyEvening(forMs: number): Promise<void> {
    const guests = Array.from({ length: 150 }, () => this.ensemble.client());
    this.perSecond = 400;
    await pause(forMs);
    this.perSecond = 20;
    for (const guest of guests) guest.close();
  }

  /** Loads all cores of the machine that runs the members and the console. */
  async busyMachine(forMs: number): Promise<void> {
    const others: ChildProcess[] = Array.from({ length: cores }, () =>
      spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }),
    );
    await pause(forMs);
    for (const other of others) other.kill('SIGKILL');
  }

  quiet(forMs: number): Promise<void> {
    return pause(forMs);
  }

  async end(): Promise<void> {
    this.isOver = true;
    await Promise.race([Promise.all(this.work), pause(10_000)]);
  }
}
