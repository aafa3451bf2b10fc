import { nameToType } from '@/lib/base/typed-name';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { jobKindOf } from './job-kinds';
import type { JobView } from './jobs';

/** Decides how much confirmation a plan needs, for every dialog, toast and the terminal. Pure. */

/** A plan with more items is large. A rename has two for each znode. */
const ordinaryItemsMax = 1_000;
/** A larger plan that deletes a subtree needs a typed text, even if it can be undone. */
const smallItemsMax = 50;

/** Returns the `confirm` that the API requires to run a plan, or undefined. Pages send it for the user. */
export function confirmOf(plan: Pick<JobView, 'kind' | 'path' | 'roots' | 'ops'>): string | undefined {
  if (plan.ops.delete === 0 || !jobKindOf(plan.kind).confirmsDeletes) return undefined;
  return plan.roots === 1 ? nodeName(plan.path) || '/' : String(plan.roots);
}

/** Whether the plan has failed only because the user must choose an ACL. The page shows that as a question. */
export const asksForAcl = ({ state, error }: Pick<JobView, 'state' | 'error'>): boolean =>
  state === 'failed' && error?.code === 'ACL_UNDECIDED';

/** Returns how much of a job can be undone, or how little the history keeps of it. */
export function undoCoverage(view: JobView) {
  const { undo, ops, items, lostCount, kind, ephemeralCount, archivedAt, move } = view;
  // Undoing a create or an ACL change needs no stored values, and undoing a move needs no history.
  const needsValues = ops.delete > 0 || ops.set > 0;
  if (move === undefined && undo.kept !== 'all' && (undo.kept !== 'versions' || needsValues))
    return undo.kept;
  const lost = lostCount + (jobKindOf(kind).ephemerals === 'delete' ? ephemeralCount : 0);
  if (archivedAt !== undefined && lost < items) return 'partial';
  return lost === 0 ? 'all' : lost < items ? 'some' : 'none';
}

/** Whether a plan deletes more than leaves. One that is too long for its sample counts as such. */
function deletesSubtree({ kind, ops, items, sample }: JobView): boolean {
  const { source, confirmsDeletes } = jobKindOf(kind);
  // A move keeps all that it deletes.
  if (ops.delete < 2 || source === 'deleted' || !confirmsDeletes) return false;
  if (kind === 'deleteChildren' || items > sample.length) return true;
  const deleted = new Set(sample.filter(({ op }) => op === 'delete').map(({ path }) => path));
  return [...deleted].some((path) => deleted.has(parentPath(path)));
}

/** Returns the short text that the user must type to run a plan, or null if a button is enough. */
export function textToType(plan: JobView, isProduction: boolean): string | null {
  const confirm = confirmOf(plan);
  if (confirm === undefined) return null;
  const isSmall = !deletesSubtree(plan) || (plan.items <= smallItemsMax && plan.mayUndo);
  if (!isProduction && isSmall && undoCoverage(plan) === 'all') return null;
  // Typing "/" would not show that the user has noticed the deletions.
  return (confirm === '/' ? null : nameToType(confirm)) ?? String(plan.ops.delete);
}

/** Undo cannot restore an ephemeral. For a single one, such as a provider, the review says so instead of asking for a text. */
export const deletesOneEphemeral = ({ kind, items, ephemeralCount }: JobView): boolean =>
  kind === 'deleteTree' && items === 1 && ephemeralCount === 1;

function hasWarnings(plan: JobView): boolean {
  const counts = [
    plan.leftCount,
    plan.refusedCount,
    plan.unmaskedCount ?? 0,
    plan.madePersistent,
    plan.counterCount,
    plan.aclQuestion?.count ?? 0,
    plan.inheritance?.count ?? 0,
    plan.parentAccess?.count ?? 0,
    plan.busyCount,
    plan.recentlyWritten?.count ?? 0,
    plan.quotas.length,
    plan.quotasLeft?.length ?? 0,
    plan.encodingsLeft?.count ?? 0,
    plan.oversized?.count ?? 0,
    plan.lockout.length,
    plan.certainty?.reasons.length ?? 0,
  ];
  return (
    counts.some((count) => count > 0) ||
    plan.temporaryAcls?.opensToAnyone === true ||
    plan.undoneArchivedAt !== undefined ||
    undoCoverage(plan) !== 'all'
  );
}

/** Why a user who confirmed before the plan existed must still review it. */
export type ReviewReason =
  | 'production'
  | 'approval'
  | 'ephemerals'
  | 'watchers'
  | 'large'
  | 'reason'
  | 'plan';

/** The rules of the clusters that a plan changes. */
export interface ClusterRules {
  readonly production: boolean;
  readonly requireReason: boolean;
}

/** Returns null if the plan itself gives no reason. Watchers and the advice are read separately. */
export function reviewReasonOf(plan: JobView, rules: ClusterRules): ReviewReason | null {
  if (plan.ephemeralCount > 0) return 'ephemerals';
  if (rules.production) return 'production';
  if (plan.needsApproval) return 'approval';
  // The user has seen the job that an undo reverses.
  if (plan.items > ordinaryItemsMax && plan.kind !== 'restore') return 'large';
  // The user has not seen how many znodes a subtree has.
  if (plan.items === 0 || hasWarnings(plan) || deletesSubtree(plan)) return 'plan';
  return rules.requireReason ? 'reason' : null;
}
