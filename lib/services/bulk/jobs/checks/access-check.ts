import 'server-only';
import { LRUCache } from 'lru-cache';
import { AccessTally } from '@/lib/api/access-tally';
import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { AclOptions } from '@/lib/api/job-requests';
import type { JobView } from '@/lib/api/jobs';
import { admitsEveryone } from '@/lib/protocol/everyone';
import { AclQuestion, aclQuestionText, shownAcl } from '@/lib/data/acls/acl-question';
import {
  isSameAcl,
  isWholeAcl,
  NewAcls,
  type AclDecision,
  type AclOrigin,
  type AclTarget,
  type TargetParent,
} from '@/lib/data/acls/new-acls';
import { aclOf, aclView } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import type { NewItem } from '../items/item';
import type { ItemChecks } from './item-checks';
import type { SeenZnode } from './parent-states';

/** Gives each new znode of a plan or a review its ACL, and states who gains and who loses access through the writes. */

export interface AccessOptions extends AclOptions, Pick<AclTarget, 'relatives'> {
  readonly origin?: AclOrigin;
  /** All ACLs come from a recorder, which also has those that members hide from the console. */
  readonly isRecorded?: boolean;
}

const deletedMax = 100_000;
const choiceNames = {
  parent: '"newAcl": "parent"',
  source: '"newAcl": "source"',
  other: '"newAcl": [entries]',
};

export class AccessCheck {
  readonly origin: AclOrigin;
  readonly newAcls: NewAcls;
  private readonly tally = new AccessTally();
  /** Compares the znodes that bring their ACLs from another tree with their parents. */
  private readonly parentTally = new AccessTally();
  private readonly question = new AclQuestion();
  private exposed: JobView['exposed'];
  private inheritance: JobView['inheritance'];
  private firstRelative: readonly AclEntry[] | undefined;
  /** Those of the cluster of the current create. */
  private checks: ItemChecks | undefined;
  /** Most items have the same parent as the one before. */
  private last: { readonly path: string; readonly nearest: TargetParent | null } | null = null;
  private readonly deleted = new LRUCache<string, readonly Acl[]>({ max: deletedMax });

  constructor(private readonly options: AccessOptions = {}) {
    this.origin = options.origin ?? 'explicit';
    const target = { nearest: (path: string) => this.nearest(path), relatives: options.relatives };
    this.newAcls = new NewAcls(this.origin, options, target);
  }

  facts(): Pick<JobView, 'access' | 'exposed' | 'inheritance' | 'parentAccess' | 'aclQuestion'> {
    const { exposed, inheritance } = this;
    const parentAccess = this.parentTally.statement();
    // `exposed` reports what is opened to everyone.
    delete parentAccess?.opened;
    const aclQuestion = this.question.view();
    return { access: this.tally.statement(), exposed, inheritance, parentAccess, aclQuestion };
  }

  /** Call this after the last item. */
  requireDecided(): void {
    if (this.question.isBlocking)
      throw new ApiError('ACL_UNDECIDED', aclQuestionText(this.question.view()!, choiceNames));
  }

  /**
   * Returns the ACL with which the znode is created, or null if it must be left out. A rename is no more open than
   * before, whatever its parent is.
   */
  async create(item: NewItem, checks: ItemChecks, isRename = false): Promise<readonly AclEntry[] | null> {
    const { path, args, sourceAcl } = item;
    const own = args.acl ?? null;
    if (this.checks !== checks) this.last = null;
    this.checks = checks;
    const decision = isRename ? { acl: own, parent: null } : await this.newAcls.decide(path, own);
    this.question.add(path, own, decision);
    const { acl, parent } = decision;
    // The plan will fail. Until then, it collects all znodes that need an answer.
    if (acl === null) return decision.question === 'unknown' ? null : (own ?? []);
    if (parent !== null && parent.isHidden !== true) this.noteDecision(decision, parent);
    if (decision.question !== undefined && !checks.acls.grants(aclOf(acl), 'READ'))
      this.question.noteUnreadable();
    const isForeign = this.origin === 'elsewhere';
    const isMovedIn = this.origin === 'move' && (args.source ?? item).cluster !== item.cluster;
    if (parent !== null && (isForeign || isMovedIn)) await this.compareWithParent(path, acl, decision);
    if (decision.opens === true) {
      this.add(item, own!.filter(admitsEveryone), acl.filter(admitsEveryone), checks);
      return acl;
    }
    // The users of another tree never had access here, so they lose none, unless their ACL comes along and is changed.
    if (isForeign && decision.exposure?.isProtected !== true) return acl;
    if (!isWholeAcl(own)) return acl;
    const replaced = this.deleted.size === 0 ? undefined : this.deleted.get(path);
    const before = replaced ? aclView(replaced) : (sourceAcl ?? own);
    if (before !== acl) this.add(item, before, acl, checks);
    return acl;
  }

