import 'server-only';
import { ruleKindOf } from '@/lib/api/job-kinds';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { findCluster } from '@/lib/services/core/clusters/find';
import {
  copiedValueOf,
  isSourceMasked,
  isTargetMasked,
  requireMayCopy,
  unconfirmedUnmasking,
} from '../checks/value-sources';
import type { ItemOutline } from '../items/item';
import { permissionCheckOf } from '../store/touched';
import type { RunContext } from './job-writer';

/** Call this before each transaction. The account, its roles, the masks and the cluster may all change while a job runs. */
export function requireStillPermitted({ job, unmasking }: RunContext, items: readonly ItemOutline[]): void {
  requireAllowed(findCluster(items[0]?.cluster ?? job.cluster), 'prepare');
  const check = permissionCheckOf(job.actor, { isForOthers: true });
  const kind = ruleKindOf(job.kind, job.facts);
  for (const item of items) {
    check.requireItem(item, kind);
    const source = copiedValueOf(job, item);
    if (source === undefined || !isSourceMasked(source)) continue;
    const isLeaving = !isTargetMasked(item);
    requireMayCopy(source, item, isLeaving, check);
    if (isLeaving && unmasking?.has(item.seq) !== true) throw unconfirmedUnmasking(1, item.path);
  }
}
