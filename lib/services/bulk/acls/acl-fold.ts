import { aclFindingKinds, matchesIdentity, type AclFindingKind } from '@/lib/api/acl-findings';
import type { AclGroup, AclPlaces, AclScanView } from '@/lib/api/acl-scans';
import { detached } from '@/lib/base/detached';
import type { WalkedZnode, WalkPosition } from '@/lib/data/subtree/walk';
import { mayBeCredential } from '@/lib/lenses/secrets';
import { aclView } from '@/lib/protocol/acl';
import { permissions, type Acl } from '@/lib/protocol/data';
import { changePermissions, everyonesPermissions } from '@/lib/protocol/open-access';

/** Sums up the ACLs of a walk. The counts are exact, and the lists are bounded however many ACLs there are. Pure. */

const { READ, DELETE } = permissions;

/** Each limit applies to open ACLs and to the others separately, so that neither can crowd out the other. */
const groupsMax = 2_000;
const groupCharsMax = 1_000_000;
const startsPerGroupMax = 100;
const pathsPerFindingMax = 1_000;
/** The limit on the characters of listed paths. Each finding has this budget, and all ACL groups share another one. */
const pathCharsMax = 250_000;
/** Members refuse to delete these, whatever the ACL of their parent. */
const undeletable = new Set(['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota']);

class Budget {
  constructor(private left: number) {}

  take(amount: number): boolean {
    if (amount > this.left) return false;
    this.left -= amount;
    return true;
  }

  close(): void {
    this.left = 0;
  }
}

class Places {
  znodes = 0;
  private starts = 0;
  private readonly paths: string[] = [];

  constructor(
    private readonly pathsMax: number,
    private readonly chars: Budget,
  ) {}

  add(path: string, isStart = true): void {
    this.znodes += 1;
    if (!isStart) return;
    this.starts += 1;
    const { paths } = this;
    if (paths.length === 0 || (paths.length < this.pathsMax && this.chars.take(path.length)))
      paths.push(detached(path));
  }

  view(): AclPlaces {
    return { znodes: this.znodes, starts: this.starts, paths: this.paths.toSorted() };
  }
}

interface KnownAcl {
  /** The same for ACLs that differ only in the order of their entries, or in how they split permissions. */
  readonly key: string;
  readonly entries: readonly Acl[];
  readonly everyone: number;
  /** Null if the ACL is not listed, because of the identity filter or a limit. */
  readonly places: Places | null;
  readonly isFilteredOut: boolean;
}

const compare = (left: string, right: string): number => (left < right ? -1 : Number(left > right));

function normalized(acl: readonly Acl[]): readonly Acl[] {
  if (acl.length < 2) return acl;
  const sorted = acl.toSorted(
    (a, b) => compare(a.scheme, b.scheme) || compare(a.id, b.id) || a.perms - b.perms,
  );
  const merged: Acl[] = [];
  for (const entry of sorted) {
    const last = merged.at(-1);
    // Two hidden digests of a user may have different passwords.
    const isSame = last?.scheme === entry.scheme && last.id === entry.id && !entry.id.endsWith(':x');
    if (isSame) merged[merged.length - 1] = { ...last, perms: last.perms | entry.perms };
    else merged.push(entry);
  }
  return merged;
}

const isOpen = ({ everyone }: KnownAcl): boolean => (everyone & changePermissions) !== 0;

export interface AclFoldOptions {
  readonly chroot: string;
  /** Lists only the ACLs that name this identity. */
  readonly identity: string | null;
  /** Whether the user sees all children of a znode. */
  readonly seesBelow: (path: string) => boolean;
  /** The ACL of the parent of the walk's root, if it is known. */
  readonly above: readonly Acl[] | null;
}

export class AclFold {
  znodes = 0;
  unlisted = 0;
  private readonly listed = new Map<string, KnownAcl>();
  private readonly room = [false, true].map(() => ({
    groups: new Budget(groupsMax),
    chars: new Budget(groupCharsMax),
  }));
  private readonly startChars = new Budget(pathCharsMax);
  private readonly found = Object.fromEntries(
    aclFindingKinds.map((kind) => [kind, new Places(pathsPerFindingMax, new Budget(pathCharsMax))]),
  ) as Record<AclFindingKind, Places>;
  /** The ACLs of the current znode's ancestors. The map is weak, so an entry is freed once the walk has left that subtree. */
  private readonly parents = new WeakMap<WalkPosition, KnownAcl>();
  private readonly aboveRoot: number | null;

  constructor(private readonly options: AclFoldOptions) {
    this.aboveRoot = options.above && everyonesPermissions(options.above);
  }

