import type { JobView } from '@/lib/api/jobs';
import { root } from './clients';
import type { Checking } from './read-checks';
import { content, type Change, type Tree, type Znode } from './truth';

/**
 * An undo restores the earlier state or lists the znodes that it skips. It never reverts a later change by another
 * session, and it can itself be undone.
 */

export interface Undoing extends Checking {
  /** Records the console's changes in the reference model, and returns the tree from before them. */
  readonly follow: () => Promise<Tree>;
}

const aspects = {
  set: (znode: Znode | undefined) => (znode === undefined ? 'absent' : [znode.value]),
  acl: (znode: Znode | undefined) => znode?.acl ?? 'absent',
};

const named = ({ left, faults }: JobView): Set<string> =>
  new Set([...left, ...faults].map(({ path }) => path));

/** Ephemerals cannot be restored. */
function holdTree({ truth, findings }: Undoing, what: string, wanted: Tree, job: JobView | null): void {
  const left = job === null ? new Set() : named(job);
  const isAclOpen = job?.certainty?.reasons.includes('acl') === true;
  for (const path of new Set([...wanted.keys(), ...truth.tree.keys()])) {
    const was = wanted.get(path);
    const is = truth.tree.get(path);
    if (left.has(path) || was?.owner)
      findings.unsure += was?.owner ? 0 : Number(job?.certainty?.level === 'approximate');
    else if (isAclOpen) findings.hold(`${what}, ${path}`, aspects.set(is), aspects.set(was));
    else findings.hold(`${what}, ${path}`, content(is), content(was));
  }
}

async function checkUndoOfJob(undoing: Undoing, job: JobView, before: Tree): Promise<void> {
  if (job.done === 0) return;
  const again = await undoing.ask.run({ kind: 'restore', job: job.id });
  await undoing.follow();
  holdTree(undoing, 'undo of an undo', before, again);
}

export async function checkSessionUndo(undoing: Undoing, session: string): Promise<void> {
  const { truth, ask, findings } = undoing;
  const log = [...truth.log];
  const job = (await ask.run({ kind: 'undoChanges', path: root, session }))!;
  const before = await undoing.follow();
  for (const path of new Set(log.map((change) => change.path))) {
    const own = log.filter((change) => change.path === path);
    const old = before.get(path);
    const is = truth.tree.get(path);
    for (const [kind, aspect] of Object.entries(aspects)) {
      const last = own.findLast((change) => [kind, 'create', 'delete'].includes(change.kind));
      if (last !== undefined && last.who !== session && !job.certainty!.reasons.includes('watch'))
        findings.hold(`undo of a session keeps another's ${last.kind} of ${path}`, aspect(is), aspect(old));
    }
    const run = own.slice(own.findLastIndex(({ who }) => who !== session) + 1);
    if (run.length === 0 || named(job).has(path) || run[0]!.before?.owner) continue;
    if (job.certainty!.level !== 'exact') findings.unsure += Number(content(is) !== content(run[0]!.before));
    else findings.hold(`undo of a session, ${path}`, content(is), content(run[0]!.before));
  }
  await checkUndoOfJob(undoing, job, before);
}

export async function checkReversal(undoing: Undoing): Promise<void> {
  const { atMs, tree } = undoing.random.pick(undoing.truth.moments);
  const job = await undoing.ask.run({ kind: 'undoChanges', path: root, from: atMs });
  const before = await undoing.follow();
  if (job === null) return void (undoing.findings.unsure += 1);
  if (!job.certainty!.reasons.includes('notWatched')) holdTree(undoing, 'way back to a moment', tree, job);
  await checkUndoOfJob(undoing, job, before);
}

export async function checkSingleUndos(undoing: Undoing): Promise<void> {
  const { truth, ask, random, findings } = undoing;
  const { rows } = await ask.list({ path: root });
  for (const path of random
    .shuffled([...new Set(truth.log.map((change) => change.path))].sort())
    .slice(0, 12)) {
    const own = truth.log.filter((change) => change.path === path);
    const back = random.int(1, 2);
    const row = rows.filter((one) => one.path === path).at(-back);
    if (row === undefined) continue;
    const { before: shown, after, certainty } = (await ask.change(row.id)).body;
    const isIt = (change: Change): boolean =>
      change.kind === row.kind &&
      (after === null ||
        (change.after!.version === after.version && change.after!.aversion === after.aversion));
    const index = own.findLastIndex(isIt);
    const answer = await ask.undo(row.id);
    const before = await undoing.follow();
    if (answer.status !== 200) {
      holdTree(undoing, 'refused undo', before, null);
      continue;
    }
    // A row without an index combines several changes that were detected after a gap or by a watch.
    if (index >= 0 && row.kind !== 'delete') {
      const lost = own.slice(index + 1).filter(({ kind }) => row.kind === 'create' || kind === row.kind);
      findings.hold(`undo of the ${row.kind} of ${path} takes away later changes`, lost.length, 0);
    }
    const isBeforeGap = rows.some(({ kind, id }) => kind === 'gap' && id > row.id);
    // A watch can merge writes, and thinning then drops the row's `since`. Its undo returns to the version that the row shows.
    const merged = row.kind === 'set' && shown && after ? after.version! - shown.version! - 1 : 0;
    const writes = own.slice(0, index + 1).filter(({ kind }) => kind === row.kind);
    const first = writes.at(-1 - Math.min(merged, row.recorded?.thinned ?? 0));
    const part = row.kind === 'set' || row.kind === 'acl' ? aspects[row.kind] : content;
    if (
      certainty.level === 'exact' &&
      row.recorded?.since === null &&
      (row.kind !== 'delete' || (back === 1 && !isBeforeGap && own[index]?.who !== 'console'))
    )
      findings.hold(`undo of the ${row.kind} of ${path}`, part(truth.tree.get(path)), part(first?.before));
    await ask.undo(answer.body.change.id);
    await undoing.follow();
    if (!before.get(path)?.owner) holdTree(undoing, `undo of the undo of a ${row.kind}`, before, null);
  }
}
