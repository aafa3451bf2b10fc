import type { RestartView } from '@/lib/api/restarts';
import { explanation, inLanguage, say, type Words } from '@/lib/base/words';
import type { Targets } from './look';
import { nextStep, type Plan, type Step } from './plan';
import { leaderOf, type Look } from './readiness';

/** Converts rolling restarts to the types of the HTTP API. Pure. */

function stepView({ attempt, ...step }: Step): RestartView['steps'][number] {
  const open = attempt?.isRestarted === true ? 'checking' : 'restarting';
  const state = step.doneAt !== null ? 'done' : attempt === null ? 'waiting' : open;
  return { ...step, state, beganAt: attempt?.beganAt ?? null };
}

export function viewOfRestart(plan: Plan, locale: string): RestartView {
  const { reason, steps, ...head } = plan;
  const next = nextStep(plan);
  const stopped = plan.state === 'stopped' ? reason : null;
  return {
    ...head,
    step: next === undefined ? null : { number: steps.indexOf(next) + 1, member: next.member },
    steps: steps.map(stepView),
    waitsFor: plan.state === 'running' && reason !== null ? inLanguage(reason.is, locale) : null,
    why: stopped && inLanguage(explanation(stopped), locale),
    cause: stopped?.cause ?? null,
  };
}

/** Lists what a plan would skip or could not verify. */
export function notesOf(look: Look, targets: Targets): Words[] {
  const hiding = [...targets]
    .flatMap(([name, { hidesSettings }]) => (hidesSettings ? [name] : []))
    .join(', ');
  const unlisted = look.quorum.unlisted.join(', ');
  const notes: Words[] = [];
  if (unlisted !== '')
    notes.push(
      say(
        `Not in the connection string, so not restarted: ${unlisted}.`,
        `不在连接字符串中，因此不会重启：${unlisted}。`,
      ),
    );
  if (hiding !== '')
    notes.push(
      say(
        `The console cannot compare the settings of ${hiding}. Allow the word conf.`,
        `控制台无法比较 ${hiding} 的配置。请允许 conf 命令。`,
      ),
    );
  if (leaderOf(look)?.syncedFollowers === null)
    notes.push(
      say(
        'The leader does not report its synced followers, so the console uses roles and zxids. Allow the word mntr.',
        'Leader 没有报告已同步的 Follower，控制台只能依据角色和 zxid。请允许 mntr 命令。',
      ),
    );
  return notes;
}