  /** Call this before the checks have noted the item. */
  setAcl(item: NewItem, now: SeenZnode, stage: number, checks: ItemChecks): void {
    const { parents } = checks;
    const before = parents.aclAt(
      item.path,
      now.acl === null ? (parents.known(item.path) ?? now) : now,
      stage,
    );
    if (item.args.acl !== undefined) this.add(item, before && aclView(before), item.args.acl, checks);
  }

  /** Records a delete that a create of the same path may follow. */
  noteDelete(path: string, { acl }: SeenZnode): void {
    if (acl !== null) this.deleted.set(path, acl);
  }

  private noteDecision({ acl, relative, exposure }: AclDecision, parent: TargetParent): void {
    if (relative !== undefined) {
      const isUsed = acl === relative;
      this.firstRelative ??= relative;
      const found = (this.inheritance ??= { count: 0, parent: parent.path, isUsed, acl: shownAcl(relative) });
      found.count += 1;
      if (!isSameAcl(relative, this.firstRelative)) found.acl = undefined;
    }
    if (exposure !== undefined) {
      const { permission, isProtectable, isProtected } = exposure;
      const found = (this.exposed ??= {
        count: 0,
        protectable: 0,
        parent: parent.path,
        permission,
        isProtected,
      });
      found.count += 1;
      if (permission === 'WRITE') found.permission = permission;
      if (isProtectable) found.protectable += 1;
      found.isProtected &&= isProtected;
    }
  }

  private async compareWithParent(
    path: string,
    acl: readonly AclEntry[],
    { relative }: AclDecision,
  ): Promise<void> {
    // A relative's ACL is no news. One that `inheritAcl` derives from the parent may lack its entries for everyone.
    if (acl === relative && this.options.inheritAcl !== true) return;
    const parent = await this.nearest(parentPath(path));
    if (parent === null || parent.isHidden === true) return;
    if (parent.acl === null) this.parentTally.add(path, null, []);
    else if (!isSameAcl(acl, parent.acl)) this.parentTally.add(path, parent.acl, asStored(acl, this.checks!));
  }

  private add(
    { path, args }: NewItem,
    before: readonly AclEntry[] | null,
    after: readonly AclEntry[],
    checks: ItemChecks,
  ): void {
    const { acls } = checks;
    const isShown = (acl: readonly AclEntry[] | null): boolean =>
      acl !== null && (acls.grants(aclOf(acl), 'READ') || acls.grants(aclOf(acl), 'ADMIN'));
    const isRecorded = this.options.isRecorded === true || args.isRecorded === true;
    if (isRecorded && !(isShown(before) && isShown(after)))
      this.tally.add(path, before?.filter(admitsEveryone) ?? null, after.filter(admitsEveryone), true);
    else this.tally.add(path, before && asStored(before, checks), asStored(after, checks));
  }

  private async nearest(path: string): Promise<TargetParent | null> {
    if (this.last?.path !== path) this.last = { path, nearest: await nearestExisting(path, this.checks!) };
    return this.last.nearest;
  }
}

/** Before 3.7, members do not report all identities for which `auth` is short. */
const asStored = (acl: readonly AclEntry[], { acls }: ItemChecks): AclEntry[] =>
  acl.flatMap((entry) => (acls.asStored([entry]).length > 0 ? acls.asStored([entry]) : entry));

async function nearestExisting(path: string, checks: ItemChecks): Promise<TargetParent | null> {
  if (isSystem(checks.cluster.chroot + path)) return null;
  const state = await checks.parents.at(path);
  if (state.is !== 'existing') return path === '/' ? null : nearestExisting(parentPath(path), checks);
  const acl = checks.parents.aclAt(path, state, Infinity);
  return {
    path,
    acl: acl && aclView(acl),
    isHidden: !currentPermissions(checks.cluster.id).at('read', path),
  };
}
