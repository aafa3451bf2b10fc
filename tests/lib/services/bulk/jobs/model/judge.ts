import { undoCoverage } from '@/lib/api/job-risk';
import type { JobItemRow, JobView } from '@/lib/api/jobs';
import { aclView } from '@/lib/protocol/acl';
import { permissions } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import type { JobItem } from '@/lib/services/bulk/jobs/items/item';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { accounts } from '@/lib/services/core/access/accounts';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { aclHash } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import type { LoggedChange, Znode } from './logged-tree';
import { consoleLogin, type World } from './world';

/** Judges one job by the members' logs. */

const keyOf = ({ cluster, path }: { readonly cluster: string; readonly path: string }): string =>
  `${cluster}:${path}`;
const lookOf = (znode: Znode | undefined): string =>
  znode === undefined ? 'missing' : `${znode.value?.trim()} ${aclHash(aclView(znode.acl)).slice(0, 6)}`;

function stateOf(world: World): Map<string, Znode> {
  world.catchUp();
  return new Map(
    world.sides.flatMap(({ id, tree }) =>
      [...tree.znodes].map(([path, znode]) => [keyOf({ cluster: id, path }), znode]),
    ),
  );
}

export class Judge {
  readonly findings: string[] = [];
  /** The trees before the plan. */
  readonly before: ReadonlyMap<string, Znode>;
  view!: JobView;
  private readonly first: number;
  private last = Infinity;
  private items: JobItem[] = [];
  private atBegin = new Map<string, Znode>();
  private began = 0;
  /** The counter that the source of each copy had when the run began. */
  private readonly counters = new Map<string, number>();

  /** Create it just before the plan. `undone` is the judge of the job that this one undoes. */
  constructor(
    private readonly world: World,
    private readonly undone: Judge | null,
  ) {
    this.before = stateOf(world);
    this.first = world.changes.length;
  }

  private get changes(): LoggedChange[] {
    return this.world.changes.slice(this.first, this.last);
  }

  get own(): LoggedChange[] {
    return this.changes.filter(({ by }) => by === 'console');
  }

  private get isMove(): boolean {
    return this.undone?.isMove ?? this.view.kind === 'moveTree';
  }

  /** Call this just before the run. */
  begin(plan: JobView): void {
    this.view = plan;
    this.items = [...jobs().store.items.all(plan.id)];
    const now = (this.atBegin = stateOf(this.world));
    this.began = this.world.changes.length;
    for (const item of this.items)
      if (item.args.source !== undefined)
        this.counters.set(keyOf(item), now.get(keyOf(item.args.source))?.counter ?? 0);
    this.world.onTransaction = (changes) => {
      for (const change of changes) if (change.by === 'console') this.checkChange(change, changes);
    };
  }

  private isRequested({ value }: Znode, change: LoggedChange): boolean {
    if (this.isMove) return false;
    const wasThere = this.before.get(keyOf(change))?.value === value;
    return wasThere && (this.undone === null || this.undone.own.some(({ after }) => after?.value === value));
  }

