import { statPersisted } from '@/lib/protocol/data';
import type { SnapshotFile } from './files';
import { readSnapshot } from './snapshot-reader';

/**
 * Reads a whole snapshot without building its tree. Returns the zxid of its digest, or 0 without one. Throws
 * SnapshotDamage if its format or a checksum is wrong.
 */
export async function checkSnapshot(file: SnapshotFile): Promise<bigint> {
  let last = 0n;
  await readSnapshot(file, {
    session() {},
    acl() {},
    node(_path, reader) {
      reader.buffer();
      reader.offset += 8 + statPersisted.bytesMin;
    },
    digest: (zxid) => void (last = zxid),
    finish() {},
  });
  return last;
}
