import 'server-only';
import type { CommandList } from '@/lib/api/commands';
import type { ClusterSettings } from '@/lib/config/settings';
import type { JobItem } from '../items/item';
import type { JobFacts } from '../store/job-store';
import type { PlanBuilder } from './plan';
import type { Needed } from '../store/touched';

/** How the server plans one kind of job. `planJob` calls its members in this order. */
export interface Planner<Request> {
  /** Returns the path that the request means, if that depends on its file. Like `needs`, it must not read znodes. */
  readonly target?: (cluster: ClusterSettings, request: Request) => Promise<{ readonly path: string }>;
  /**
   * Returns the subtrees that the job reads or changes, with the permissions to request it. They also decide who may see
   * the job. It must not read znodes, because the caller's permissions are not checked yet.
   */
  readonly needs: (cluster: ClusterSettings, request: Request) => readonly Needed[];
  /** Refuses a request that cannot be planned, before a job is stored. */
  readonly check: (cluster: ClusterSettings, request: Request) => Promise<void>;
  /** Returns what the job's view shows of the request, which is not stored itself. */
  readonly facts?: (cluster: ClusterSettings, request: Request) => Partial<JobFacts>;
  /** Returns the roots, whose common ancestor becomes the job's path. */
  readonly roots: (request: Request) => readonly string[];
  /** Adds the items to the plan. It runs in the background, and changes no znodes. */
  readonly plan: (cluster: ClusterSettings, request: Request, plan: PlanBuilder) => Promise<void>;
  /** Returns one zkCli command for a plan that covers a whole subtree. Otherwise each item has its own. */
  readonly subtreeCommand?: (root: string, first: JobItem) => CommandList | null;
}
