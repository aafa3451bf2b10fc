import type { Socket } from 'node:net';
import { ZooKeeperClient } from '@/lib/client/client';
import type { World } from '../world';
import type { Ensemble } from './ensemble';
import { Line } from './line';
import { SimProcess } from './process';

/** A simulated process with its client, as the stories use it. */
export class Party {
  readonly process: SimProcess;
  readonly line: Line;
  readonly client: ZooKeeperClient;

  constructor(
    readonly name: string,
    readonly world: World,
    ensemble: Ensemble,
    sessionTimeoutMs: number,
    report: (error: unknown) => void,
  ) {
    this.process = new SimProcess(name, world);
    this.line = new Line(this.process, ensemble);
    const members = ensemble.members.map((_, index) => ({ host: 'member', port: index + 1 }));
    this.client = this.process.run(() => {
      const client = new ZooKeeperClient({
        connection: { members, chroot: '' },
        sessionTimeoutMs,
        connectTimeoutMs: 1_000,
        requestTimeoutMs: 2_000,
        dial: ({ port }) => this.line.dial(port - 1) as unknown as Socket,
        onListenerFault: report,
      });
      // An exception in a listener must not affect anything else.
      client.onWatch(() => {
        if (world.random.chance(0.2)) throw new Error(faultOfListener);
      });
      client.connect();
      return client;
    });
  }

  /** Sleeps on the process's own clock. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, ms));
  }
}

export const faultOfListener = 'a listener that fails';

export interface Stage {
  readonly world: World;
  readonly ensemble: Ensemble;
  readonly parties: readonly Party[];
  /** The faults are over, so every pending wait must now complete. */
  readonly healed: () => boolean;
  /** Reports a failure of the run. */
  wrong(what: string): void;
}

/** A scenario for the parties. It resolves when all have finished and left nothing behind. */
export type Story = (stage: Stage) => Promise<void>;
