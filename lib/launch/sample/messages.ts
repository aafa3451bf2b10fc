import type { SampleActor } from '@/lib/api/sample';

/** The IPC messages between the console and the sample clients' process. */

export interface ToClients {
  /** The name of the client that should simulate a crash. */
  readonly crash: string;
}

export interface FromClients {
  readonly actors: readonly SampleActor[];
}

/** The clients' root, relative to the sample tree. */
export const sampleClientsPath = '/live';
