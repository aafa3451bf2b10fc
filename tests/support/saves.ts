import { SaveQueue } from '@/server/storage/save-queue';

/** A queue whose failure shows as a rejection of `idle`. */
export const newSaves = (): SaveQueue => new SaveQueue(() => {});
