import type { RolePermission } from '@/lib/access/permissions';

/**
 * All kinds of job, with the facts that services and pages decide by. The browser loads this file, so a kind's schema
 * is in job-requests.ts, and its planner in lib/services/bulk/jobs. No field concerns approval, the journal or the
 * audit log: they apply to the items of every plan, and no kind can opt out.
 */

interface JobKindDefinition {
  /**
   * The permission to run or stop the job, which is needed in all subtrees that it changes. Each item also needs that of
   * its operation. A `singleChange` is only a job so that it can wait for approval, and needs what a direct change needs.
   */
  readonly access: Extract<RolePermission, 'jobs' | 'delete' | 'acl'> | 'singleChange';
  /** Whether a plan with deletes needs `confirm`. job-risk.ts decides whether the user must type it. */
  readonly confirmsDeletes: boolean;
  /** Whether it writes values from the recorder, which ignores ACLs. With `marked`, such items have `isRecorded`. */
  readonly recordedValues: 'none' | 'marked' | 'all';
  /** What happens to the subtrees that it copies. Their values are read when it runs, so its plan cannot be saved. */
  readonly source: 'kept' | 'deleted' | null;
  /** Whether the job does nothing but delete subtrees. */
  readonly isDeletion: boolean;
  /** What happens to the ephemerals that its plan lists. */
  readonly ephemerals: 'delete' | 'stay';
  /** The roots that the title names until the plan arrives. Empty if only the server knows them. */
  readonly titlePaths: (request: never) => readonly string[];
  /** All items are sent in one transaction, so all are applied or none. */
  readonly isAtomic?: true;
  /** The request alone says what the plan does, so the user may confirm before the plan arrives. */
  readonly isPredictable?: true;
  /** The key in the `jobs` catalogue for a plan without items, if the general text does not fit. */
  readonly emptyText?: 'cleanup.nothing';
}

// The schemas import this file, so these name only the fields that they read. Their callers check them against the requests.
type CopySource = { readonly from: { readonly paths: readonly string[] } };
const onePath = ({ path }: { readonly path: string }): readonly string[] => [path];
const allPaths = ({ paths }: { readonly paths: readonly string[] }): readonly string[] => paths;
const sourcePaths = ({ from }: CopySource): readonly string[] => from.paths;
const noPaths = (): readonly string[] => [];

export const jobKindTable = {
  deleteTree: {
    isPredictable: true,
    access: 'delete',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: true,
    ephemerals: 'delete',
    titlePaths: allPaths,
  },
  aclTree: {
    access: 'acl',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: allPaths,
  },
  aclChange: {
    access: 'acl',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: allPaths,
  },
  copyTree: {
    isPredictable: true,
    access: 'jobs',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: 'kept',
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: sourcePaths,
  },
  moveTree: {
    isPredictable: true,
    access: 'jobs',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: 'deleted',
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: sourcePaths,
  },
  import: {
    access: 'jobs',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'delete',
    titlePaths: onePath,
  },
  restore: {
    isPredictable: true,
    access: 'jobs',
    // It deletes only what the undone job created.
    confirmsDeletes: false,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: noPaths,
  },
  undoChanges: {
    access: 'jobs',
    confirmsDeletes: true,
    recordedValues: 'all',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: onePath,
  },
  replaceText: {
    access: 'jobs',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: ({ znodes }: { readonly znodes: readonly { readonly path: string }[] }) =>
      znodes.map(({ path }) => path),
  },
  bringOver: {
    access: 'jobs',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: onePath,
  },
  change: {
    access: 'singleChange',
    confirmsDeletes: true,
    recordedValues: 'marked',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: ({ change }: { readonly change: { readonly path: string } }) => [change.path],
  },
  setValues: {
    access: 'singleChange',
    confirmsDeletes: false,
    recordedValues: 'none',
    source: null,
    isDeletion: false,
    ephemerals: 'stay',
    titlePaths: noPaths,
    isAtomic: true,
  },
  deleteChildren: {
    access: 'delete',
    confirmsDeletes: true,
    recordedValues: 'none',
    source: null,
    isDeletion: true,
    ephemerals: 'delete',
    titlePaths: onePath,
    emptyText: 'cleanup.nothing',
  },
} as const satisfies Record<string, JobKindDefinition>;

export type JobKind = keyof typeof jobKindTable;
export const jobKinds = Object.keys(jobKindTable) as readonly JobKind[];

export const jobKindOf = (kind: JobKind): JobKindDefinition => jobKindTable[kind];

/**
 * Returns the kind whose `access` and `isAtomic` apply to a job. The undo of a transaction is a transaction too, and
 * needs no more permissions than it.
 */
export function ruleKindOf<Kind extends string>(
  kind: Kind,
  { undoes }: { readonly undoes?: { readonly entry?: { readonly kind: string } | undefined } | undefined },
): Kind | 'setValues' {
  return kind === 'restore' && undoes?.entry?.kind === 'setValues' ? 'setValues' : kind;
}

/** Returns null for a kind of change that is not a kind of job, such as `createPath`. */
export function findJobKind(kind: string): JobKindDefinition | null {
  return Object.hasOwn(jobKindTable, kind) ? jobKindOf(kind as JobKind) : null;
}

/** Returns what the items of a history entry count. Most jobs can change a znode twice, or advance counters. */
export function itemUnitOf(kind: string): 'znodes' | 'changes' {
  const found = findJobKind(kind);
  return found === null || found.isDeletion || found.access === 'acl' ? 'znodes' : 'changes';
}
