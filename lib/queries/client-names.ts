import { useCallback, useSyncExternalStore } from 'react';
import type { ClientNamesResponse, ClientReference, KnownName } from '@/lib/api/clients';
import { namedClientsMax } from '@/lib/api/member-facts/client-limits';
import { Listeners } from '@/lib/base/store';
import { api } from './api';
import { useCluster } from './clusters';
import { loginGate } from './login-gate';
import { usePermissions } from './permissions';

/** The names of all clients on a page share one request and one timer. A query for each would have a timer of its own. */

const delayMs = { batch: 30, pending: 2_000, refresh: 30_000 };
const keptMax = 5_000;
const none: readonly KnownName[] = [];

interface Entry {
  readonly client: ClientReference;
  readonly listeners: Listeners;
  names: readonly KnownName[];
  askedAt: number;
}

type Ask = (clients: readonly ClientReference[]) => Promise<ClientNamesResponse | null>;

export class ClientNames {
  private readonly entries = new Map<string, Entry>();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private dueAt = Infinity;

  /** `ask` returns null if it has no answer. The known names then stay. */
  constructor(private readonly ask: Ask) {}

  get(key: string): readonly KnownName[] {
    return this.entries.get(key)?.names ?? none;
  }

  /** The key is a `ClientReference` as JSON. */
  subscribe(key: string, listener: () => void): () => void {
    const entry = this.entries.get(key) ?? {
      client: JSON.parse(key) as ClientReference,
      listeners: new Listeners(),
      names: none,
      askedAt: -Infinity,
    };
    this.entries.set(key, entry);
    this.askIn(Date.now() - entry.askedAt < delayMs.refresh ? delayMs.refresh : delayMs.batch);
    return entry.listeners.subscribe(listener);
  }

  refresh(): void {
    for (const entry of this.entries.values()) entry.askedAt = -Infinity;
    this.askIn(delayMs.batch);
  }

  private askIn(ms: number): void {
    if (Date.now() + ms >= this.dueAt) return;
    clearTimeout(this.timer);
    this.dueAt = Date.now() + ms;
    this.timer = setTimeout(() => void this.askForShown(), ms);
  }

  private async askForShown(): Promise<void> {
    this.dueAt = Infinity;
    if (this.entries.size > keptMax)
      for (const [key, { listeners }] of this.entries) if (listeners.size === 0) this.entries.delete(key);
    const shown = [...this.entries.values()].filter(({ listeners }) => listeners.size > 0);
    const askedAt = Date.now();
    for (const entry of shown) entry.askedAt = askedAt;
    for (let from = 0; from < shown.length; from += namedClientsMax) {
      const batch = shown.slice(from, from + namedClientsMax);
      const reply = await this.ask(batch.map(({ client }) => client));
      batch.forEach((entry, index) => {
        const names = reply?.names[index];
        if (
          names === undefined ||
          entry.askedAt > askedAt ||
          JSON.stringify(names) === JSON.stringify(entry.names)
        )
          return;
        entry.names = names;
        entry.listeners.notify();
      });
      this.askIn(reply?.pending === true ? delayMs.pending : delayMs.refresh);
    }
  }
}

const stores = new Map<string, ClientNames>();

function storeOf(cluster: string): ClientNames {
  const store =
    stores.get(cluster) ??
    new ClientNames(async (clients) => {
      // A POST would reopen a login dialog that the user has dismissed.
      if (loginGate.get() !== 'open') return null;
      return api('POST clusters/[cluster]/client-names', { cluster, body: { clients } }).catch(() => null);
    });
  stores.set(cluster, store);
  return store;
}

export const refreshClientNames = (cluster: string): void => stores.get(cluster)?.refresh();

/** Whether the user may see clients. False until that is known, so that no request is refused. */
export function useSeesClients(cluster: string): boolean {
  const isKnown = useCluster(cluster) !== undefined;
  return usePermissions(cluster).has('clients') && isKnown;
}

/** Returns a client's names, the most specific first. Null asks for none. */
export function useClientNames(cluster: string, client: ClientReference | null): readonly KnownName[] {
  const key = client === null ? null : JSON.stringify(client);
  const subscribe = useCallback(
    (listener: () => void) => (key === null ? () => undefined : storeOf(cluster).subscribe(key, listener)),
    [cluster, key],
  );
  return useSyncExternalStore(
    subscribe,
    () => (key === null ? none : storeOf(cluster).get(key)),
    () => none,
  );
}
