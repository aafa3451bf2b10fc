import { LRUCache } from 'lru-cache';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import type { ChangeDraft, ZnodeImage } from './changes';

/** Holds the values of a history whose files must not have any. The oldest ones are dropped first. */

const bytesMax = 64 * 2 ** 20;
const entryBytes = 200;

/** Whether the znode had a value that this image does not have. */
export const lacksValue = ({ data, stat }: ZnodeImage): boolean => data === null && stat.dataLength > 0;

/** Another ensemble at the same address can repeat a zxid, but hardly its time. */
const keyOf = (path: string, { stat }: ZnodeImage): string => `${stat.mzxid} ${stat.mtime} ${path}`;

export class MemoryValues {
  private readonly values = new LRUCache<string, Buffer>({
    maxSize: bytesMax,
    sizeCalculation: (value, key) => value.length + key.length + entryBytes,
  });

  /** Takes the values out of a change. */
  withhold(change: ChangeDraft): ChangeDraft {
    const strip = (image: ZnodeImage): ZnodeImage => {
      if (image.data === null || image.data.length === 0) return image;
      this.values.set(keyOf(change.path, image), detachedBytes(image.data));
      return { ...image, data: null };
    };
    const { before, after } = change;
    return { ...change, before: before && strip(before), after: after && strip(after) };
  }

  get(path: string, image: ZnodeImage): Buffer | undefined {
    return this.values.peek(keyOf(path, image));
  }
}
