import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { singleton } from '@/lib/config/singleton';

/**
 * Receives the session and zxid of the last write made inside `asJournaled`, which marks writes that the journal
 * already records. A recorder sees the same writes, and lists must show each only once.
 */

export interface JournaledWrite {
  session: bigint | null;
  zxid: bigint | null;
}

const storage = singleton('journaledWrite', () => new AsyncLocalStorage<JournaledWrite>());

export function asJournaled<T>(write: JournaledWrite, work: () => T): T {
  return storage().run(write, work);
}

export const currentJournaledWrite = (): JournaledWrite | null => storage().getStore() ?? null;
