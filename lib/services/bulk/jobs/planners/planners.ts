import 'server-only';
import type { JobKind } from '@/lib/api/job-kinds';
import type { JobRequestOf } from '@/lib/api/jobs';
import { aclChangePlanner } from './plan-acl-change';
import { changePlanner } from './plan-change';
import { cleanupPlanner } from './plan-cleanup';
import { copyPlanner } from './plan-copy';
import { importPlanner } from './plan-import';
import { replacePlanner } from './plan-replace';
import { jobUndoPlanner } from '../undo/plan-restore';
import { setValuesPlanner } from './plan-set-values';
import { syncPlanner } from './plan-sync';
import { aclTreePlanner, deleteTreePlanner } from './plan-trees';
import { undoChangesPlanner } from '../undo/plan-undo-changes';
import type { Planner } from '../planning/planner';

/** A kind in lib/api/job-kinds.ts that lacks a schema or a planner fails to compile here. */
const planners: { readonly [Kind in JobKind]: Planner<JobRequestOf<Kind>> } = {
  deleteTree: deleteTreePlanner,
  aclTree: aclTreePlanner,
  aclChange: aclChangePlanner,
  copyTree: copyPlanner,
  moveTree: copyPlanner,
  import: importPlanner,
  restore: jobUndoPlanner,
  undoChanges: undoChangesPlanner,
  replaceText: replacePlanner,
  bringOver: syncPlanner,
  change: changePlanner,
  setValues: setValuesPlanner,
  deleteChildren: cleanupPlanner,
};

export const plannerOf = <Kind extends JobKind>(kind: Kind): Planner<JobRequestOf<Kind>> => planners[kind];
