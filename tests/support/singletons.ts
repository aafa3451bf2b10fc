import { AsyncLocalStorage } from 'node:async_hooks';
import type { ConsoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';

const globals = globalThis as Record<symbol, unknown>;

/** Drops a singleton or a `perCluster` table that its module does not export. */
export function dropSingleton(name: string): void {
  singleton(name, () => null).drop();
}

export function dropAllSingletons(): void {
  const instances = globals[Symbol.for('zoodeck.singletons')] as Map<string, unknown>;
  // Node keeps each storage until it is disabled, and copies all of them into every promise.
  for (const one of instances.values()) if (one instanceof AsyncLocalStorage) one.disable();
  instances.clear();
}

/**
 * Stops the services that still run, and drops every singleton and the clock. tests/rules/singletons.test.ts checks that
 * they keep no other state. The stopped host stays until the next one replaces it, because closing sockets still log.
 */
export async function resetServices(): Promise<void> {
  const shared = globals[Symbol.for('zoodeck.shared')] as { host?: Partial<ConsoleHost> } | undefined;
  await shared?.host?.stopHooks?.run();
  dropAllSingletons();
  for (const name of ['zoodeck.clock', 'zoodeck.bundledControl']) delete globals[Symbol.for(name)];
}
