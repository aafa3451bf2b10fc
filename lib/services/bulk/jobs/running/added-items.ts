import 'server-only';
import { jobListedMax } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { nextSequence, sequenceNumberOf } from '@/lib/base/sequence-numbers';
import { parentPath } from '@/lib/protocol/path';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import type { ImageParts } from '@/lib/services/core/journal/image';
import type { FinishStep, JobItem } from '../items/item';
import type { RunContext } from './job-writer';
import { createOf } from '../store/saved-parents';

/** Adds items to a running job, for what has happened since its plan: a parent has expired, or a counter has advanced. */

type Counter = Pick<JobItem, 'cluster' | 'path'> & Pick<JobItem['args'], 'kind'> & { readonly next: number };

export class AddedItems {
  private readonly reserved: Map<string, number>;
  /** The pending counter steps by path. They are loaded when the first one is needed. */
  private steps: Map<string, FinishStep> | null = null;

  constructor(private readonly context: RunContext) {
    this.reserved = context.store.parentsOf(context.job.id).reserved();
  }

  /** Returns whether it has added parents that members deleted after the plan. They are then the next items. */
  async restoreParents(client: ZooKeeperClient, chunk: readonly JobItem[]): Promise<boolean> {
    const { reserved } = this;
    const { job, store } = this.context;
    const missing: JobItem[] = [];
    for (const { cluster, op, path } of reserved.size === 0 ? [] : chunk)
      for (let at = parentPath(path); op === 'create' && reserved.has(at); at = parentPath(at)) {
        const seq = reserved.get(at)!;
        const exists = (await shownStat(client, at)) !== null;
        reserved.delete(at);
        // An earlier run of this job may have used the number.
        if (exists || store.items.get(job.id, seq) !== null) break;
        missing.push({ ...createOf(cluster, store.parentsOf(job.id).get(at)!), seq });
      }
    if (missing.length === 0) return false;
    this.add(missing);
    const queues = new Set(
      chunk.flatMap(({ path }) => (sequenceNumberOf(path) === null ? [] : parentPath(path))),
    );
    const counters = missing.filter(({ path }) => queues.has(path));
    this.advance(
      counters.map(({ cluster, path, args, counter }) => ({
        cluster,
        path,
        kind: args.kind,
        next: counter!,
      })),
    );
    return true;
  }

  /** Gives each copy the counter that its source has now. Returns whether the plan has changed. */
  followCounters(sources: ReadonlyMap<JobItem, ImageParts>): boolean {
    const { counters, counterCount } = this.context.job.facts;
    const advanced: Counter[] = [];
    for (const [{ cluster, path, args }, { stat }] of sources) {
      const next = nextSequence(stat!);
      // The plan has said why these stay too low.
      if (next <= (args.source!.counter ?? next) || counterCount > counters.length || counters.includes(path))
        continue;
      advanced.push({ cluster, path, kind: args.kind, next });
    }
    this.advance(advanced);
    return advanced.length > 0;
  }

  private advance(counters: readonly Counter[]): void {
    if (counters.length === 0) return;
    const { job, store } = this.context;
    const pending = (): FinishStep[] =>
      [...store.items.pendingSteps(job.id)].filter(({ op }) => op === 'counter');
    const steps = (this.steps ??= new Map(pending().map((step) => [step.path, step])));
    const added: FinishStep[] = [];
    let seq = store.items.lastOfCreates(job.id);
    for (const { cluster, path, kind, next } of counters) {
      const known = steps.get(path);
      if (known === undefined)
        added.push({ seq: (seq += 1), cluster, op: 'counter', path, args: { next, kind } });
      else if (next > (known.args.next ?? 0)) store.items.amend(job.id, known.seq, { next });
    }
    for (const step of added) steps.set(step.path, step);
    this.add(added);
  }

  private add(items: readonly (JobItem | FinishStep)[]): void {
    if (items.length === 0) return;
    const { context } = this;
    const ops = { ...context.job.facts.ops };
    for (const { op } of items) ops[op] = (ops[op] ?? 0) + 1;
    context.store.items.add(context.job.id, items);
    const parents = items.flatMap(({ op, path }) => (op === 'create' ? path : [])).sort();
    const newParents = [...(context.job.facts.newParents ?? []), ...parents].slice(0, jobListedMax);
    context.job = {
      ...context.job,
      facts: { ...context.job.facts, ops, ...(parents.length > 0 && { newParents }) },
    };
    context.store.put(context.job);
  }
}
