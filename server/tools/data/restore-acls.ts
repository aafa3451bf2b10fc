import { createReadStream } from 'node:fs';
import { isProtectedAcl } from '@/lib/api/access-rules';
import type { AclOptions } from '@/lib/api/job-requests';
import { isSameAcl, isWholeAcl, unknownAcl, type AclOrigin } from '@/lib/data/acls/new-acls';
import { Relatives, type Entries } from '@/lib/data/acls/relatives';
import { creationTimeOf, type BackupHead, type BackupNode } from '@/lib/data/backup/format';
import { openBackup } from '@/lib/data/backup/read';
import { isOfOtherTree, precedesBackup } from '@/lib/data/backup/same-tree';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { membersSource } from '@/lib/data/subtree/source';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { absolutePath, ancestorPaths } from '@/lib/protocol/path';
import type { AccessReview } from './access-review';
import type { ClusterClientHandle } from './cluster-client';
import { LiveNewAcls } from './live-new-acls';
import type { LineOutput } from './output';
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
  const tree = membersSource({ run: cluster.run, reads: cluster.pace });
  if ((await readZnodes(tree, [target], {}))[0] === null) return;
  for await (const { nodes } of (await openBackup(createReadStream(file))).batches) {
    const paths = nodes.map(({ node }) => absolutePath(target, node.path));
    for (const [index, now] of (await readZnodes(tree, paths, { acl: true })).entries())
      if (now !== null) yield { node: nodes[index]!.node, now };
  }
}

/** Whether the saved subtrees were deleted from the protected znode above them, as far as its Stat can show. */
async function fitsAncestor({ head, target, cluster }: RestoreEnds): Promise<boolean> {
  const tree = membersSource({ run: cluster.run, reads: cluster.pace });
  const above = (await readZnodes(tree, ancestorPaths(target), { acl: true })).findLast(
    (node) => node !== null,
  );
  if (!above?.stat || !isProtectedAcl(aclView(above.acl ?? []))) return true;
  return !precedesBackup(above.stat.pzxid, head);
}

/**
 * A backup that goes to its own path is a restore, also into a new ensemble, unless the znodes there show another tree
 * with other ACLs. With `--to`, they must show that it is the same tree.
 */
async function originOf(ends: RestoreEnds, hasTo: boolean): Promise<AclOrigin> {
  if (ends.head.root !== ends.target) return 'elsewhere';
  let isFirst = true;
  let isOther = false;
  let hasOtherAcl = false;
  for await (const { node, now } of sharedZnodes(ends)) {
    hasOtherAcl ||= !hasSameAcl(node, now);
    // Every ensemble has the same root.
    if (now.path === '/' || now.stat === null) continue;
    if (isFirst && Number(now.stat.ctime) === creationTimeOf(node)) return 'backup';
    isFirst = false;
    isOther ||= isOfOtherTree(now.stat, creationTimeOf(node), ends.head);
    if (isOther && hasOtherAcl) return 'elsewhere';
  }
  return hasTo || (isFirst && !(await fitsAncestor(ends))) ? 'elsewhere' : 'backup';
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
