import { keptJobBytesMax, journalValueBytesMax } from '@/lib/api/changes';
import type { JobOp, JobView } from '@/lib/api/jobs';
import type { NewItem } from '../items/item';

/**
 * Estimates how much of a plan the journal can keep: every znode with its values, only ACLs and versions, only the
 * paths, or only the job as a whole. Pure.
 */

type Undo = JobView['undo'];

/** The approximate size of an entry with a typical path: with one or two images of the znode, and without any. */
const imageBytes: Readonly<Record<JobOp, number>> = { create: 1_200, delete: 1_200, set: 1_900, acl: 1_900 };
const namedBytes = 450;

/** The stored size of a value, in base64. */
const valueBytes = (bytes: number): number => (bytes > journalValueBytesMax ? 0 : Math.ceil((bytes * 4) / 3));

export class JournalForecast {
  private items = 0;
  private images = 0;
  private values = 0;

  constructor(private readonly bytesMax = keptJobBytesMax) {}

  /** `bytes` is how much the item grows the znode's data. A `sign` of −1 removes the item again. */
  add({ op, data }: NewItem, bytes: number, sign: 1 | -1 = 1): Undo {
    const length = data?.byteLength ?? 0;
    const before = op === 'delete' ? -bytes : op === 'set' ? length - bytes : 0;
    const after = op === 'create' ? bytes : op === 'set' ? length : 0;
    this.items += sign;
    this.images += sign * imageBytes[op];
    this.values += sign * (valueBytes(before) + valueBytes(after));
    return this.forecast();
  }

  private forecast(): Undo {
    const { images, values } = this;
    const sizes = { all: images + values, versions: images, names: this.items * namedBytes, nothing: 0 };
    const kept = (['all', 'versions', 'names'] as const).find((one) => sizes[one] <= this.bytesMax);
    const isTooLarge = kept !== 'all';
    return { bytes: sizes[kept ?? 'nothing'], isTooLarge, kept: kept ?? 'nothing' };
  }
}
