import 'server-only';
import { LRUCache } from 'lru-cache';
import type { ClusterPermissions } from '@/lib/access/roles';
import { jobKindOf, ruleKindOf } from '@/lib/api/job-kinds';
import { jobListedMax, type ItemOp, type JobView } from '@/lib/api/jobs';
import { isConnectionFault } from '@/lib/client/faults';
import type { AccessSettings } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isSign, mayBeCredential } from '@/lib/lenses/secrets';
import type { Actor } from '@/lib/services/core/access/actor';
import { needsLogin } from '@/lib/services/core/access/person';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import type { ItemOutline } from '../items/item';
import type { JobRecord, JobStore } from '../store/job-store';
import {
  permissionCheckOf,
  permissionFor,
  type PermissionCheck,
  type StoredActorOptions,
} from '../store/touched';
import {
  configured,
  copiedValueOf,
  isSourceMasked,
  isTargetMasked,
  requireMayCopy,
  storesCopies,
  unconfirmedUnmasking,
  type ValueSource,
} from './value-sources';

/** Applies the present roles and masks to all that a plan has still to do, so that a job that may not finish does not begin. */

type UnmaskedFacts = Pick<JobView, 'unmaskedCount' | 'unmasked'>;

export interface PlanAccess {
  /** The items whose values leave their masks. */
  readonly seqs: ReadonlySet<number>;
  readonly unmasked: UnmaskedFacts;
  /** Call this just before the job runs. */
  readonly begin: (actor: Actor) => void;
}

interface Survey {
  readonly rules: AccessSettings;
  /** The number of items that had run. */
  readonly settled: number;
  /** No source is masked, and none can turn out to be a system's credential. */
  readonly isHarmless: boolean;
  readonly unmasked: UnmaskedFacts;
}

/** A plan may have millions of items, and pages poll it. */
const surveys = singleton('planSurveys', () => new LRUCache<string, Survey>({ max: 500 }));

/** The permissions with which each item was checked when it was planned. Equal roles give the same objects. */
const plannedWith = singleton(
  'planPermissions',
  () => new LRUCache<string, ClusterPermissions[]>({ max: 500 }),
);

const permissionsOf = ({ accessIn }: PermissionCheck): ClusterPermissions[] =>
  consoleHost().settings.clusters.map(({ id }) => accessIn(id));

function wasPlannedWith({ id }: JobRecord, check: PermissionCheck): boolean {
  const before = plannedWith().get(id);
  const now = permissionsOf(check);
  return before?.length === now.length && now.every((one, at) => one === before[at]);
}

function mayBeSystemSecret({ cluster, path }: NonNullable<ValueSource>): boolean {
  const chroot = configured(cluster)?.chroot;
  return chroot !== undefined && mayBeCredential(chroot, path);
}

const copiesValues = (job: JobRecord): boolean =>
  storesCopies(job) || jobKindOf(job.kind).source !== null || job.facts.pairs !== undefined;

function settledOf(store: JobStore, { id }: JobRecord): number {
  const { done, faults } = store.counts(id);
  return done + faults;
}

function currentSurvey(store: JobStore, job: JobRecord): Survey | undefined {
  const survey = surveys().get(job.id);
  if (survey?.rules !== consoleHost().settings.access) return undefined;
  return survey.settled === settledOf(store, job) ? survey : undefined;
}

async function* pagesToRun(store: JobStore, { id, kind }: JobRecord): AsyncGenerator<ItemOutline[]> {
  const slice = new TimeSlice();
  // A resumed copy may try its failed items again.
  for (const state of kind === 'copyTree' ? (['pending', 'failed'] as const) : (['pending'] as const))
    for (const page of store.items.outlines(id, state)) {
      yield page;
      await slice.yieldIfDue();
    }
}

class MaskSurvey implements PlanAccess {
  readonly seqs = new Set<number>();
  private isHarmless = true;
  private readonly listed: string[] = [];
  /** The common ancestor of the values that leave their masks, in their own cluster. */
  private origin: { readonly cluster: string; readonly path: string } | null = null;
  private readonly sources = new Map<string, ValueGate>();
  private readonly target: ValueGate;
  private signs: Promise<ReadonlySet<string>> | undefined;

  constructor(
    private readonly store: JobStore,
    private readonly job: JobRecord,
  ) {
    const cluster = findCluster(job.facts.pairs?.to.cluster ?? job.cluster);
    this.target = new ValueGate(cluster, {
      sourceHas: async (path) => (await (this.signs ??= this.readSigns())).has(path),
    });
  }

  get unmasked(): UnmaskedFacts {
    const { size } = this.seqs;
    return { unmaskedCount: size || undefined, unmasked: size === 0 ? undefined : this.listed };
  }

  /** Calls `onMasked` for each masked value that the plan copies. */
  async run(onMasked?: (source: ValueSource, item: ItemOutline, isLeaving: boolean) => void): Promise<void> {
    const { store, job } = this;
    const rules = consoleHost().settings.access;
    const settled = settledOf(store, job);
    for await (const page of pagesToRun(store, job))
      for (const item of page) {
        const source = copiedValueOf(job, item);
        if (source === undefined) continue;
        const isMasked =
          isSourceMasked(source) || (mayBeSystemSecret(source!) && (await this.isCredential(source!)));
        if (!isMasked) continue;
        this.isHarmless = false;
        // The copy of a whole system has the same masks.
        const isLeaving = !isTargetMasked(item) && !(await this.target.isCredential(item.path));
        if (isLeaving) this.note(source ?? item, item);
        onMasked?.(source, item, isLeaving);
      }
    surveys().set(job.id, { rules, settled, isHarmless: this.isHarmless, unmasked: this.unmasked });
  }