  /**
   * Returns the world-readable paths that may hold credentials.
   * The caller checks them, and passes those that do to `addCredential`.
   */
  add(nodes: readonly WalkedZnode[]): string[] {
    const candidates: string[] = [];
    // In a batch from the recorder's copy of the tree, znodes with the same ACL share one array, so each is looked up once.
    const known = new Map<readonly Acl[], KnownAcl>();
    let parentPlace: WalkPosition | null = null;
    let parent: KnownAcl | undefined;
    for (const node of nodes) {
      const { path, place, acl, stat } = node;
      if (place.parent !== parentPlace) {
        parentPlace = place.parent;
        parent = parentPlace === null ? undefined : this.parents.get(parentPlace);
      }
      let own = acl === null ? null : known.get(acl);
      if (own === undefined) known.set(acl!, (own = this.lookUp(acl!, path)));
      const isLeaf = stat?.numChildren === 0 && this.options.seesBelow(path);
      this.addFindings(node, own, parentPlace === null ? this.aboveRoot : (parent?.everyone ?? null), isLeaf);
      if (own === null) continue;
      if (!isLeaf) this.parents.set(place, own);
      if (own.places !== null) own.places.add(path, parent?.key !== own.key);
      else if (!own.isFilteredOut) this.unlisted += 1;
      if ((own.everyone & READ) !== 0 && stat?.dataLength !== 0 && mayBeCredential(this.options.chroot, path))
        candidates.push(path);
    }
    this.znodes += nodes.length;
    return candidates;
  }

  addCredential(path: string): void {
    this.found.credentials.add(path);
  }

  /** `above` is what everyone can do at the parent, or null if that is unknown. */
  private addFindings(node: WalkedZnode, own: KnownAcl | null, above: number | null, isLeaf: boolean): void {
    const { found } = this;
    const { path } = node;
    if (own === null) found.aclUnread.add(path);
    if (!node.readable) found.childrenUnread.add(path);
    if (above === null && this.mayBeDeleted(path)) found.parentUnread.add(path);
    if (own !== null && isOpen(own)) {
      const isParentOpen = above !== null && (above & changePermissions) !== 0;
      found.open.add(path, !isParentOpen || node.place.parent === null);
      if (above !== null && !isParentOpen) found.openBelowProtected.add(path);
    } else if (above !== null && (above & DELETE) !== 0) {
      if (!this.mayBeDeleted(path)) return;
      // The parent lets everyone delete this znode, but only once it is empty, and its own ACL protects its children.
      found[isLeaf ? 'deletable' : 'deletableOnceEmpty'].add(path);
    }
  }

  private mayBeDeleted(path: string): boolean {
    const { chroot } = this.options;
    return !undeletable.has(path === '/' ? chroot || '/' : chroot + path);
  }

  private lookUp(acl: readonly Acl[], path: string): KnownAcl {
    const entries = normalized(acl);
    const key = JSON.stringify(entries.map(({ scheme, id, perms }) => [scheme, id, perms]));
    const listed = this.listed.get(key);
    if (listed !== undefined) return listed;
    const { identity } = this.options;
    const isFilteredOut = identity !== null && !entries.some((entry) => matchesIdentity(entry, identity));
    const unlisted = { key, entries, everyone: everyonesPermissions(entries), places: null, isFilteredOut };
    const { groups, chars } = this.room[Number(isOpen(unlisted))]!;
    if (isFilteredOut || !groups.take(1)) return unlisted;
    if (!chars.take(key.length + path.length)) {
      // Stops listing new ACLs. Otherwise a later znode with a shorter path could still add this one, with too low a count.
      groups.close();
      return unlisted;
    }
    const added = { ...unlisted, places: new Places(startsPerGroupMax, this.startChars) };
    this.listed.set(key, added);
    return added;
  }

  findings(): AclScanView['findings'] {
    const views = aclFindingKinds.map((kind) => [kind, this.found[kind].view()]);
    return Object.fromEntries(views) as AclScanView['findings'];
  }

  /** Returns the first `count` ACLs: the open ones, and then by size. */
  groups(count: number): AclGroup[] {
    return [...this.listed.values()]
      .sort(
        (a, b) =>
          Number(isOpen(b)) - Number(isOpen(a)) ||
          b.places!.znodes - a.places!.znodes ||
          compare(a.key, b.key),
      )
      .slice(0, count)
      .map(({ entries, everyone, places }) => ({
        ...places!.view(),
        acl: aclView(entries),
        everyone: aclView([{ scheme: 'world', id: 'anyone', perms: everyone }])[0]!.permissions,
      }));
  }
}
