import { Store } from '@/lib/base/store';

/** Set while the form has input that cannot be saved yet. Saving then calls it, to show that input. */
export const saveHold = new Store<(() => void) | null>(null);