  private checkChange(change: LoggedChange, transaction: readonly LoggedChange[]): void {
    const { op, before, after } = change;
    const find = (what: string): void => void this.findings.push(`${what}: ${op} ${keyOf(change)}`);
    const treeOf = (id: string) => this.world.sides.find((side) => side.id === id)!.tree;
    const exists = (value: string): boolean =>
      this.world.sides.some(({ tree }) => [...tree.znodes.values()].some((one) => one.value === value));
    if (
      before?.value &&
      !this.isRequested(before, change) &&
      !exists(before.value) &&
      !this.isRestoredParent(change)
    )
      find('the last copy of a value was removed');
    const mayAdminister = (znode: Znode): boolean => aclGrants(znode.acl, permissions.ADMIN, [consoleLogin]);
    const item = this.items.find((one) => one.op === op && keyOf(one) === keyOf(change));
    if (
      op === 'acl' &&
      item &&
      mayAdminister(before!) &&
      !mayAdminister(after!) &&
      this.view.lockout.length === 0
    )
      find('the console was locked out without a confirmation');
    const source = item?.args.source;
    if (source === undefined) return;
    const original =
      treeOf(source.cluster).znodes.get(source.path) ??
      transaction.find((one) => keyOf(one) === keyOf(source))?.before;
    const isSame = (acl: Znode['acl']): boolean =>
      aclHash(aclView(acl)) === aclHash(aclView(after!.acl)) ||
      isTemporaryAcl(after!.acl, acl) ||
      isTemporaryAcl(acl, after!.acl);
    if (original !== undefined && !isSame(original.acl)) find('a copy has another ACL than its source');
    // The other client may write between the read and the transaction.
    const values = [
      this.atBegin.get(keyOf(source)),
      ...this.world.changes
        .slice(this.began)
        .filter((one) => keyOf(one) === keyOf(source))
        .map((one) => one.after),
    ];
    if (!values.some((one) => one?.value === after!.value))
      find('a copy has a value that its source did not have during the run');
    const parent = { cluster: change.cluster, path: parentPath(change.path) };
    const isPlanned = this.items.some((one) => one.op === 'create' && keyOf(one) === keyOf(parent));
    if (
      isPlanned &&
      treeOf(parent.cluster).znodes.get(parent.path)?.creator === 'other' &&
      !this.own.some((one) => keyOf(one) === keyOf(parent))
    )
      find("a copy was made below another client's znode");
  }

  /** The undone job created it only because members had deleted it. */
  private isRestoredParent(change: LoggedChange): boolean {
    return (
      this.undone?.view.newParents?.includes(change.path) === true ||
      this.undone?.addedParents.has(keyOf(change)) === true
    );
  }

  private readonly addedParents = new Set<string>();

  /** Call this when the job has ended. */
  end(view: JobView): void {
    const { world, findings } = this;
    this.view = view;
    this.last = world.changes.length;
    world.onTransaction = () => undefined;
    const { items: stored } = jobs().store;
    const planned = new Set(this.items.map(({ seq }) => seq));
    const rows = [...stored.report(view.id)].filter(({ op }) => op !== 'counter');
    const clusterOf = ({ seq }: JobItemRow): string =>
      stored.get(view.id, seq)?.cluster ?? this.items.find(({ op }) => op === 'create')!.cluster;
    const byKey = new Map(
      rows.map((row) => [
        `${row.op === 'finalAcl' ? 'acl' : row.op} ${keyOf({ ...row, cluster: clusterOf(row) })}`,
        row,
      ]),
    );
    for (const row of rows)
      if (row.op === 'create' && !planned.has(row.seq))
        this.addedParents.add(keyOf({ ...row, cluster: clusterOf(row) }));
    const touched = new Set(this.changes.filter(({ by }) => by !== 'console').map(keyOf));
    const made = new Set(this.own.map((change) => `${change.op} ${keyOf(change)}`));
    for (const key of made) {
      const { state, code } = byKey.get(key) ?? { state: 'missing', code: null };
      // A client that changes a znode before the console could look hides the evidence.
      const isHidden =
        code === 'OUTCOME_UNKNOWN' ? touched.size > 0 : this.hasLostReply && touched.has(key.split(' ')[1]!);
      if (state !== 'done' && !isHidden && view.cleanup === undefined)
        findings.push(`${key} was made, but is ${state} ${code}`);
      else if (state === 'pending' && !isHidden) findings.push(`${key} was made, but is pending`);
    }
    for (const [key, { state }] of byKey)
      if (state === 'done' && !made.has(key) && !touched.has(key.split(' ')[1]!))
        findings.push(`${key} is done, but was not made`);
    if (this.isMove && !this.hasLostReply)
      for (const change of this.changes) {
        const key = `delete ${keyOf(change)}`;
        const isTaken =
          change.by === 'other' && change.op === 'delete' && !change.before!.isContainer && !made.has(key);
        const hasCopy = this.items.some(
          ({ args: { source } }) => source !== undefined && keyOf(source) === keyOf(change),
        );
        if (isTaken && hasCopy && byKey.get(key)?.state === 'done')
          findings.push(`a move has silently brought back ${keyOf(change)}`);
      }
    if (view.kind === 'copyTree') this.checkSources(rows);
    this.checkCounts();
    if (view.state === 'done') this.checkCounters();
  }

