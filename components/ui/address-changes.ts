import { Listeners, Store } from '@/lib/base/store';

/** Notified after the browser's address has changed, whether by a page, the router or the Back button. */
export const addressChanges = new Listeners();

/** The path of the page that a navigation is loading, without the base path. Null once the address has changed. */
export const pendingPage = new Store<string | null>(null);
