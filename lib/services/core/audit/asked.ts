import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { processSingleton } from '@/lib/config/host';

/** What the request under way does, as its line in the audit says it. The route's wrapper fills it in. */
export interface Asked {
  act: string;
  cluster: string | null;
  paths: readonly string[];
  /** True once the request has a line, so that nobody adds another one for the same thing. */
  isNoted: boolean;
}

const storage = () => processSingleton('asked', () => new AsyncLocalStorage<Asked>());

export const newAsked = (): Asked => ({ act: 'request', cluster: null, paths: [], isNoted: false });

export function asAsked<T>(asked: Asked, work: () => T): T {
  return storage().run(asked, work);
}

/** Outside of requests nobody reads what is written there. */
export function currentAsked(): Asked {
  return storage().getStore() ?? newAsked();
}

/** Znodes that the request turns out to concern, where neither its query nor its body names them. */
export function concernsPaths(paths: readonly string[]): void {
  currentAsked().paths = paths;
}

/** The znodes that a query or a body names, under the names that all routes use. */
export function pathsIn(...inputs: readonly unknown[]): readonly string[] {
  for (const input of inputs) {
    if (typeof input !== 'object' || input === null) continue;
    const { path, paths } = input as { path?: unknown; paths?: unknown };
    const named = [path, paths].flat().filter((one): one is string => typeof one === 'string');
    if (named.length > 0) return named;
  }
  return [];
}
