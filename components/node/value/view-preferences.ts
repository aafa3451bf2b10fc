import { useCallback, useSyncExternalStore } from 'react';
import { browserStore } from '@/lib/queries/browser-store';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import type { Shape } from './open-value';

/** The user's display preferences for the value at a path. They are stored in the browser. */
export interface ValueViewPreference {
  readonly raw?: boolean;
  readonly form?: ValueForm;
  readonly shape?: Shape;
  /** Turns pretty-printing off. */
  readonly asStored?: boolean;
  /** Shows the Fields view instead of the text. */
  readonly fields?: boolean;
}

const choicesMax = 500;
const none: ValueViewPreference = {};
const { read, write, subscribe } = browserStore('values', parse);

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
  const choices = new Map(read(cluster));
  const next = Object.entries({ ...choices.get(path), ...change }).filter(([, value]) => Boolean(value));
  choices.delete(path);
  if (next.length > 0) choices.set(path, Object.fromEntries(next));
  write(cluster, JSON.stringify([...choices].slice(-choicesMax)));
}

export function useValueViewPreference(
  cluster: string,
  path: string,
): readonly [ValueViewPreference, (change: ValueViewPreference) => void] {
  const choice = useSyncExternalStore(
    subscribe,
    useCallback(() => read(cluster).get(path) ?? none, [cluster, path]),
    () => none,
  );
  return [choice, useCallback((change) => save(cluster, path, change), [cluster, path])];
}
