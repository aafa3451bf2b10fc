import type { Advice, ChangeGroup, IntendedWrite } from '@/lib/api/advice';
import { noAdvice, warns } from '@/lib/api/advice-rules';
import { confirmOf, reviewReasonOf, textToType } from '@/lib/api/job-risk';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { confirms } from '@/lib/base/typed-name';
import type { StoredChange } from '@/lib/data/editing/review/stored-change';
import { pathError } from '@/lib/protocol/path';
import { readAdvice } from '@/lib/queries/advice';
import { pagePaths } from '@/lib/queries/paths';
import { unpackOnServer } from '@/lib/queries/values';
import { pollUntilDone, TerminalRefusal, type TerminalContext, type TerminalNote } from './context';
import { throwIfFailed } from './output';

/** The terminal's confirmations before a change, and how it runs a plan. The server checks everything again. */

export async function confirm(
  { ask, cluster }: TerminalContext,
  note: TerminalNote['note'],
  word = 'yes',
): Promise<void> {
  const answer = await ask({ note, values: { cluster: cluster.label, word } });
  if (!confirms(answer, word)) throw new TerminalRefusal({ note: 'declined' });
}

/** Confirms a change that has no plan, and returns the reason that the user gave. */
export async function consent(context: TerminalContext, isDangerous = false): Promise<string> {
  const { refusesChanges, production, requireReason } = context.cluster;
  context.signal.throwIfAborted();
  // The server will refuse the change and explain why.
  if (refusesChanges !== null) return '';
  if (production || isDangerous) await confirm(context, production ? 'askProduction' : 'askChange');
  return requireReason ? context.reason() : '';
}

/** Returns the advice for a direct write. If the user will be asked, it prints the review. */
export async function review(
  context: TerminalContext,
  write: IntendedWrite,
  change: Pick<ChangeGroup, 'acl'> | StoredChange,
): Promise<Advice> {
  const { cluster, send, print } = context;
  const { op, path } = write;
  // The server will refuse the change and explain why.
  if (cluster.refusesChanges !== null || pathError(path) !== null) return noAdvice;
  const { problem, ...shown } =
    'after' in change
      ? await (await import('@/lib/data/editing/review/stored-change')).reviewStored(change, unpackOnServer)
      : { ...change, problem: null };
  const advice = {
    ...(await readAdvice(send, [write])),
    // A lockout has its own question.
    lockout: [],
    groups: [{ op, paths: [path], ...shown }],
    syntax: problem === null ? [] : [{ path, problem }],
  };
  if (cluster.production || warns(advice)) print({ job: undefined, advice });
  return advice;
}

async function consentToPlan(context: TerminalContext, plan: JobView): Promise<string> {
  const { production, requireReason } = context.cluster;
  const advice = await readAdvice(context.send, plan.id);
  context.print({ job: plan, advice });
  if (plan.lockout.length > 0) await confirm(context, 'askLockout');
  const word = production ? (textToType(plan, true) ?? 'yes') : 'yes';
  // Deleting a leaf needs no more than the `delete` command does.
  const isLeaf =
    plan.kind === 'deleteTree' &&
    !warns(advice) &&
    reviewReasonOf(plan, { production, requireReason: false }) === null;
  if (!isLeaf)
    await confirm(
      context,
      plan.needsApproval ? 'askApproval' : production ? 'askProduction' : 'askPlan',
      word,
    );
  return requireReason || plan.needsApproval ? context.reason() : '';
}

/** Prints a plan, confirms it and waits for the job. Throws unless it fully succeeds, so that later lines do not run. */
export async function runPlan(
  context: TerminalContext,
  request: JobRequest,
  check?: (plan: JobView) => Promise<unknown>,
): Promise<void> {
  const { cluster, send, print } = context;
  const created = await send('POST clusters/[cluster]/jobs', { body: request });
  const { id } = created;
  const poll = (method: 'GET' | 'DELETE') => send(`${method} clusters/[cluster]/jobs/[id]`, { id });
  const href = pagePaths.jobs(cluster.id, id);
  // Discards the plan. Returns false if somebody has started it from its page in the meantime.
  const discard = async (): Promise<boolean> => {
    const { state, done } = await poll('GET');
    if (state === 'planned') await poll('DELETE');
    return done === 0 && state !== 'running' && state !== 'waiting';
  };
  let started: JobView;
  try {
    const plan = await pollUntilDone(context, created, poll);
    throwIfFailed(plan.error);
    await check?.(plan);
    if (plan.items === 0) {
      print({ job: plan, advice: noAdvice });
      if (plan.leftCount > 0) throw new TerminalRefusal({ note: 'declined' });
      await discard();
      return;
    }
    const reason = await consentToPlan(context, plan);
    const body = {
      confirm: confirmOf(plan),
      allowLockout: plan.lockout.length > 0,
      without: 'ask',
    } as const;
    started = await send('POST clusters/[cluster]/jobs/[id]', { id, body, reason });
  } catch (error) {
    throw (await discard().catch(() => true)) ? error : new TerminalRefusal({ note: 'begun', href });
  }
  if (started.state === 'waiting') throw new TerminalRefusal({ note: 'waits', href });
  const { state, leftCount, faultCount } = await pollUntilDone(context, started, poll, (job) =>
    print({ job }),
  );
  if (state !== 'done' || leftCount + faultCount > 0) throw new TerminalRefusal({ note: 'unfinished', href });
  print({ note: 'changed', href });
}
