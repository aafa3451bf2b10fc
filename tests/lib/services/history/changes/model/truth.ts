import type { ZooKeeperClient } from '@/lib/client/client';
import type { Acl } from '@/lib/protocol/data';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';

/** The reference model: an in-memory tree and every change made to it. */

export interface Znode {
  readonly value: string | null;
  /** The ids of its entries. */
  readonly acl: string;
  readonly version: number;
  readonly aversion: number;
  /** The session of an ephemeral. */
  readonly owner: string | null;
}

export type Tree = ReadonlyMap<string, Znode>;

export interface Change {
  readonly path: string;
  readonly kind: 'create' | 'set' | 'acl' | 'delete';
  readonly who: string;
  readonly before: Znode | undefined;
  readonly after: Znode | undefined;
}

export const aclText = (acl: readonly Pick<Acl, 'id'>[]): string => acl.map(({ id }) => id).join();

/** The parts of a znode that an undo can restore. */
export const content = (znode: Znode | undefined): string =>
  znode === undefined ? 'absent' : JSON.stringify([znode.value, znode.acl]);

export const childrenIn = (tree: Tree, path: string): string[] =>
  [...tree.keys()]
    .filter((one) => one !== '/' && parentPath(one) === path)
    .map(nodeName)
    .sort();

export class Truth {
  tree = new Map<string, Znode>();
  readonly log: Change[] = [];
  readonly moments: { readonly atMs: number; readonly tree: Tree }[] = [];

  note(who: string, path: string, kind: Change['kind'], after: Znode | undefined): void {
    this.log.push({ path, kind, who, before: this.tree.get(path), after });
    if (after === undefined) this.tree.delete(path);
    else this.tree.set(path, after);
  }

  create(who: string, path: string, value: string | null, acl: readonly Acl[], isEphemeral = false): void {
    this.note(who, path, 'create', {
      value,
      acl: aclText(acl),
      version: 0,
      aversion: 0,
      owner: isEphemeral ? who : null,
    });
  }

  set(who: string, path: string, value: string | null): void {
    const old = this.tree.get(path)!;
    this.note(who, path, 'set', { ...old, value, version: old.version + 1 });
  }

  setAcl(who: string, path: string, acl: readonly Acl[]): void {
    const old = this.tree.get(path)!;
    this.note(who, path, 'acl', { ...old, acl: aclText(acl), aversion: old.aversion + 1 });
  }

  /** Records the console's changes in the model, and returns the tree from before them. */
  follow(now: Tree): Tree {
    const before = new Map(this.tree);
    for (const path of new Set([...before.keys(), ...now.keys()])) {
      const old = before.get(path);
      const is = now.get(path);
      if (old === undefined || is === undefined) this.note('console', path, old ? 'delete' : 'create', is);
      else if (old.version !== is.version) this.note('console', path, 'set', is);
      if (old && is && old.aversion !== is.aversion) this.note('console', path, 'acl', is);
    }
    return before;
  }
}

/** Reads the subtree from the member. */
export async function readTree(
  client: ZooKeeperClient,
  path: string,
  into = new Map<string, Znode>(),
): Promise<Tree> {
  const [read, acl, children] = await Promise.all([
    client.getData(path),
    client.getACL(path),
    client.getChildren(path),
  ]);
  const { version, aversion, ephemeralOwner } = read.value.stat;
  const owner = ephemeralOwner === 0n ? null : `0x${ephemeralOwner.toString(16)}`;
  into.set(path, {
    value: read.value.data?.toString() ?? null,
    acl: aclText(acl.value.acl),
    version,
    aversion,
    owner,
  });
  await Promise.all(children.value.children.map((name) => readTree(client, joinPath(path, name), into)));
  return into;
}