  begin(actor: Actor): void {
    const { origin, job, seqs } = this;
    this.target.keepMasksOfSource();
    if (origin === null) return;
    const details = { job: job.id, values: seqs.size };
    recordAuditEvent({ act: 'unmask', cluster: origin.cluster, paths: [origin.path], details }, actor);
  }

  private isCredential({ cluster, path }: NonNullable<ValueSource>): Promise<boolean> {
    this.isHarmless = false;
    const gate = this.sources.getOrInsertComputed(cluster, () => new ValueGate(findCluster(cluster)));
    return gate.isMasked(path);
  }

  private note({ cluster, path }: NonNullable<ValueSource>, item: ItemOutline): void {
    this.seqs.add(item.seq);
    if (this.listed.length < jobListedMax) this.listed.push(item.path);
    this.origin = { cluster, path: commonAncestorOf([this.origin?.path ?? path, path]) };
  }

  /** Returns the new znodes by which a system may be recognised. */
  private async readSigns(): Promise<ReadonlySet<string>> {
    const signs = new Set<string>();
    for await (const page of pagesToRun(this.store, this.job))
      for (const { op, path } of page) if (op === 'create' && isSign(path)) signs.add(path);
    return signs;
  }
}

/** Most users have their permissions in whole clusters, which saves reading the items. */
function permitsAnyItem(store: JobStore, job: JobRecord, { accessIn }: PermissionCheck): boolean {
  const { access } = jobKindOf(ruleKindOf(job.kind, job.facts));
  const ops = Object.entries(job.facts.ops).flatMap(([op, count]) =>
    count ? permissionFor[op as ItemOp] : [],
  );
  const needed = access === 'singleChange' ? ops : [access, ...ops];
  const changed = store.items.clustersOf(job.id);
  const read = copiesValues(job) ? consoleHost().settings.clusters : [];
  return (
    changed.every((id) => needed.every((permission) => accessIn(id).hasAll(permission))) &&
    read.every(({ id }) => accessIn(id).hasAll('read'))
  );
}

const copiesNoSecret: PlanAccess = {
  seqs: new Set(),
  unmasked: { unmaskedCount: undefined, unmasked: undefined },
  begin: () => undefined,
};

/** Throws unless the actor may run the rest of the plan. */
export async function checkPlanAccess(
  store: JobStore,
  job: JobRecord,
  actor: Actor | null,
  options?: StoredActorOptions,
): Promise<PlanAccess> {
  const check = permissionCheckOf(actor, options);
  if (needsLogin() && !wasPlannedWith(job, check) && !permitsAnyItem(store, job, check)) {
    const kind = ruleKindOf(job.kind, job.facts);
    for await (const page of pagesToRun(store, job)) for (const item of page) check.requireItem(item, kind);
  }
  if (!copiesValues(job) || currentSurvey(store, job)?.isHarmless === true) return copiesNoSecret;
  const survey = new MaskSurvey(store, job);
  await withApiErrors(clusterSession(findCluster(job.cluster)), job.path, () =>
    survey.run((source, item, isLeaving) => requireMayCopy(source, item, isLeaving, check)),
  );
  return survey;
}

/** Follows a plan while its items are added and checked, so that few plans must be read again. */
export class PlannedAccess {
  private readonly rules = consoleHost().settings.access;
  private readonly permissions: ClusterPermissions[];
  private isHarmless = true;

  constructor(private readonly actor: Actor) {
    this.permissions = permissionsOf(permissionCheckOf(actor));
  }

  note(items: readonly Pick<ItemOutline, 'args'>[]): void {
    this.isHarmless &&= items.every(({ args: { source, syncedFrom } }) => {
      const from = source ?? syncedFrom;
      return from === undefined || !(isSourceMasked(from) || mayBeSystemSecret(from));
    });
  }

  /** Throws if the author may not take the plan's values out of their masks. */
  async finish(store: JobStore, job: JobRecord): Promise<UnmaskedFacts> {
    const { rules, isHarmless, actor } = this;
    plannedWith().set(job.id, this.permissions);
    if (isHarmless)
      surveys().set(job.id, { rules, settled: 0, isHarmless, unmasked: copiesNoSecret.unmasked });
    return (await checkPlanAccess(store, job, actor)).unmasked;
  }
}

export function requireUnmaskingAllowed(
  { seqs, unmasked }: PlanAccess,
  { allowUnmasking }: { readonly allowUnmasking?: boolean | undefined },
): void {
  if (seqs.size > 0 && allowUnmasking !== true) throw unconfirmedUnmasking(seqs.size, unmasked.unmasked![0]!);
}

/** Makes the view of a plan follow the present masks. A plan can be read while its cluster is down. */
export async function refreshMasks(store: JobStore, job: JobRecord): Promise<void> {
  if (!copiesValues(job) || currentSurvey(store, job) !== undefined) return;
  if (configured(job.facts.pairs?.to.cluster ?? job.cluster) === undefined) return;
  await new MaskSurvey(store, job).run().catch((error: unknown) => {
    if (!isConnectionFault(error)) throw error;
  });
}

export const unmaskedFactsOf = ({ id }: JobRecord): UnmaskedFacts | undefined => surveys().get(id)?.unmasked;
