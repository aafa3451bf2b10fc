import { createReadStream } from 'node:fs';
import { isProtectedAcl } from '@/lib/api/access-rules';
import type { AclOptions } from '@/lib/api/job-requests';
import { admitsEveryone } from '@/lib/protocol/everyone';
import { isSameAcl, isWholeAcl, unknownAcl, type AclOrigin } from '@/lib/data/acls/new-acls';
import { Relatives, type Entries } from '@/lib/data/acls/relatives';
import type { BackupHead, BackupNode } from '@/lib/data/backup/format';
import { firstZnodeOf, openBackup } from '@/lib/data/backup/read';
import { relationOf } from '@/lib/data/backup/same-tree';
import { headOf } from '@/lib/data/imports/file-parts';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { isWithinAny } from '@/lib/data/subtree/roots';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { absolutePath, ancestorPaths } from '@/lib/protocol/path';
import { StorageError } from '@/server/storage/errors';
import type { AccessReview } from './access-review';
import type { ClusterClientHandle } from './cluster-client';
import { LiveNewAcls } from './live-new-acls';
import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';
import { hasSameAcl, type LiveZnode } from './restore-node';

/** Decides which ACLs `zkData restore` writes: the saved ones for the tree that they came from, and otherwise the target's. */

export interface RestoreAclOptions extends Pick<AclOptions, 'newAcl'> {
  readonly acls?: boolean;
  /** The target path, if it differs from the backup's root. */
  readonly to?: string;
}

export interface RestoreEnds {
  readonly file: string;
  readonly head: BackupHead;
  /** Where the backup's root goes. */
  readonly target: string;
  readonly cluster: ClusterClientHandle;
}

/** Yields the saved znodes that exist in the target. */
async function* sharedZnodes({ file, target, cluster }: RestoreEnds) {
  const { tree } = cluster;
  if ((await readZnodes(tree, [target], {}))[0] === null) return;
  for await (const { nodes } of (await openBackup(createReadStream(file))).batches) {
    const paths = nodes.map(({ node }) => absolutePath(target, node.path));
    for (const [index, now] of (await readZnodes(tree, paths, { acl: true })).entries())
      if (now !== null) yield { node: nodes[index]!.node, now };
  }
}

/** Returns a protected znode of the target that the saved ACLs would change, or get a child with other users. */
async function contestedZnode(ends: RestoreEnds): Promise<string | null> {
  const { file, head, cluster } = ends;
  const isProtected = ({ acl }: WalkedZnode): boolean => isProtectedAcl(aclView(acl ?? []));
  for await (const { node, now } of sharedZnodes(ends))
    if (isProtected(now) && !hasSameAcl(node, now)) return now.path;
  const tops = new Set<string>();
  for await (const { nodes } of (await openBackup(createReadStream(file))).batches)
    for (const { node } of nodes) {
      const path = absolutePath(head.root, node.path);
      if (isWithinAny(path, tops)) continue;
      tops.add(path);
      const chain = await readZnodes(cluster.tree, [...ancestorPaths(path), path], { acl: true });
      const nearest = chain.findLast((one) => one !== null);
      if (nearest && nearest.path !== path && isProtected(nearest) && !hasSameAcl(node, nearest))
        return nearest.path;
    }
  return null;
}

/** Returns the first saved znode that would bring a user into the target. */
async function znodeWithUsers({ file, head }: RestoreEnds): Promise<string | null> {
  for await (const { nodes } of (await openBackup(createReadStream(file))).batches) {
    const found = nodes.find(({ node }) => node.acl?.every(admitsEveryone) === false);
    if (found !== undefined) return absolutePath(head.root, found.node.path);
  }
  return null;
}

/**
 * Where nothing shows the origin, as in a new ensemble, the saved ACLs are written only if they displace no protection. An
 * ensemble that was in use before the backup gets no users without a request either.
 */
async function originOf(ends: RestoreEnds, hasTo: boolean): Promise<AclOrigin> {
  const { file, head, target, cluster } = ends;
  if (head.root !== target) return 'elsewhere';
  const relation = await relationOf(
    head,
    await firstZnodeOf([await headOf(file)]),
    cluster.tree,
    cluster.members,
  );
  if (relation === 'same') return 'backup';
  if (relation === 'other' || (hasTo && relation !== 'sameData')) return 'elsewhere';
  const contested = await contestedZnode(ends);
  const withUsers = contested === null && relation === 'unknown' ? await znodeWithUsers(ends) : null;
  if (contested === null && withUsers === null) return 'backup';
  const reason =
    contested === null
      ? `The saved ACL of ${withUsers} names users`
      : `${contested} is protected by another ACL than the backup has`;
  throw new StorageError(
    `Nothing was written. ${reason}, and nothing shows whether the backup is from this ensemble. Add --acls to write the saved ACLs, or --no-acls to follow those of the target.`,
  );
}

async function relativesOf(ends: RestoreEnds): Promise<Relatives> {
  const relatives = new Relatives('parentsFirst');
  for await (const { node, now } of sharedZnodes(ends))
    relatives.addShared(now.path, node.acl && aclOf(node.acl), now.acl);
  return relatives;
}

export class RestoredAcls {
  /** The ACLs that replace the saved ones. Null keeps that of an existing znode. */
  private readonly replaced = new Map<string, Entries | null>();
  private kept = 0;

  private constructor(
    private readonly newAcls: LiveNewAcls,
    private readonly options: RestoreAclOptions,
  ) {}

  static async of(
    ends: RestoreEnds,
    access: AccessReview,
    options: RestoreAclOptions,
  ): Promise<RestoredAcls> {
    const { acls: includeAcls, newAcl } = options;
    const asked = includeAcls === true && ends.head.root === ends.target ? 'backup' : 'elsewhere';
    const origin = includeAcls === undefined ? await originOf(ends, options.to !== undefined) : asked;
    const newAcls = new LiveNewAcls(access, origin, { includeAcls, newAcl }, () => relativesOf(ends));
    return new RestoredAcls(newAcls, options);
  }

  /** Whether a znode can get another ACL, if its own is not known in full. */
  get replacesUnknown(): boolean {
    return !this.newAcls.rule.includesAcls || (this.options.newAcl ?? 'source') !== 'source';
  }

  /** Call this for each znode of the plan, parents first. Returns it with the ACL that the restore writes. */
  async plan(path: string, node: BackupNode, now: LiveZnode | null, isImplied: boolean): Promise<BackupNode> {
    if (now === null) {
      const acl = await this.newAcls.create(path, isImplied ? null : (node.acl ?? unknownAcl));
      if (acl === null) this.newAcls.requireDecided(true);
      if (node.acl === null || !isSameAcl(acl!, node.acl)) this.replaced.set(path, acl);
    } else if (!this.newAcls.rule.includesAcls || !isWholeAcl(node.acl)) {
      if (hasSameAcl(node, now) && isWholeAcl(node.acl)) return node;
      if (isWholeAcl(node.acl)) this.kept += 1;
      this.replaced.set(path, null);
    }
    return this.asPlanned(path, node);
  }

  asPlanned(path: string, node: BackupNode): BackupNode {
    const acl = this.replaced.get(path);
    return acl === undefined ? node : { ...node, acl: acl && [...acl] };
  }

  /** Call this after the last znode of the plan. */
  finishPlan(out: LineOutput): void {
    this.newAcls.requireDecided();
    this.newAcls.print(out);
    if (this.kept > 0)
      out.line(
        `The ACLs of ${counted(this.kept, 'existing znode')} differ, and are kept. Add --acls to restore them.`,
      );
  }
}
