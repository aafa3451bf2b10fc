import { exposedPermission, inheritedAcl, isProtectedAcl, withParentAcl } from '@/lib/api/access-rules';
import { presets, sameAcl } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { AclOptions } from '@/lib/api/job-requests';
import { admitsEveryone } from '@/lib/protocol/everyone';
import { hiddenDigest } from '@/lib/protocol/acl';
import { parentPath } from '@/lib/protocol/path';
import { aclKey, type Entries, type Family, type Relatives } from './relatives';

/**
 * The one rule for which ACLs a sync, an import, a copy, a move or a restore writes, with its defaults. The console and
 * zkData share it. docs/use/editing.md describes it.
 */

/**
 * - `elsewhere`: another tree, which may have other users.
 * - `copy`, `move`: the users stay the same. A copy within a cluster follows a protected parent.
 * - `backup`: an earlier state of the same tree.
 * - `explicit`: the request has each ACL, or undoes a change.
 */
export type AclOrigin = 'elsewhere' | 'copy' | 'move' | 'backup' | 'explicit';

/** A znode of the target, with the ACL that it has after the plan. */
export interface TargetParent {
  readonly path: string;
  /** Null if it may not be read. Digests may be hidden. */
  readonly acl: Entries | null;
  /** The user's roles hide it, so its ACL must not be copied or shown. */
  readonly isHidden?: boolean;
  /** The plan creates it. */
  readonly isNew?: boolean;
}

export interface AclTarget {
  /** Returns the znode, or else its nearest ancestor that exists before the plan. Null for ZooKeeper's own znodes. */
  readonly nearest: (path: string) => Promise<TargetParent | null> | TargetParent | null;
  /** Called once, and only if the parent's ACL does not settle a znode. */
  readonly relatives?: (() => Promise<Relatives> | Relatives) | undefined;
}

export interface AclDecision {
  /** Null if the user must choose. */
  readonly acl: Entries | null;
  /** Null for a znode that nothing above it restricts. */
  readonly parent: TargetParent | null;
  /** What its relatives have, if that differs from its own ACL, even if the request prefers the source's. */
  readonly relative?: Entries;
  /** Set if its own ACL would let everyone do what the protected `parent` does not. */
  readonly exposure?: {
    readonly permission: 'READ' | 'WRITE';
    readonly isProtectable: boolean;
    readonly isProtected: boolean;
  };
  /** The user's choice lets everyone read or write a value that the source protects. */
  readonly opens?: boolean;
  /** Why the rule has no answer. `acl` is then the user's choice, if the request has one that applies. */
  readonly question?: 'noRelative' | 'unknown';
}

/** Stands for an ACL that the source hides. Members reject an empty one, so it is never written. */
export const unknownAcl: Entries = [];

export const isWholeAcl = (acl: Entries | null): acl is Entries =>
  acl !== null && acl.length > 0 && hiddenDigest(acl) === null;

/** Returns the ACL that a child can take from a znode, or null. */
export const usableAclOf = (parent: TargetParent | null): Entries | null =>
  parent !== null && parent.isHidden !== true && isWholeAcl(parent.acl) ? parent.acl : null;

const isSameEntry = (one: AclEntry, other: AclEntry | undefined): boolean =>
  one.id === other?.id && one.scheme === other.scheme && one.permissions.join() === other.permissions.join();

/** Most ACLs of a large plan are equal, and in the same order. */
export const isSameAcl = (one: Entries, other: Entries): boolean =>
  (one.length === other.length && one.every((entry, index) => isSameEntry(entry, other[index]))) ||
  sameAcl(one, other);

/** Whether `acl` lets everyone read or write a value, and `other` does not. An unknown ACL lets nobody. */
const isMoreOpen = (acl: Entries | null, other: Entries | null): boolean =>
  exposedPermission(other ?? [], acl ?? []) !== undefined;

