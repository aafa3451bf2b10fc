import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';

/** The znodes of a whole server as plain data, which is planted and read without the console. */

export interface Znode {
  readonly value: string;
  /** Such as `digest:console:31 world:anyone:1`, sorted. A user's password follows from its name. */
  readonly acl: string;
}

/** Like the other applications of a real ensemble, it outlasts the trees. */
const neighbor = '/another-application';

/** By path. It has neither `/`, `/zookeeper` nor the neighbor. */
export type Tree = Readonly<Record<string, Znode>>;

export const loginOf = (user: string): string => `${user}:password-of-${user}`;
const idOf = (user: string): string => digestId(user, `password-of-${user}`);

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
export const isInside = (path: string, root: string): boolean => `${path}/`.startsWith(`${root}/`);

/** Parents come before their children. */
export const pathsOf = (tree: Tree): string[] => Object.keys(tree).sort();

export const selected = (tree: Tree, isKept: (path: string) => boolean): Tree =>
  Object.fromEntries(Object.entries(tree).filter(([path]) => isKept(path)));

/** The order of entries means nothing, so it differs between znodes. */
function entriesOf({ acl, value }: Znode) {
  const entries = acl.split(' ').map((entry) => {
    const [scheme = '', name = '', perms] = entry.split(':');
    return { scheme, id: scheme === 'digest' ? idOf(name) : name, perms: Number(perms) };
  });
  return /[13]$/.test(value) ? entries.reverse() : entries;
}

export async function readTree(client: ZooKeeperClient, path = '/'): Promise<Tree> {
  const { children } = (await client.getChildren(path)).value;
  const paths = children.map((name) => `${path === '/' ? '' : path}/${name}`);
  const subtrees = paths
    .filter((child) => child !== '/zookeeper' && child !== neighbor)
    .map(async (child) => {
      const [data, acl, below] = await Promise.all([
        client.getData(child),
        client.getACL(child),
        readTree(client, child),
      ]);
      const entries = acl.value.acl.map(({ scheme, id, perms }) => {
        const [name = ''] = id.split(':');
        return `${scheme}:${id === idOf(name) ? name : id}:${perms}`;
      });
      return { [child]: { value: String(data.value.data ?? ''), acl: entries.sort().join(' ') }, ...below };
    });
  return Object.assign({}, ...(await Promise.all(subtrees)));
}

/** Replaces all znodes. A session's requests run in order, so none waits for the one before it. */
export async function plantTree(client: ZooKeeperClient, tree: Tree): Promise<void> {
  if ((await client.exists(neighbor)).value === null)
    await client.create(neighbor, null, openAcl, 'persistent');
  const old = pathsOf(await readTree(client)).reverse();
  await Promise.all(old.map((path) => client.delete(path, -1)));
  const counters = new Map<string, number>();
  const requests: Promise<unknown>[] = [];
  for (const path of pathsOf(tree)) {
    const znode = tree[path]!;
    const create = (name: string, mode: 'persistent' | 'persistentSequential') =>
      requests.push(client.create(name, Buffer.from(znode.value), entriesOf(znode), mode));
    const [, prefix, number] = /^(.*-)(\d{10})$/.exec(path) ?? [];
    if (prefix === undefined) {
      create(path, 'persistent');
      continue;
    }
    // The server assigns the numbers, so the missing ones are created and deleted.
    for (let next = counters.get(prefix) ?? 0; next < Number(number); next += 1) {
      create(prefix, 'persistentSequential');
      requests.push(client.delete(prefix + String(next).padStart(10, '0'), -1));
    }
    create(prefix, 'persistentSequential');
    counters.set(prefix, Number(number) + 1);
  }
  await Promise.all(requests);
}
