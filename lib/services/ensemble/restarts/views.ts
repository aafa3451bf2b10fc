import type { RestartView } from '@/lib/api/restarts';
import { inLanguage, type LocalizedText } from '@/lib/base/localized-text';
import { explanation, localize } from '@/lib/i18n/localize';
import type { Targets } from './ensemble-snapshot';
import { nextStep, type Plan, type RestartStep } from './plan';
import { leaderOf, type EnsembleSnapshot } from './readiness';

function stepView({ attempt, ...step }: RestartStep): RestartView['steps'][number] {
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

export function notesOf(snapshot: EnsembleSnapshot, targets: Targets): LocalizedText[] {
  const hiding = [...targets]
    .flatMap(([name, { hidesSettings }]) => (hidesSettings ? [name] : []))
    .join(', ');
  const unlisted = snapshot.quorum.unlisted.join(', ');
  const notes: LocalizedText[] = [];
  if (unlisted !== '') notes.push(localize('restarts.notes.unlisted', { members: unlisted }));
  if (hiding !== '') notes.push(localize('restarts.notes.noConf', { members: hiding }));
  if (leaderOf(snapshot)?.syncedFollowers === null) notes.push(localize('restarts.notes.noMntr'));
  return notes;
}