interface PlannedParent extends TargetParent {
  /** Undefined for a missing parent that the source does not list. */
  readonly source: Entries | undefined;
  /** It would have been open. Its children with the same ACL are protected, and counted, on their own. */
  readonly isProtected: boolean;
}

export class NewAcls {
  /** Whether existing znodes get the source's ACLs too. */
  readonly includesAcls: boolean;
  /** Whether a znode that would be open below a protected parent gets that parent's ACL. */
  private readonly protects: boolean;
  private readonly origin: AclOrigin;
  private readonly planned = new Map<string, PlannedParent>();
  private relatives: Promise<Relatives | undefined> | undefined;

  constructor(
    origin: AclOrigin,
    private readonly options: AclOptions,
    private readonly target: AclTarget,
  ) {
    const { includeAcls, inheritAcl, parentAcl } = options;
    this.origin = inheritAcl === true ? 'elsewhere' : origin;
    this.includesAcls = includeAcls ?? this.origin === 'backup';
    this.protects = parentAcl ?? (this.origin !== 'explicit' && inheritAcl !== false);
  }

  /** Call this for each new znode, parents first. `own` is null if the source has no ACL for it, as for a file of settings. */
  async decide(path: string, own: Entries | null): Promise<AclDecision> {
    const { origin, options } = this;
    const above = parentPath(path);
    const planned = this.planned.get(above);
    const isMapped = origin === 'elsewhere' && (!this.includesAcls || options.inheritAcl === true);
    const existing = isMapped && planned ? null : await this.target.nearest(above);
    const parent = planned ?? existing;
    let decision: AclDecision;
    if (own === null) decision = this.withoutSource(parent);
    else if (isMapped && parent !== null) decision = await this.fromRelatives(own, parent, planned);
    else decision = (await this.asCopy(own, parent, planned)) ?? (await this.fromSource(own, existing));
    if (decision.question !== undefined)
      decision = { ...decision, parent, ...(await this.chosen(own, parent)) };
    const isProtected = decision.exposure?.isProtected === true;
    if (origin !== 'explicit')
      this.planned.set(path, { path, acl: decision.acl, isNew: true, source: own ?? undefined, isProtected });
    return decision;
  }

  /** Frees the memory of a new znode that gets no more children. */
  close(path: string): void {
    this.planned.delete(path);
  }

  private withoutSource(parent: TargetParent | null): AclDecision {
    if (parent === null || !isProtectedAcl(parent.acl ?? [])) return { acl: presets.open, parent };
    const above = usableAclOf(parent);
    const isProtected = (this.options.parentAcl ?? this.options.inheritAcl) !== false;
    if (isProtected && above === null) return { acl: null, parent, question: 'noRelative' };
    const permission = exposedPermission(parent.acl ?? [], presets.open)!;
    const exposure = { permission, isProtectable: above !== null, isProtected };
    return { acl: isProtected ? above : presets.open, parent, exposure };
  }

  private async fromRelatives(
    own: Entries,
    parent: TargetParent,
    planned: PlannedParent | undefined,
  ): Promise<AclDecision> {
    const acl = await this.relativeAclOf(own, parent, planned);
    const relative = acl === null || isSameAcl(acl, own) ? undefined : acl;
    if (this.options.inheritAcl === false)
      return {
        ...(await this.fromSource(own, planned ? await this.target.nearest(parent.path) : parent)),
        relative,
      };
    if (this.options.parentAcl === false && own.every(admitsEveryone) && isMoreOpen(own, parent.acl))
      return this.fromSource(own, parent);
    return acl === null ? { acl, parent, question: 'noRelative' } : { acl, parent, relative };
  }

