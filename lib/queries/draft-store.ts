import { Listeners } from '@/lib/base/store';
import { attempt } from './stored-entries';

/**
 * Unsaved input by user, cluster, znode and part. Each draft is one entry in browser storage, so that all tabs show the same draft, and a tab
 * never replaces the draft of another znode. Secrets, and drafts that do not fit, stay in the memory of their tab.
 */

const draftParts = ['value', 'acl', 'quota', 'child'] as const;
export type DraftPart = (typeof draftParts)[number];

export interface DraftKey<Part = DraftPart> {
  /** Empty without a login. */
  readonly user: string;
  readonly cluster: string;
  readonly path: string;
  readonly part: Part;
}

/**
 * `requests` holds copies of drafts that were submitted for approval.
 * They are not listed, and are evicted if a draft needs the space.
 */
export type StoredPart = DraftPart | 'requests';
const isCopy = (name: string): boolean => name.endsWith(',"requests"]');

/** Why a draft does not survive a reload. */
export type MemoryOnlyCause = 'secret' | 'full';

export type DraftStorage = Pick<Storage, 'length' | 'key' | 'getItem' | 'setItem' | 'removeItem'>;

interface Entry {
  readonly value: unknown;
  state: 'stored' | 'pending' | MemoryOnlyCause;
}

/** Browsers store about five million characters for a site. Bookmarks and watches need the rest. */
export const draftCharactersMax = 4_000_000;

export class DraftStore {
  private readonly entries = new Map<string, Entry>();
  private readonly listeners = new Listeners();
  private keys: readonly DraftKey[] | null = null;

  constructor(
    /** Throws if the browser allows no storage. */
    private readonly storage: () => DraftStorage,
    private readonly prefix: string,
    /** Requests a call of `flush`. Storing a large value on each keystroke would delay the typing. */
    private readonly onPending: () => void,
  ) {}

  readonly subscribe = this.listeners.subscribe;

  /** Returns null without a draft, and the same object while the draft is unchanged. */
  read(key: DraftKey<StoredPart>): unknown {
    const name = this.nameOf(key);
    const known = this.entries.get(name);
    if (known !== undefined) return known.value;
    const value = attempt((): unknown => JSON.parse(this.storage().getItem(name) ?? 'null'));
    if (value !== null) this.entries.set(name, { value, state: 'stored' });
    return value;
  }

  memoryOnlyCause(key: DraftKey<StoredPart>): MemoryOnlyCause | null {
    const state = this.entries.get(this.nameOf(key))?.state;
    return state === 'secret' || state === 'full' ? state : null;
  }

  keep(key: DraftKey<StoredPart>, value: object, isSecret: boolean): void {
    const name = this.nameOf(key);
    const before = this.entries.get(name)?.state;
    if (before === undefined) this.keys = null;
    this.entries.set(name, { value, state: isSecret ? 'secret' : before === 'full' ? 'full' : 'pending' });
    if (isSecret) this.remove(name);
    else this.onPending();
    this.listeners.notify();
  }

  drop(key: DraftKey<StoredPart>): void {
    const name = this.nameOf(key);
    this.entries.delete(name);
    this.remove(name);
    this.keys = null;
    this.listeners.notify();
  }

  /** Returns the same list until a draft is added or removed. */
  readonly list = (): readonly DraftKey[] =>
    (this.keys ??= [...new Set([...this.storedNames(), ...this.entries.keys()])]
      .sort()
      .flatMap((name) => keyOf(name.slice(this.prefix.length)) ?? []));

  /** Stores the latest input. Returns false if leaving the page would lose a draft. */
  flush(): boolean {
    for (const [name, entry] of this.entries) {
      if (entry.state !== 'pending' && entry.state !== 'full') continue;
      entry.state = this.store(name, JSON.stringify(entry.value)) ? 'stored' : 'full';
      // Removes the older stored copy, because after a reload it would look like the latest draft.
      if (entry.state === 'full') this.remove(name);
    }
    this.listeners.notify();
    return [...this.entries].every(([name, { state }]) => state === 'stored' || isCopy(name));
  }

  /** Call it when the stored drafts are removed, because leaving the page would store the latest input again. */
  forgetUnstored(): void {
    this.entries.clear();
    this.noteChange(null);
  }

  /** Handles another tab's change of an entry in storage. Null means that any entry may have changed. */
  noteChange(changed: string | null): void {
    if (changed !== null && !changed.startsWith(this.prefix)) return;
    for (const [name, { state }] of this.entries)
      if (state === 'stored' && (changed ?? name) === name) this.entries.delete(name);
    this.keys = null;
    this.listeners.notify();
  }

  private store(name: string, text: string): boolean {
    try {
      const storage = this.storage();
      const others = this.storedNames().filter((other) => other !== name);
      const used = others.reduce((sum, other) => sum + (storage.getItem(other)?.length ?? 0), 0);
      if (used + text.length > draftCharactersMax) {
        const copy = others.find(isCopy);
        if (copy === undefined || text.length > draftCharactersMax) return false;
        storage.removeItem(copy);
        return this.store(name, text);
      }
      storage.setItem(name, text);
      return true;
    } catch {
      return false;
    }
  }

  private storedNames(): string[] {
    const storage = attempt(this.storage);
    const names = Array.from({ length: storage?.length ?? 0 }, (_, index) => storage?.key(index) ?? '');
    return names.filter((name) => name.startsWith(this.prefix));
  }

  private remove(name: string): void {
    attempt(() => this.storage().removeItem(name));
  }

  private nameOf({ user, cluster, path, part }: DraftKey<StoredPart>): string {
    return this.prefix + JSON.stringify([user, cluster, path, part]);
  }
}

function keyOf(text: string): DraftKey | null {
  const found = attempt((): unknown => JSON.parse(text));
  if (!Array.isArray(found) || found.some((item) => typeof item !== 'string')) return null;
  const [user, cluster, path, part] = found as [string, string, string, DraftPart];
  return draftParts.includes(part) ? { user, cluster, path, part } : null;
}
