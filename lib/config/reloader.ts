import type { ConfigurationStatus } from '@/lib/api/configuration';
import { singleton } from './singleton';

/** The launcher reads the configuration file. The services reach it through this interface. */
export interface Reloader {
  readonly status: ConfigurationStatus;
  /** Reads the file again, and applies it if it is valid. */
  reload(): Promise<ConfigurationStatus>;
}

const slot = singleton('reloader', (): { reloader: Reloader } => {
  const status = { file: null, loadedAt: Date.now(), invalid: null, needsRestart: [] };
  return { reloader: { status, reload: () => Promise.resolve(status) } };
});

export function installReloader(reloader: Reloader): void {
  slot().reloader = reloader;
}

/** Without a configuration file there is nothing to reload. */
export const reloader = (): Reloader => slot().reloader;
