'use client';

import { createContext, useContext } from 'react';
import type { Visitor } from '@/lib/api/login';
import { useDraftKeys } from '@/lib/queries/drafts';
import { storageOwner } from '@/lib/queries/user-storage';

const VisitorContext = createContext<Visitor | null>(null);
export const VisitorProvider = VisitorContext.Provider;

/** Returns the page's visitor, as the server determined it when it rendered the page. */
export function useVisitor(): Visitor {
  const visitor = useContext(VisitorContext);
  if (visitor === null) throw new Error('useVisitor must be used inside Providers.');
  return visitor;
}

export const useStorageOwner = (cluster: string): string => storageOwner(cluster, useVisitor().person);

/** Counts the user's own drafts in all clusters. */
export function useDraftCount(): number {
  const name = useVisitor().person?.name ?? '';
  return useDraftKeys().filter(({ user }) => user === name).length;
}
