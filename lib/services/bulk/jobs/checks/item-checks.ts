import 'server-only';
import type { IrreversibleReason } from '@/lib/api/job-reasons';
import { jobListedMax } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { aclOf } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isEphemeral, nodeKindOf, type NodeKind } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { loginsIn } from '@/lib/services/core/acls/identities';
import {
  permissionsLostBy,
  type EssentialPermission,
  type AclIdentity,
} from '@/lib/services/core/acls/lockout';
import { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import { alwaysAcceptedBytes, requestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { canCreate } from '@/lib/services/tree/edit/create-modes';
import { largeReadBytes, valueBytesOf, type NewItem } from '../items/item';
import { aclLoss, valueLoss } from './losses';
import { ParentStates, type SeenZnode } from './parent-states';
import { requestBytes } from '../items/request-size';

/** Predicts what keeps an item from running, or from being undone. Every item of every plan passes through here. */

export interface Findings {
  /** An ACL appears to deny it to the console. */
  readonly isDenied: boolean;
  readonly lockout: readonly EssentialPermission[];
  /** Why an undo would not restore the znode. */
  readonly loss: IrreversibleReason | null;
  readonly requestBytes: number;
  /** The members' limit, if the request exceeds it. */
  readonly exceeds: number | null;
}

export interface CheckOptions {
  readonly stage: number;
  /** A move is undone from its copies, and not from the history. */
  readonly isMove: boolean;
}

interface Deletes {
  count: number;
  readonly paths: string[];
}

const permissionFor = { create: 'CREATE', delete: 'DELETE', set: 'WRITE', acl: 'ADMIN' } as const;
const none: readonly EssentialPermission[] = [];

/** Returns the kind of a znode that members may delete by themselves. Only the recorder's copy shows it. */
export function expiringKindOf({ stat }: SeenZnode): NodeKind | undefined {
  if (stat === null || stat.ephemeralOwner === 0n) return undefined;
  const kind = nodeKindOf(stat.ephemeralOwner);
  return kind.kind === 'ephemeral' ? undefined : kind;
}

export class ItemChecks {
  readonly parents: ParentStates;
  private logins: Promise<AclIdentity[]> | null = null;
  /** The deletes below parents whose ACL denies CREATE. An undo restores them only together with the parent. */
  private readonly uncreatable = new Map<string, Deletes>();
  /** The deleted parents that an undo cannot restore, or that are among those deletes. */
  private readonly lostParents = new Map<string, Deletes | 'lost'>();
  private readonly deletedParents = new Set<string>();

  private constructor(
    readonly cluster: ClusterSettings,
    readonly tree: TreeSource,
    readonly acls: PlannedAcls,
  ) {
    this.parents = new ParentStates(tree);
  }

  static async of(cluster: ClusterSettings, tree: TreeSource): Promise<ItemChecks> {
    return new ItemChecks(cluster, tree, await PlannedAcls.of(cluster, tree));
  }

  async read(path: string): Promise<SeenZnode> {
    const [node] = await readZnodes(this.tree, [path], { acl: true, kinds: true });
    return node ?? { stat: null, acl: null };
  }

  canCreate({ kind }: NodeKind): Promise<boolean> {
    const client = clusterSession(this.cluster).use();
    return canCreate(this.cluster, client, kind === 'ttl' ? 'persistentWithTtl' : 'container');
  }

  /** `now` is null for a create. */
  async check(item: NewItem, now: SeenZnode | null, options: CheckOptions): Promise<Findings> {
    const { op, path, args } = item;
    const { parents, acls } = this;
    const isOfParent = op === 'create' || op === 'delete';
    const guarded = isOfParent ? parentPath(path) : path;
    const parent = isOfParent ? (parents.known(guarded) ?? (await parents.at(guarded))) : null;
    const acl = parents.aclAt(guarded, parent ?? now!, options.stage);
    // A new parent gets its ACL after its children.
    const isDenied = !(op === 'create' && parent?.is === 'new') && !acls.grants(acl, permissionFor[op]);
    const lockout = op === 'acl' ? await this.lockoutOf(acl, aclOf(args.acl ?? [])) : none;
    const write = {
      op,
      path,
      valueBytes: valueBytesOf(item),
      acl: args.acl,
      hasTtl: args.kind?.kind === 'ttl',
    };
    const bytes = requestBytes(write, this.cluster.chroot);
    const exceeds = bytes > alwaysAcceptedBytes ? await this.limitBelow(bytes) : null;
    let loss: IrreversibleReason | null;
    if (now === null) loss = isDenied || acls.grants(acl, 'DELETE') ? null : 'deleteDenied';
    else if (op === 'acl')
      loss = aclLoss(now.acl) ?? (!isDenied && lockout.includes('ADMIN') ? 'lockout' : null);
    else loss = this.isPlainlyRestorable(now) ? null : await this.valueLossOf(item, now, options);
    if (op === 'delete')
      loss = this.withLossOfParent(path, now!, loss, isDenied || acls.grants(acl, 'CREATE'));
    if (parent !== null) parent.children += op === 'create' ? 1 : -1;
    return { isDenied, lockout, loss, requestBytes: bytes, exceeds };
  }

  /** Records an item that was added to the plan, for the checks of later ones. */
  note({ op, path, args: { acl = [] } }: NewItem, now: SeenZnode | null, stage: number): void {
    if (now === null) return this.parents.noteCreate(path, acl);
    if (op === 'acl') this.parents.noteAcl(path, acl, stage);
    if (op !== 'delete' || now.stat?.numChildren === 0) return;
    this.parents.noteExisting(path, now);
    if (!this.acls.grants(now.acl, 'CREATE')) this.deletedParents.add(path);
  }

  /** Records that a delete was removed from the plan. */
  noteKept(path: string): void {
    this.deletedParents.delete(path);
    this.lostParents.delete(path);
  }

  /** Returns the deletes that an undo cannot restore because of a parent that stays. Call it after the last item. */
  uncreatableDeletes(): Deletes[] {
    return [...this.uncreatable].flatMap(([parent, deletes]) =>
      this.deletedParents.has(parent) ? [] : deletes,
    );
  }

  /** An undo cannot restore a znode without its parent. A walk finds parents first. */
  private withLossOfParent(
    path: string,
    { stat }: SeenZnode,
    own: IrreversibleReason | null,
    mayCreate: boolean,
  ): IrreversibleReason | null {
    if (own === null && mayCreate && this.lostParents.size === 0) return null;
    if (stat !== null && isEphemeral(stat.ephemeralOwner)) return own;
    const parent = parentPath(path);
    const above = this.lostParents.get(parent);
    const loss = own ?? (above === 'lost' ? 'belowLost' : null);
    let state: Deletes | 'lost' | undefined = loss === null ? above : 'lost';
    if (state === undefined && !mayCreate) {
      state = this.uncreatable.get(parent) ?? { count: 0, paths: [] };
      this.uncreatable.set(parent, state);
    }
    if (typeof state === 'object' && ++state.count <= jobListedMax) state.paths.push(path);
    if (state !== undefined && stat?.numChildren !== 0) this.lostParents.set(path, state);
    return loss;
  }

  /** True for most znodes, which then need no further check. */
  private isPlainlyRestorable({ stat, acl }: SeenZnode): boolean {
    return (
      stat !== null &&
      stat.dataLength <= largeReadBytes &&
      aclLoss(acl) === null &&
      this.acls.grants(acl, 'READ')
    );
  }

  private async valueLossOf(
    { op, path }: NewItem,
    now: SeenZnode,
    { isMove }: CheckOptions,
  ): Promise<IrreversibleReason | null> {
    const { stat, acl } = now;
    if (stat === null) return 'unreadable';
    // Only its own session can create an ephemeral again. The plan lists those separately.
    if (op === 'delete' && stat.ephemeralOwner !== 0n && isEphemeral(stat.ephemeralOwner)) return null;
    const unkept = isMove ? null : ((op === 'delete' ? aclLoss(acl) : null) ?? valueLoss(stat.dataLength));
    if (unkept !== null) return unkept;
    if ((acl === null || !this.acls.grants(acl, 'READ')) && !(await this.acls.mayRead(path, acl)))
      return 'unreadable';
    const hasTtl = expiringKindOf(now)?.kind === 'ttl';
    const undo = {
      op: op === 'delete' ? 'create' : op,
      path,
      valueBytes: stat.dataLength,
      acl,
      hasTtl,
    } as const;
    const bytes = requestBytes(undo, this.cluster.chroot);
    return bytes > alwaysAcceptedBytes && (await this.limitBelow(bytes)) !== null ? 'requestLimit' : null;
  }

  private async limitBelow(bytes: number): Promise<number | null> {
    const limit = (await requestLimit(this.cluster)).bytes;
    return bytes > limit ? limit : null;
  }

  private async lockoutOf(
    before: readonly Acl[] | null,
    after: readonly Acl[],
  ): Promise<EssentialPermission[]> {
    const { cluster, acls } = this;
    if (acls.grants(after, 'ADMIN') && acls.grants(after, 'READ')) return [];
    const logins = await (this.logins ??= loginsIn(cluster, clusterSession(cluster).use()));
    return permissionsLostBy(before ?? [], after, acls.identities, logins);
  }
}
