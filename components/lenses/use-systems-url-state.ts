'use client';

import { parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import type { LensView } from '@/lib/api/lenses';
import { registryFilterMax, registryViews, type RegistryView } from '@/lib/api/applications/registry-filter';
import { isRegistry } from './system-names';

export interface SystemsUrlState {
  readonly system: string | null;
  readonly root: string | null;
  /** A problem's link shows the findings of its target first. */
  readonly target: string | null;
  /** The search as it was typed. */
  readonly q: string;
  readonly filter: string;
  readonly view: RegistryView;
  readonly select: (lens: LensView) => void;
  readonly find: (registry: Pick<LensView, 'system' | 'root'>, q: string) => void;
  readonly setView: (view: RegistryView) => void;
}

export function useSystemsUrlState(): SystemsUrlState {
  const [{ system, root, target, q, view }, setQuery] = useQueryStates({
    system: parseAsString,
    root: parseAsString,
    target: parseAsString,
    view: parseAsStringLiteral(registryViews),
    q: parseAsString.withDefault(''),
  });
  const filter = q.trim().slice(0, registryFilterMax);
  return {
    system,
    root,
    target,
    q,
    filter,
    // A search answers with providers, unless the user has chosen a list.
    view: view ?? (filter === '' ? 'interfaces' : 'providers'),
    select: (lens) =>
      void setQuery({
        system: lens.system,
        root: lens.root,
        target: null,
        ...(!isRegistry(lens) && { view: null, q: null }),
      }),
    find: (registry, text) =>
      void setQuery({ system: registry.system, root: registry.root, q: text }, { throttleMs: 200 }),
    setView: (next) => void setQuery({ view: next }, { history: 'push' }),
  };
}
