import { readdirSync } from 'node:fs';
import path from 'node:path';
import type { JobOp } from '@/lib/api/jobs';
import { placeholderName } from '@/lib/data/subtree/advance-counter';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { isWithin, nodeName, parentPath } from '@/lib/protocol/path';
import { readLog } from '@/server/storage/blocking';
import { isCreateType, readTxn, type Txn } from '@/server/tree/txn';

/** The truth about a member: its transaction log, replayed. It shows who changed what, and in which order. */

export interface Znode {
  readonly value: string | null;
  readonly acl: readonly Acl[];
  readonly isContainer: boolean;
  readonly counter: number;
  readonly creator: Author;
}

export type Author = 'console' | 'other' | 'member';

export interface LoggedChange {
  readonly cluster: string;
  readonly zxid: bigint;
  readonly by: Author;
  readonly op: JobOp;
  readonly path: string;
  readonly before: Znode | undefined;
  readonly after: Znode | undefined;
}

const plain: Znode = { value: null, acl: openAcl, isContainer: false, counter: 0, creator: 'other' };

export class LoggedTree {
  readonly znodes = new Map<string, Znode>();
  private zxid = 0n;

  constructor(
    private readonly cluster: string,
    private readonly folder: string,
    private readonly otherSession: bigint,
  ) {}

  /** Applies the new transactions, and passes on the changes of each. */
  catchUp(onTransaction: (changes: readonly LoggedChange[]) => void): void {
    const folder = path.join(this.folder, 'version-2');
    for (const name of readdirSync(folder).filter((one) => one.startsWith('log.')))
      readLog(
        path.join(folder, name),
        (payload, zxid) => {
          if (zxid <= this.zxid) return;
          this.zxid = zxid;
          const txn = readTxn(payload);
          const parts = txn.type === ops.multi.code ? txn.txns : [txn];
          if (!parts.some(({ type }) => type === ops.error.code))
            onTransaction(parts.flatMap((part) => this.apply(part)));
        },
        true,
      );
  }

  below(root: string): string[] {
    return [...this.znodes.keys()].filter((one) => isWithin(one, root)).sort();
  }

  childrenOf(parent: string): string[] {
    return [...this.znodes.keys()].filter((one) => parentPath(one) === parent);
  }

  private apply({ type, path: at, data, acl, clientId, zxid }: Txn): LoggedChange[] {
    const by =
      type === ops.deleteContainer.code ? 'member' : clientId === this.otherSession ? 'other' : 'console';
    const before = this.znodes.get(at);
    const value = data === null ? null : data.toString();
    let op: JobOp = 'delete';
    let after: Znode | undefined = undefined;
    if (isCreateType(type)) {
      op = 'create';
      after = { value, acl, isContainer: type === ops.createContainer.code, counter: 0, creator: by };
      const parent = this.znodes.get(parentPath(at));
      if (parent !== undefined) this.znodes.set(parentPath(at), { ...parent, counter: parent.counter + 1 });
    } else if (type === ops.setData.code) {
      op = 'set';
      after = { ...(before ?? plain), value };
    } else if (type === ops.setACL.code) {
      op = 'acl';
      after = { ...(before ?? plain), acl };
    } else if (type !== ops.delete.code && by !== 'member') return [];
    if (after === undefined) this.znodes.delete(at);
    else this.znodes.set(at, after);
    return nodeName(at) === placeholderName
      ? []
      : [{ cluster: this.cluster, zxid, by, op, path: at, before, after }];
  }
}
