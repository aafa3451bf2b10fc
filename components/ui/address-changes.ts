import { Listeners } from '@/lib/base/store';

/** Notified after the browser's address has changed, whether by a page, the router or the Back button. */
export const addressChanges = new Listeners();
