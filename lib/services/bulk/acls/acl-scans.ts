import 'server-only';
import type { AclScanRequest, AclScanView } from '@/lib/api/acl-scans';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeOrigin, TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { Acl } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { openTree } from '@/lib/services/core/trees/source';
import { expectedZnodes } from '../usage/measurements';
import { AclFold } from './acl-fold';
import { EnforcementTest } from './enforcement';

/** Reads the ACLs of a subtree, for the summary in the ACL tab. */

const runningPerClusterMax = 3;
/** A running scan is polled, so it returns only this many ACLs. */
const runningGroups = 20;

interface AclScanSetup {
  readonly seen: VisibleSubtrees;
  readonly origin: TreeOrigin;
  readonly identity: string | null;
  /** It stops after about this many znodes. */
  readonly limit: number;
  readonly above: readonly Acl[] | null;
}

class AclScan extends Run {
  protected readonly failed = { event: 'aclScanFailed', message: 'ACL scan failed' };
  private readonly fold: AclFold;
  private expected: number | null = null;
  private isOverLimit = false;
  private enforcement: AclScanView['enforcement'] = 'unknown';

  constructor(
    cluster: ClusterSettings,
    path: string,
    readonly setup: AclScanSetup,
  ) {
    super(cluster, path);
    const { seen, identity, above } = setup;
    const seesBelow = seen.visibility.seesBelow(path)
      ? () => true
      : (at: string) => seen.visibility.seesBelow(at);
    this.fold = new AclFold({ chroot: cluster.chroot, identity, seesBelow, above });
  }

  get view(): AclScanView {
    const { id, path, state, startedAt, expected, isOverLimit, enforcement, error, fold } = this;
    const { origin, identity } = this.setup;
    return {
      id,
      path,
      identity,
      state,
      isOverLimit,
      startedAt,
      expected,
      speed: this.speedAt(fold.znodes, expected, origin),
      enforcement,
      znodes: fold.znodes,
      findings: fold.findings(),
      acls: fold.groups(this.isRunning ? runningGroups : Infinity),
      unlisted: fold.unlisted,
      source: origin.source,
      // As in all replies, a user with partial access does not learn when others write.
      zxid: currentPermissions(this.cluster.id).hasAll('read') ? origin.zxid : null,
      error: isOverLimit ? null : error,
    };
  }

  private stopAbove(znodes: number): boolean {
    if (znodes <= this.setup.limit) return false;
    this.isOverLimit = true;
    this.stop();
    return true;
  }

  async scan(tree: TreeSource): Promise<void> {
    const { cluster, fold } = this;
    const { seen, limit } = this.setup;
    const cancelled = (): boolean => this.isStopRequested;
    const slice = new TimeSlice();
    const gate = new ValueGate(cluster);
    const test = new EnforcementTest(cluster);
    const expect = (path: string, children: number): void => {
      if (this.stopAbove(children))
        throw new ApiError('TOO_MANY', `${path} has more children than the limit of ${limit} znodes.`);
    };
    try {
      // The total for the progress bar is skipped if it would count hidden znodes, or cost more than a scan with a limit.
      if (limit === Infinity && seen.visibility.seesBelow(this.path))
        this.expected = await expectedZnodes(cluster, this.path, tree);
      const options = { acl: true, visibility: seen.visibility, ...(limit < Infinity && { expect }) };
      for await (const nodes of tree.walk(seen.roots, options)) {
        test.add(nodes);
        for (const path of fold.add(nodes))
          if (await withReconnectRetry(cluster, cancelled, () => gate.isCredential(path)))
            fold.addCredential(path);
        if (this.isStopRequested || this.stopAbove(fold.znodes)) return;
        await slice.yieldIfDue();
      }
    } finally {
      tree.close();
    }
    this.enforcement = await test.result(cancelled);
  }
}

export const aclScans = new Runner<AclScan>(
  'aclScans',
  20,
  'This summary has expired. Scan the subtree again.',
);

/** The ACL of the parent decides who can delete the subtree's root. Returns null if the user may not see it. */
async function aclAbove(tree: TreeSource, path: string, { visibility }: VisibleSubtrees) {
  if (path === '/' || !visibility.sees(path) || !visibility.sees(parentPath(path))) return null;
  const [parent] = await readZnodes(tree, [parentPath(path)], { acl: true });
  return parent?.acl ?? null;
}

export async function startAclScan(cluster: ClusterSettings, request: AclScanRequest): Promise<AclScanView> {
  const { path, identity = null } = request;
  const seen = await visibleSubtrees(cluster, [path]);
  let started: AclScan | null = null;
  const tree = await openTree(cluster, () => started?.isStopRequested === true);
  try {
    const { origin } = tree;
    const limit = origin.source === 'members' && !isFrozen(cluster) ? (request.limit ?? Infinity) : Infinity;
    const above = await withApiErrors(clusterSession(cluster), path, () => aclAbove(tree, path, seen));
    const running = aclScans.running(cluster).filter(({ isStopRequested }) => !isStopRequested);
    if (running.length >= runningPerClusterMax) {
      const message = `The console is already reading the ACLs of ${running.length} subtrees of this cluster; wait for one, or stop it.`;
      throw new ApiError('TOO_MANY', message);
    }
    const scan = new AclScan(cluster, path, { seen, origin, identity, limit, above });
    started = aclScans.start(scan, () => scan.scan(tree));
    return scan.view;
  } finally {
    if (started === null) tree.close();
  }
}
