import type { Visitor } from '@/lib/api/login';
import { browserStore } from '@/lib/queries/browser-store';
import { storageOwner } from '@/lib/queries/user-storage';
import { stateOf } from './page-states';
import { pages, type PageName } from './pages';

/** The page that each user had open last in this browser, for `/`. It keeps what page-states.ts keeps of an address. */

export interface LastPage {
  readonly cluster: string;
  readonly page: PageName;
  readonly query: string;
}

interface Destination {
  readonly cluster: string;
  readonly address: string;
}

export function parseLastPage(text: string | null): Destination | null {
  try {
    const { cluster, page, query } = JSON.parse(text ?? '') as LastPage;
    const start = pages.find(({ name }) => name === page)!.href(cluster);
    const kept = stateOf(page, query)?.query ?? '';
    return { cluster, address: kept === '' ? start : `${start}?${kept}` };
  } catch {
    return null;
  }
}

const stored = browserStore('lastPage', parseLastPage);

/** Returns null after the list of clusters, and on the server. */
export const lastPageOf = (person: Visitor['person']): Destination | null =>
  typeof window === 'undefined' ? null : stored.read(storageOwner('', person));

/** Null is the list of clusters. */
export function noteLastPage(person: Visitor['person'], last: LastPage | null): void {
  stored.write(storageOwner('', person), JSON.stringify(last));
}
