'use client';

import { createContext, useContext } from 'react';
import type { Visitor } from '@/lib/api/login';

const VisitorContext = createContext<Visitor | null>(null);
export const VisitorProvider = VisitorContext.Provider;

/** Returns the page's visitor, as the server determined it when it rendered the page. */
export function useVisitor(): Visitor {
  const visitor = useContext(VisitorContext);
  if (visitor === null) throw new Error('useVisitor must be used inside Providers.');
  return visitor;
}

/** Returns the key in browser storage for this cluster and user, because several people may share a browser. */
export function storageOwner(cluster: string, person: Visitor['person']): string {
  return JSON.stringify(person === null ? [cluster] : [cluster, person.way, person.name]);
}

export const useStorageOwner = (cluster: string): string => storageOwner(cluster, useVisitor().person);
