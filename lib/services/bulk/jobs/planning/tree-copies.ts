import 'server-only';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import type { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import type { EncodingAt } from '@/lib/data/values/encodings';
import { encodingsOf } from '@/lib/services/core/clusters/encodings';
import { expiringKindOf } from '../checks/item-checks';
import type { ItemArgs } from '../items/item';
import { zxidsOf, type PlanBuilder } from './plan';

/** Plans the copies of walked znodes, for a copy, a move, and the undo of a move. Their values are read when the job runs. */
const recentMinutes = 5;

export class TreeCopies {
  private readonly recentFrom = clock.now() - recentMinutes * 60_000;
  private isEstablished = false;

  private readonly encodings: Readonly<Record<'source' | 'target', EncodingAt>>;

  private constructor(
    private readonly source: ClusterSettings,
    private readonly target: ClusterSettings,
    private readonly acls: Readonly<Record<'source' | 'target', PlannedAcls>>,
    private readonly plan: PlanBuilder,
  ) {
    this.encodings = { source: encodingsOf(source), target: encodingsOf(target) };
  }

  static async of(source: ClusterSettings, target: ClusterSettings, plan: PlanBuilder): Promise<TreeCopies> {
    const acls = {
      source: (await plan.checksOf(source.id)).acls,
      target: (await plan.checksOf(target.id)).acls,
    };
    return new TreeCopies(source, target, acls, plan);
  }

  /** If the znode cannot be copied, records that in the plan. The walk must have read its ACL. */
  async canCopy({ path, stat, readable, acl, isTooWide }: WalkedZnode, hasParent = true): Promise<boolean> {
    const { plan } = this;
    if (isTooWide === true) plan.skip(path, 'tooWide');
    else if (stat === null || acl === null || !readable) plan.skip(path, 'unreadable');
    else if (isEphemeral(stat.ephemeralOwner)) plan.noteEphemeral(path, stat.ephemeralOwner);
    else if (!hasParent) plan.skip(path, 'noParent');
    else if (hiddenDigest(acl) !== null) plan.skip(path, 'aclHidden');
    else if (!(await this.acls.source.mayRead(path, acl))) plan.skip(path, 'unreadable');
    else return true;
    return false;
  }

  /** Returns false if the plan skips the copy. `more` and `counter` add what the znode itself does not show. */
  async add(node: WalkedZnode, at: string, more: ItemArgs = {}, counter = 0): Promise<boolean> {
    const { source, target, acls, plan } = this;
    const path = node.path;
    const stat = node.stat!;
    const acl = node.acl!;
    const own = nextSequence(stat);
    const args = {
      acl: aclView(acl),
      source: {
        cluster: source.id,
        path,
        ...zxidsOf(stat),
        aversion: stat.aversion,
        counter: own,
        ...(stat.dataLength === 0 && { isEmpty: true }),
      },
      ...more,
      kind: expiringKindOf(node) ?? more.kind,
    };
    const bytes = stat.dataLength;
    const item = {
      cluster: target.id,
      op: 'create',
      path: at,
      args,
      bytes,
      counter: Math.max(own, counter),
      sourceAcl: more.acl && aclView(acl),
    } as const;
    if ((await plan.addFound(item)) === null) return false;
    if (plan.quotas.hasQuota(source.id, path)) plan.noteQuotaLeft(path);
    const encoding = this.encodings.source(path);
    if (bytes > 0 && encoding !== this.encodings.target(at)) plan.noteEncoding('encodingsLeft', at, encoding);
    plan.facts.bytes += bytes;
    if (this.isRecentlyWritten(stat)) plan.noteRecentWrite(path, recentMinutes);
    if (stat.numChildren === 0) plan.closeParent(target.id, at);
    // A move reads the copy before it deletes the source, and the console may have other identities there.
    const isMoveAcross = plan.facts.pairs !== undefined && source.id !== target.id;
    if (isMoveAcross && acls.source.grants(acl, 'READ') && !acls.target.grants(acl, 'READ')) {
      plan.noteDenied(path);
      plan.facts.lockout = ['READ'];
    }
    return true;
  }

  /** A tree that was just created or imported is not in use for that reason, unless it has lost children. The walk finds parents first. */
  private isRecentlyWritten({ ctime, mtime, version, cversion, numChildren }: Stat): boolean {
    this.isEstablished ||= Number(ctime) < this.recentFrom || cversion !== numChildren;
    return Number(mtime) >= this.recentFrom && (version !== 0 || this.isEstablished);
  }
}
