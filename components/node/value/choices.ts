import { useCallback, useSyncExternalStore } from 'react';
import { browserStore } from '@/lib/queries/browser-store';
import type { Form } from '@/lib/data/values/reading';
import type { Shape } from './open-value';

/** The user's display preferences for the value at a path. They are stored in the browser. */
export interface Choice {
  readonly raw?: boolean;
  readonly form?: Form;
  readonly shape?: Shape;
  /** Turns pretty-printing off. */
  readonly asStored?: boolean;
}

const choicesMax = 500;
const none: Choice = {};
const { read, write, subscribe } = browserStore('values', parse);

function parse(text: string | null): Map<string, Choice> {
  try {
    const entries = JSON.parse(text ?? '[]') as unknown;
    return new Map(Array.isArray(entries) ? (entries as [string, Choice][]) : []);
  } catch {
    // The stored text is not in our format.
    return new Map();
  }
}

function keep(cluster: string, path: string, change: Choice): void {
  const choices = new Map(read(cluster));
  const next = Object.entries({ ...choices.get(path), ...change }).filter(([, value]) => Boolean(value));
  choices.delete(path);
  if (next.length > 0) choices.set(path, Object.fromEntries(next));
  write(cluster, JSON.stringify([...choices].slice(-choicesMax)));
}

export function useChoice(cluster: string, path: string): readonly [Choice, (change: Choice) => void] {
  const choice = useSyncExternalStore(
    subscribe,
    useCallback(() => read(cluster).get(path) ?? none, [cluster, path]),
    () => none,
  );
  return [choice, useCallback((change) => keep(cluster, path, change), [cluster, path])];
}