  hasLostReply = false;
  hasCrashed = false;

  /** A copy does not fail at a new value, and skips only sources that were deleted. */
  private checkSources(rows: readonly JobItemRow[]): void {
    for (const { seq, state, code, path } of rows) {
      const source = this.items.find((item) => item.seq === seq)?.args.source;
      if (source === undefined || code !== 'SOURCE') continue;
      const causes = state === 'skipped' ? ['delete'] : ['delete', 'acl'];
      if (!this.changes.some((one) => keyOf(one) === keyOf(source) && causes.includes(one.op)))
        this.findings.push(`the copy ${path} is ${state} without a cause`);
    }
    const skipped = rows.filter(({ op, state }) => op === 'create' && state === 'skipped').length;
    if (this.view.liveSources?.gone !== skipped)
      this.findings.push(`${skipped} sources are gone, but not counted`);
  }

  private checkCounts(): void {
    const { view, findings } = this;
    const done = [...jobs().store.items.report(view.id)].filter(({ state }) => state === 'done').length;
    const head = journal().head(view.id)!.row;
    const ends = [...accounts().audit.between(0, 1e9, {})].filter(
      ({ details, result }) => details?.['change'] === head.id && result !== 'started',
    );
    const line = ends.at(-1)!;
    // Each run ends with a line that counts its own changes, unless the console has crashed.
    const runs = ends.map(({ details }) => Number(details!['items']));
    const logged = this.hasCrashed ? [view.doneBefore ?? 0, runs.at(-1)!] : runs;
    const counts = [view.done, head.items, logged.reduce((sum, count) => sum + count)];
    if (counts.some((count) => count !== done))
      findings.push(`${done} changes are done, but the counts are ${counts.join()}`);
    const isPart = done > 0 && done < view.total;
    const marks = [view.isPartial, head.planned === view.total, line.result === 'partial'];
    if (done > 0 && marks.some((mark) => mark !== isPart))
      findings.push(`${done} of ${view.total} are done, but partial is ${marks.join()}`);
  }

  private checkCounters(): void {
    const now = stateOf(this.world);
    for (const item of this.items) {
      const copy = now.get(keyOf(item));
      const { source } = item.args;
      if (source === undefined || copy === undefined) continue;
      const isQueue = this.before.get(keyOf(source))!.counter < this.counters.get(keyOf(item))!;
      const isLow = isQueue && copy.counter < this.counters.get(keyOf(item))! && this.view.counterCount === 0;
      if (isLow && copy.creator === 'console') this.findings.push(`the counter of ${keyOf(item)} is too low`);
    }
  }

  /** A promised undo works unless another client has interfered. `view` is the undo after its run, or its empty plan. */
  checkPromise(view: JobView): boolean {
    const job = this.undone!;
    const since = this.world.changes.slice(job.first);
    const began = since.findIndex((change) => this.own.includes(change));
    const isDisturbed = since.some(
      ({ by }, at) => by === 'other' || (by === 'member' && began >= 0 && at > began && this.sweptDuringRun),
    );
    // A container that the job has written to is another znode after members have deleted it.
    const written = new Set(job.own.filter(({ op }) => op === 'set' || op === 'acl').map(keyOf));
    if (since.some((change) => change.by === 'member' && written.has(keyOf(change)))) return false;
    if (
      isDisturbed ||
      undoCoverage(job.view) !== 'all' ||
      job.view.refusedCount > 0 ||
      view.state === 'cancelled'
    )
      return false;
    const now = stateOf(this.world);
    const emptied = since.filter(
      ({ by, path }) =>
        by === 'member' && job.own.some((own) => own.op === 'delete' && own.path.startsWith(`${path}/`)),
    );
    for (const key of new Set([...job.own, ...emptied].map(keyOf))) {
      if (job.addedParents.has(key)) continue;
      const was = job.before.get(key);
      const is = now.get(key);
      if (lookOf(was) !== lookOf(is))
        this.findings.push(`the undo left ${key} as ${lookOf(is)}, and not ${lookOf(was)}`);
    }
    return true;
  }

  sweptDuringRun = false;
}
