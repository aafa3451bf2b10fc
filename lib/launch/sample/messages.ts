import type { SampleActor } from '@/lib/api/sample';

export interface ToClients {
  /** The name of the client that should simulate a crash. */
  readonly crash: string;
}

export interface FromClients {
  readonly actors: readonly SampleActor[];
}

/** The clients' root, relative to the sample tree. */
export const sampleClientsPath = '/live';
