import type { ChildProcess, SerializationType } from 'node:child_process';
import type { Log } from './log';
import type { ConsoleSettings } from './settings';
import type { StopHook, StopHooks, StopPhase } from './stop-hooks';

/**
 * The launcher passes the settings, the log and lifecycle hooks to the code that Next runs. The launcher and Next's
 * bundles have separate copies of this module, so they share the host through a registered symbol on `globalThis`.
 */

export interface BuildCommit {
  readonly id: string;
  /** Whether the sources had changes that the commit does not have. */
  readonly isModified: boolean;
}

export interface ConsoleHost {
  readonly version: string;
  readonly commit?: BuildCommit | null;
  /** The installation folder, which contains `dist`. */
  readonly root: string;
  /** Replaced when the configuration is reloaded (live-settings.ts), so do not keep it. */
  settings: ConsoleSettings;
  /** Starts a program in `dist` as a child that exits with this process. Next would bundle it if its code started it. */
  readonly startProgram: (
    name: string,
    args: readonly string[],
    heapMb?: number,
    serialization?: SerializationType,
  ) => ChildProcess;
  readonly log: Log;
  /** Calls `start` when the console starts serving, or at once if it does. The bundled members are ready by then. */
  readonly onStart: (start: () => void) => void;
  readonly stopHooks: StopHooks;
}

/** The client's address. The console's HTTP server sets this header, and overwrites any value from the client. */
export const remoteAddressHeader = 'x-zoodeck-remote-address';
/** The base path that the browser sees, or empty. Only the HTTP server sets it. */
export const subPathHeader = 'x-zoodeck-sub-path';
/** The page's URL without the base path. */
export const pageHeader = 'x-zoodeck-page';

/** Pages load their texts from here, because a proxy that lists paths already allows the scripts' folder. */
export const pageTextsPath = '/_next/static/page-texts/';
/** Set only on requests from a trusted proxy. */
export const trustedProxyHeader = 'x-zoodeck-trusted-proxy';

/** Next drops a route's `content-encoding`. The route sets this response header instead, and the HTTP server renames it. */
export const encodingHeader = 'x-zoodeck-content-encoding';

/** The code in Next's bundles that the launcher calls. */
export interface Services {
  prepareServices(): Promise<void>;
}

interface Shared {
  host?: ConsoleHost;
  services?: Services;
}

const holder = globalThis as Record<symbol, Shared | undefined>;
const shared: Shared = (holder[Symbol.for('zoodeck.shared')] ??= {});

export function installHost(host: ConsoleHost): void {
  shared.host = host;
}

export function installServices(services: Services): void {
  shared.services = services;
}

export const installedServices = (): Services | undefined => shared.services;

/** False under `next start` and `next dev`, which do not run the launcher. */
export const hasHost = (): boolean => shared.host !== undefined;

export const noHostMessage =
  'Zoodeck does not run under "next start" or "next dev". Stop this server and run "npm start", or "npm run dev" for hot reload.';

/** Throws if no host is installed, which means that the code runs outside `npm start`. */
export function consoleHost(): ConsoleHost {
  if (shared.host === undefined) throw new Error(noHostMessage);
  return shared.host;
}

/** Calls `hook` in that phase of the console's shutdown. */
export function onStop(phase: StopPhase, hook: StopHook): void {
  consoleHost().stopHooks.add(phase, hook);
}
