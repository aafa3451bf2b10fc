import { ops } from '@/lib/protocol/ops';
import { isCreateType, type Txn } from './txn';

/** A transaction's effect on a znode. `sessionEnd` means that an ephemeral is deleted with its session. */
export type Touch = 'create' | 'set' | 'acl' | 'delete' | 'sessionEnd';

function touchOf({ type }: Txn): Touch | null {
  if (isCreateType(type)) return 'create';
  if (type === ops.setData.code || type === ops.reconfig.code) return 'set';
  if (type === ops.setACL.code) return 'acl';
  return type === ops.delete.code || type === ops.deleteContainer.code ? 'delete' : null;
}

/** Returns the last effect on each touched znode. `ephemerals` are the session's before the txn is applied. */
export function touchedBy(
  txn: Txn,
  ephemerals: Iterable<string>,
  isWanted: (path: string) => boolean = () => true,
): Map<string, Touch> {
  const found = new Map<string, Touch>();
  const note = (path: string, touch: Touch | null): void => {
    if (touch === null || !isWanted(path)) return;
    // A znode that is created and then written in one transaction counts as created.
    const isNew = found.get(path) === 'create' && touch !== 'delete';
    found.set(path, isNew ? 'create' : touch);
  };
  if (txn.type === ops.closeSession.code)
    for (const path of new Set([...(txn.paths ?? []), ...ephemerals])) note(path, 'sessionEnd');
  else for (const part of txn.type === ops.multi.code ? txn.txns : [txn]) note(part.path, touchOf(part));
  return found;
}
