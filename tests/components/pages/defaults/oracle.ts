import { isInside, parentOf, pathsOf, selected, type Tree, type Znode } from './trees';

/** What a request without options must do. It follows the rule's description, and uses none of the product's code. */

export interface Pair {
  /** `restore` writes an earlier state of the target's own tree. The others write staging's tree. */
  readonly kind: 'sync' | 'import' | 'restore';
  readonly source: Tree;
  readonly from: string;
  readonly target: Tree;
  readonly to: string;
}

/** The branches of the rule that give a new znode its ACL. */
export const decisions = [
  'same as the parent',
  'existing parent',
  'new parent',
  'siblings',
  'siblings, because the parent is too open',
  'keeps its ACL for everyone',
  'open root below a protected parent',
  'limited by the parent',
  'missing parent',
] as const;

/** The branches in which nothing decides. */
export const refusals = [
  'siblings disagree',
  'no relative',
  'parent is too open',
  'more open than the parent',
] as const;

export type Branch = (typeof decisions)[number] | (typeof refusals)[number];

export type Refusal = 'undecided ACL' | 'missing source';

export interface Expected {
  readonly refusal: Refusal | null;
  readonly tree: Tree;
  /** By the path in the target. The descendants of an undecided znode are absent. */
  readonly branches: ReadonlyMap<string, Branch>;
}

export const openAcl = 'world:anyone:31';
const readAndWrite = 3;

const opennessOf = (acl: string): number => Number(/world:anyone:(\d+)/.exec(acl)?.[1] ?? 0) & readAndWrite;

/** Whether `acl` lets everyone read or write, and `other` does not. */
export const isMoreOpen = (acl: string, other: string): boolean =>
  (opennessOf(acl) & ~opennessOf(other)) !== 0;

export const aclAt = (tree: Tree, path: string): string => (path === '/' ? openAcl : tree[path]!.acl);

interface Relatives {
  /** The new znode's ACL in the source. */
  readonly own: string;
  /** The ACL that its parent has or gets in the target. */
  readonly parent: string;
  readonly isParentNew: boolean;
  /** Undefined for the root. */
  readonly sourceParent: string | undefined;
  /** The target's ACLs of the siblings that have `own` in the source. */
  readonly siblings: ReadonlySet<string>;
}

function decide({ own, parent, isParentNew, sourceParent, siblings }: Relatives): [Branch, string?] {
  if (parent === own) return ['same as the parent', own];
  const isLikeParent = sourceParent === own;
  if (isLikeParent && isParentNew) return ['new parent', parent];
  if (isLikeParent && !isMoreOpen(parent, own)) return ['existing parent', parent];
  if (siblings.size > 1) return ['siblings disagree'];
  const [shared] = siblings;
  if (shared !== undefined && isMoreOpen(shared, parent)) return ['limited by the parent', parent];
  if (shared !== undefined)
    return [isLikeParent ? 'siblings, because the parent is too open' : 'siblings', shared];
  if (!/^world:anyone:\d+$/.test(own)) return [isLikeParent ? 'parent is too open' : 'no relative'];
  if (!isMoreOpen(own, parent)) return ['keeps its ACL for everyone', own];
  return sourceParent === undefined
    ? ['open root below a protected parent', parent]
    : ['more open than the parent'];
}

/** The source's subtree, with the paths of the target. */
export const incomingOf = ({ source, from, to }: Pair): Tree =>
  Object.fromEntries(
    Object.entries(source)
      .filter(([path]) => isInside(path, from))
      .map(([path, znode]) => [to + path.slice(from.length), znode]),
  );

export function expectedOf(pair: Pair): Expected {
  const { kind, target, to } = pair;
  const incoming = incomingOf(pair);
  const branches = new Map<string, Branch>();
  // A mistyped source must not delete the whole target.
  if (!(to in incoming)) return { refusal: 'missing source', tree: target, branches };
  // Only a sync deletes.
  const tree: Record<string, Znode> = {
    ...selected(target, (path) => kind !== 'sync' || !isInside(path, to) || path in incoming),
  };
  const addParent = (path: string): void => {
    if (path === '/' || path in tree) return;
    addParent(parentOf(path));
    tree[path] = { value: '', acl: aclAt(tree, parentOf(path)) };
    branches.set(path, 'missing parent');
  };
  addParent(parentOf(to));
  if (kind === 'restore') return { refusal: null, tree: { ...tree, ...incoming }, branches };

  for (const path of pathsOf(incoming)) {
    const { value, acl: own } = incoming[path]!;
    const parent = parentOf(path);
    if (path in target) tree[path] = { value, acl: target[path]!.acl };
    if (path in target || (parent !== '/' && !(parent in tree))) continue;
    const siblings = pathsOf(incoming).filter(
      (one) => parentOf(one) === parent && incoming[one]!.acl === own && one in target,
    );
    const [branch, acl] = decide({
      own,
      parent: aclAt(tree, parent),
      isParentNew: !(parent in target),
      sourceParent: incoming[parent]?.acl,
      siblings: new Set(siblings.map((one) => target[one]!.acl)),
    });
    branches.set(path, branch);
    if (acl !== undefined) tree[path] = { value, acl };
  }
  return pathsOf(incoming).every((path) => path in tree)
    ? { refusal: null, tree, branches }
    : { refusal: 'undecided ACL', tree: target, branches };
}
