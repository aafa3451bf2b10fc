import 'server-only';
import type { EveryoneCan } from '@/lib/api/checks';
import { detached } from '@/lib/base/detached';
import type { LocalizedText } from '@/lib/base/localized-text';
import type { ClusterSettings } from '@/lib/config/settings';
import { failuresMax, findingsMax, type CheckFinding, type CheckVerdict } from '@/lib/data/checks/tree';
import type { TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { localize } from '@/lib/i18n/localize';
import { permissions } from '@/lib/protocol/data';
import { changePermissions, everyonesPermissions } from '@/lib/protocol/open-access';
import { EnforcementTest } from '@/lib/services/bulk/acls/enforcement';

/** Looks for znodes whose ACLs let everyone do more than a check allows. */

/** The recorder's copy has no limit. */
const membersZnodesMax = 20_000;

class OverLimit extends Error {}

class Tally {
  total = 0;
  wrong = 0;
  unread = 0;
  private readonly failures = new Map<string, LocalizedText>();
  private readonly unreadable: CheckFinding[] = [];
  private readonly unjudged = new Set<string>();

  constructor(private readonly forbidden: number) {}

  add({ path, acl, readable, isTooWide }: WalkedZnode): void {
    this.total += 1;
    const granted = acl === null ? 0 : everyonesPermissions(acl) & this.forbidden;
    if (granted !== 0) this.fail(path, granted === permissions.READ ? 'checks.readable' : 'checks.open');
    else if (acl === null || !readable)
      this.skip(path, () => localize(isTooWide === true ? 'checks.why.tooWide' : 'checks.why.acl'));
    if (acl === null || !readable) this.leaveOut(path);
  }

  fail(path: string, key: 'checks.readable' | 'checks.open' | 'checks.skipAcl'): void {
    this.wrong += 1;
    if (this.failures.size < failuresMax) this.failures.set(detached(path), localize(key, { path }));
    else this.leaveOut('/');
  }

  leaveOut(subtree: string): void {
    this.unjudged.add(this.unjudged.size < failuresMax ? detached(subtree) : '/');
  }

  skip(path: string, why: () => LocalizedText): void {
    this.unread += 1;
    if (this.unreadable.length >= findingsMax) return;
    const is = localize('checks.unreadable', { path, why: why() });
    this.unreadable.push({ path: detached(path), is, isUnread: true });
  }

  get verdict(): CheckVerdict {
    const { total, wrong, unread, failures, unjudged, unreadable } = this;
    const failing = [...failures].slice(0, findingsMax).map(([path, is]) => ({ path, is, isUnread: false }));
    const findings = [...failing, ...unreadable];
    return { total, wrong, unread, findings, firstUnread: unreadable[0] ?? null, failures, unjudged };
  }
}

/** `roots` must not be empty. Members manage the znodes below /zookeeper, so those are left out. */
export async function findOpenZnodes(
  cluster: ClusterSettings,
  tree: TreeSource,
  roots: readonly string[],
  allowed: EveryoneCan,
): Promise<CheckVerdict> {
  const tally = new Tally(changePermissions | (allowed === 'nothing' ? permissions.READ : 0));
  const slice = new TimeSlice();
  const test = new EnforcementTest(cluster);
  const max = tree.origin.source === 'members' ? membersZnodesMax : Infinity;
  const expect = (_: string, children: number): void => {
    if (children > max) throw new OverLimit();
  };
  try {
    for await (const nodes of tree.walk(roots, { acl: true, withoutSystem: true, expect })) {
      test.add(nodes);
      for (const node of nodes) tally.add(node);
      if (tally.total > max) throw new OverLimit();
      await slice.yieldIfDue();
    }
  } catch (error) {
    if (!(error instanceof OverLimit)) throw error;
    tally.total += 1;
    tally.skip(roots[0]!, () => localize('checks.why.subtreeLimit', { max }));
    tally.leaveOut('/');
  }
  // Checks do not wait for a lost connection.
  if (tally.wrong > 0 || (await test.result(() => true)) !== 'skipped') return tally.verdict;
  const skipped = new Tally(0);
  skipped.total = 1;
  skipped.fail(roots[0]!, 'checks.skipAcl');
  return { ...skipped.verdict, unjudged: tally.verdict.unjudged };
}
