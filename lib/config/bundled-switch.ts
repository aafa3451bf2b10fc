import type { BundledFailure, BundledStatus } from '@/lib/api/start';
import type { Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from './settings';
import { singleton } from './singleton';

/** Lets the pages stop and start the bundled servers. The launcher installs it, unless it has none to run. */
export interface BundledSwitch {
  status(): BundledStatus;
  /** Resolves with null when they serve and their cluster exists. `onMove` gets their new addresses before that. */
  start(
    onMove: (members: readonly Member[]) => void,
  ): Promise<{ readonly failure: BundledFailure; readonly message: string } | null>;
  /** They stay stopped, also after a restart of the console. Rejects if that cannot be stored. */
  stop(): Promise<void>;
  /** Whether this cluster from the form is a second connection to them, such as one with credentials. */
  isConnection(cluster: ClusterSettings): boolean;
  /** Whether their cluster is in the settings. */
  readonly isListed: boolean;
  /** If they do not run, they leave their ports to this new cluster from now on. */
  yieldPortsTo(cluster: ClusterSettings): void;
}

const slot = singleton<{ installed: BundledSwitch | null }>('bundledSwitch', () => ({ installed: null }));

export function installBundledSwitch(installed: BundledSwitch): void {
  slot().installed = installed;
}

export const bundledSwitch = (): BundledSwitch | null => slot().installed;
