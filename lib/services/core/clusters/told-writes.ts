import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { processSingleton } from '@/lib/config/host';

/**
 * Whether a write is told in the history anyway, with who asked for it. Work that writes into the history runs `asTold`, and learns there in
 * which session and transaction its last write was made. A recorder has the same writes, and lists must show each once.
 */

export interface ToldWrite {
  session: bigint | null;
  zxid: bigint | null;
}

const storage = () => processSingleton('toldWrites', () => new AsyncLocalStorage<ToldWrite>());

export function asTold<T>(write: ToldWrite, work: () => T): T {
  return storage().run(write, work);
}

/** Null in work that tells nobody. */
export const currentTold = (): ToldWrite | null => storage().getStore() ?? null;
