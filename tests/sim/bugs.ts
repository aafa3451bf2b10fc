import type { Acl } from '@/lib/protocol/data';
import { Membership } from '@/server/peer/membership';
import { Database } from '@/server/processors/database';
import { Majority } from '@/server/quorum/verifiers';
import { DataTree } from '@/server/tree/data-tree';
import type { Txn } from '@/server/tree/txn';
import { WatchTable } from '@/server/tree/watch-manager';
import { LearnerLog } from '@/server/zab/learner-log';
import { follows } from '@/server/zab/history';
import { Proposals } from '@/server/zab/proposals';
import type { BugName, Bugs } from './faults';
import { replace } from './replace';
import { storageBugs } from './storage-bugs';

/** Bugs injected into the production classes for one run. `reordersLinks` is in the simulated network. */

/** Private methods of the tree. */
const treeParts = DataTree.prototype as unknown as {
  closeSession(txn: Txn): number;
  deleteEphemeral(path: string, txn: Txn): void;
  replaceAcl(slot: number, acl: readonly Acl[]): void;
};

const changes: Partial<Record<BugName, () => () => void>> = {
  ...storageBugs,
  halfIsQuorum: () =>
    replace(
      Majority.prototype,
      'hasQuorum',
      () =>
        function (ids) {
          return [...ids].filter((id) => this.voters.has(id)).length * 2 >= this.voters.size - 1;
        },
    ),
  commitsBeforeQuorum: () =>
    replace(Proposals.prototype, 'committable', () => (from, upTo) => (upTo > from ? upTo : null)),
  countsOldQuorumOnly: () =>
    replace(
      Proposals.prototype,
      'committable',
      (original) =>
        function (from, upTo) {
          const { pending } = this;
          this.pending = null;
          const reached = original.call(this, from, upTo);
          this.pending = pending;
          return reached;
        },
    ),
  takesUpProposedConfig: () =>
    replace(
      Membership.prototype,
      'see',
      () =>
        function (config) {
          this.activate(config);
        },
    ),
  losesWatches: () => {
    let count = 0;
    return replace(
      WatchTable.prototype,
      'trigger',
      (original) =>
        function (...args) {
          count += 1;
          return count % 20 === 0 ? null : original.apply(this, args);
        },
    );
  },
  leavesEphemerals: () =>
    replace(
      DataTree.prototype,
      'ephemerals',
      (original) =>
        function (sessionId) {
          return new Set([...original.call(this, sessionId)].slice(1));
        },
    ),
  deletesListedEphemerals: () =>
    replace(
      treeParts,
      'closeSession',
      () =>
        function (txn) {
          for (const path of txn.paths ?? []) this.deleteEphemeral(path, txn);
          return 0;
        },
    ),
  staysFuzzy: () => replace(Database.prototype, 'markExact', () => () => {}),
  storesFuzzyDigest: () =>
    replace(
      Database.prototype,
      'beginSnapshot',
      (original) =>
        function () {
          const digest = () => ({ zxid: this.lastApplied, treeDigest: this.tree.digest.value });
          return { ...original.call(this), digest };
        },
    ),
  comparesFuzzyTree: () =>
    replace(
      Database.prototype,
      'apply',
      (original) =>
        function (...args) {
          this['matched']();
          return original.apply(this, args);
        },
    ),
  losesAcls: () => replace(treeParts, 'replaceAcl', () => () => {}),
  refusesSkippedZxids: () =>
    replace(
      LearnerLog.prototype,
      'append',
      (original) =>
        function (packet, origin) {
          const { lastLogged } = this['history'];
          if (packet.zxid > lastLogged && !follows(lastLogged, packet.zxid)) return 'a zxid is missing';
          return original.call(this, packet, origin);
        },
    ),
};

/** Runs `run` with these bugs injected. */
export async function withBugs(bugs: Bugs, run: () => Promise<void>): Promise<void> {
  const undo = Object.entries(changes).flatMap(([name, change]) => (bugs[name as BugName] ? [change()] : []));
  try {
    await run();
  } finally {
    for (const back of undo.reverse()) back();
  }
}
