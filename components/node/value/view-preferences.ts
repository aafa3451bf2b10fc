import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { browserStore } from '@/lib/queries/browser-store';
import { userStore } from '@/lib/queries/user-storage';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import type { Shape } from './open-value';

/** The choices that apply to all values of a cluster. Earlier releases stored them for each path. */
interface SharedPreference {
  /** Turns pretty-printing off. */
  readonly asStored?: boolean;
  /** Shows the Fields view instead of the text. */
  readonly fields?: boolean;
  readonly noWrap?: boolean;
}

/** The user's display preferences, which are stored in the browser. How bytes are decoded is chosen for each path. */
export interface ValueViewPreference extends SharedPreference {
  readonly raw?: boolean;
  readonly form?: ValueForm;
  readonly shape?: Shape;
}

const sharedKeys: readonly string[] = ['asStored', 'fields', 'noWrap'] satisfies (keyof SharedPreference)[];
const choicesMax = 500;
const none: ValueViewPreference = {};
const { read, write, subscribe } = userStore('values', parse);
const shared = browserStore('valueView', parseShared);

const sharedPartOf = (choices: object): SharedPreference =>
  Object.fromEntries(
    Object.entries(choices).filter(([key, value]) => sharedKeys.includes(key) && typeof value === 'boolean'),
  );

function parseShared(text: string | null): SharedPreference {
  try {
    return sharedPartOf(JSON.parse(text ?? '{}') as object);
  } catch {
    return none;
  }
}

function parse(text: string | null): Map<string, ValueViewPreference> {
  try {
    const entries = JSON.parse(text ?? '[]') as unknown;
    return new Map(Array.isArray(entries) ? (entries as [string, ValueViewPreference][]) : []);
  } catch {
    // The stored text is not in our format.
    return new Map();
  }
}

function save(cluster: string, path: string, change: ValueViewPreference): void {
  if (Object.keys(change).some((key) => sharedKeys.includes(key)))
    shared.write(cluster, JSON.stringify({ ...shared.read(cluster), ...sharedPartOf(change) }));
  const own = Object.fromEntries(Object.entries(change).filter(([key]) => !sharedKeys.includes(key)));
  const choices = new Map(read(cluster));
  const next = Object.entries({ ...choices.get(path), ...own }).filter(([, value]) => Boolean(value));
  choices.delete(path);
  if (next.length > 0) choices.set(path, Object.fromEntries(next));
  write(cluster, JSON.stringify([...choices].slice(-choicesMax)));
}

export function useValueViewPreference(
  cluster: string,
  path: string,
): readonly [ValueViewPreference, (change: ValueViewPreference) => void] {
  const own = useSyncExternalStore(
    subscribe,
    useCallback(() => read(cluster).get(path) ?? none, [cluster, path]),
    () => none,
  );
  const common = useSyncExternalStore(
    shared.subscribe,
    () => shared.read(cluster),
    () => none,
  );
  const choice = useMemo(() => ({ ...own, ...common }), [own, common]);
  return [choice, useCallback((change) => save(cluster, path, change), [cluster, path])];
}
