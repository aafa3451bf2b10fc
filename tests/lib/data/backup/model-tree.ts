import { backupText } from '@/lib/data/backup/write';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { openAcl } from '@/lib/protocol/data';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';

/** A tree that keeps its Stats as ZooKeeper does, and writes backups of itself. */

interface ModelZnode {
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly isEphemeral: boolean;
}

export type ModelState = ReadonlyMap<string, ModelZnode>;

const emptyState: ModelState = new Map([
  ['/', { ctime: 0, mtime: 0, version: 0, cversion: 0, isEphemeral: false }],
]);

export interface ModelBackupOptions {
  /** Leaves out the fields that earlier releases did not write. */
  readonly isOld?: boolean;
  readonly unread?: string | undefined;
  readonly exclude?: readonly string[];
}

export class ModelTree {
  private znodes = new Map(emptyState);
  private now = 1_700_000_000_000;
  zxid = 1n << 32n;

  get state(): ModelState {
    return new Map(this.znodes);
  }

  reset(state: ModelState = emptyState): void {
    this.znodes = new Map(state);
  }

  has(path: string): boolean {
    return this.znodes.has(path);
  }

  childrenOf(parent: string): string[] {
    return [...this.znodes.keys()].filter((path) => path !== '/' && parentPath(path) === parent);
  }

  private write(path: string, change: (was: ModelZnode) => Partial<ModelZnode>): void {
    this.now += 1;
    this.zxid += 1n;
    const was = this.znodes.get(path)!;
    this.znodes.set(path, { ...was, ...change(was) });
  }

  create(path: string, isEphemeral = false): void {
    this.write(parentPath(path), ({ cversion }) => ({ cversion: cversion + 1 }));
    this.znodes.set(path, { ctime: this.now, mtime: this.now, version: 0, cversion: 0, isEphemeral });
  }

  set(path: string): void {
    this.write(path, ({ version }) => ({ version: version + 1, mtime: this.now }));
  }

  deleteAll(root: string): void {
    for (const path of this.znodes.keys()) if (isWithin(path, root)) this.znodes.delete(path);
    this.write(parentPath(root), ({ cversion }) => ({ cversion: cversion + 1 }));
  }

  async backup({ isOld = false, unread, exclude }: ModelBackupOptions = {}): Promise<Buffer> {
    const walked = [...this.znodes].flatMap(
      ([path, { ctime, mtime, isEphemeral, ...versions }]): WalkedZnode[] => {
        if (unread !== undefined && path !== unread && isWithin(path, unread)) return [];
        const zxids = { czxid: 0n, mzxid: 0n, pzxid: 0n, ephemeralOwner: isEphemeral ? 7n : 0n };
        const times = { ctime: BigInt(ctime), mtime: BigInt(mtime) };
        const stat = { ...zxids, ...times, ...versions, aversion: 0, dataLength: 0, numChildren: 0 };
        return [
          { path, place: { path, parent: null }, stat, readable: path !== unread, acl: openAcl, data: null },
        ];
      },
    );
    const nodes = (async function* () {
      yield walked;
    })();
    const source = {
      cluster: 'c',
      root: '/',
      paths: ['/'],
      exclude,
      startZxid: formatZxid(this.zxid),
      hasKinds: false,
      quotas: null,
      nodes,
    };
    let text = '';
    for await (const part of backupText(source, { nodes: 0, unread: 0, bytes: 0 })) text += part;
    return Buffer.from(
      isOld ? text.replace(',"paths":["/"]', '').replace(/,"(ctime|startZxid|sha256)":[^,}]+/g, '') : text,
    );
  }
}
