import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { counterOf } from '@/lib/services/core/journal/image';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';
import { kindOfImage } from './images';
import type { NewItem } from './item';

/** The version alone does not show whether a znode was deleted and created again. */
const sameNode = ({ czxid }: NodeImage) => (czxid === null ? {} : { czxid });

/** Returns the item that undoes a change, or null if the earlier state was not kept or the console cannot restore it. */
export function inverseOf({ cluster, row, before, after }: JobEntry): NewItem | null {
  const { path } = row;
  const value = before?.data ?? null;
  const data = value === null ? null : Buffer.from(value, 'base64');
  const isKept = before !== null && before.dataOmitted === null;
  const acl = before?.acl ?? null;
  switch (row.kind) {
    case 'delete': {
      if (!isKept || acl === null) return null;
      const args = { acl, kind: kindOfImage(before) };
      return { cluster, op: 'create', path, args, data, counter: counterOf(before) };
    }
    case 'create': {
      if (after === null || after.version === null || after.czxid === null) return null;
      const { version, aversion, czxid } = after;
      const args = { version, aversion: aversion ?? 0, czxid, kind: kindOfImage(after) };
      return { cluster, op: 'delete', path, args };
    }
    case 'set':
      if (!isKept || after === null || after.version === null) return null;
      return { cluster, op: 'set', path, args: { version: after.version, ...sameNode(after) }, data };
    case 'acl':
      if (acl === null || after === null || after.aversion === null) return null;
      return { cluster, op: 'acl', path, args: { version: after.aversion, acl, ...sameNode(after) } };
    default:
      return null;
  }
}