  /** Returns null if no relative decides, or the ACL of the one that does cannot be read. */
  private async relativeAclOf(
    own: Entries,
    parent: TargetParent,
    planned: PlannedParent | undefined,
  ): Promise<Entries | null> {
    const above = usableAclOf(parent);
    const requested = above && this.options.inheritAcl === true ? inheritedAcl(own, above) : null;
    if (requested !== null) return requested;
    if (above !== null && isSameAcl(own, above)) return own;
    const family = planned?.source ? undefined : await this.familyOf(parent.path);
    const source = planned?.source ?? family?.source;
    // An open folder may be only a place for protected znodes, so it does not open one without the siblings' example.
    const isTrusted = planned?.source !== undefined || !isMoreOpen(parent.acl, own);
    const isLikeParent = own.length > 0 && source !== undefined && isSameAcl(own, source);
    if (isLikeParent && isTrusted && above !== null) return above;
    const sibling = family?.siblings.get(aclKey(own));
    if (sibling !== undefined && !isWholeAcl(sibling)) return null;
    if (sibling !== undefined) return isMoreOpen(sibling, parent.acl) ? above : sibling;
    if (own.length === 0 || !own.every(admitsEveryone)) return null;
    if (!isMoreOpen(own, parent.acl)) return own;
    return source === undefined ? above : null;
  }

  /** A copy that had its parent's ACL gets that of its new, protected parent, unless that opens it. */
  private async asCopy(
    own: Entries,
    parent: TargetParent | null,
    planned: PlannedParent | undefined,
  ): Promise<AclDecision | null> {
    const above = this.origin === 'copy' && !this.includesAcls ? usableAclOf(parent) : null;
    if (above === null || own.every(admitsEveryone) || isSameAcl(own, above)) return null;
    if (planned?.isProtected === true || !isProtectedAcl(above) || isMoreOpen(above, own)) return null;
    const source = planned?.source ?? (await this.familyOf(parent!.path))?.source;
    if (source === undefined || !isSameAcl(own, source)) return null;
    return { acl: this.options.inheritAcl === false ? own : above, parent, relative: above };
  }

  /** The znode keeps its own ACL, unless that would open it below the protected znode that exists above it. */
  private async fromSource(own: Entries, parent: TargetParent | null): Promise<AclDecision> {
    if (!isWholeAcl(own)) return { acl: null, parent, question: 'unknown' };
    const permission = parent === null ? undefined : exposedPermission(parent.acl ?? [], own);
    if (parent === null || permission === undefined) return { acl: own, parent };
    const above = usableAclOf(parent);
    const isProtectable = above !== null && !isMoreOpen(above, own);
    const isProtected = this.protects && !(await this.wasAsOpen(own, parent));
    if (isProtected && !isProtectable) return { acl: null, parent, question: 'noRelative' };
    const acl = isProtected ? withParentAcl(own, above!) : own;
    return { acl, parent, exposure: { permission, isProtectable, isProtected } };
  }

  /** With its ACLs, a tree comes back as it was. That includes an open znode below a parent that was protected already. */
  private async wasAsOpen(own: Entries, parent: TargetParent): Promise<boolean> {
    if (this.options.parentAcl === true || !(this.includesAcls || this.origin === 'backup')) return false;
    const source = (await this.familyOf(parent.path))?.source;
    return source === undefined ? this.origin === 'backup' : isMoreOpen(own, source);
  }

  private async familyOf(path: string): Promise<Family | undefined> {
    this.relatives ??= Promise.resolve(this.target.relatives?.());
    return (await this.relatives)?.of(path);
  }

  private async chosen(
    own: Entries | null,
    parent: TargetParent | null,
  ): Promise<Omit<AclDecision, 'parent'>> {
    const { newAcl = null } = this.options;
    if (newAcl === 'source') {
      if (own === null || !isWholeAcl(own)) return { acl: own === null ? presets.open : null };
      // One answer covers all znodes of the question, so it must not open one below a protected parent unnoticed.
      const { acl, exposure } = await this.fromSource(own, parent);
      return { acl: acl ?? own, exposure };
    }
    const acl = newAcl === 'parent' ? usableAclOf(parent) : newAcl;
    return { acl, opens: own !== null && isMoreOpen(acl, own) };
  }
}
