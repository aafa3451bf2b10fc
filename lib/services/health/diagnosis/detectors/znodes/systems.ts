import type { System } from '@/lib/api/applications/systems';
import type { ProblemOf } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import { problemKeyOf, type SystemFinding } from '../../../lenses/system-findings';
import type { ProblemDetector } from '../../facts/facts';

/** Reports one problem for each subject of a system, based on its worst finding. Pure. */

const tones = { danger: 0, warn: 1 } as const;

/** Alerts and assistants get plain text, so the text includes the warning about data loss. */
function adviceOf({ next, command }: SystemFinding): LocalizedText {
  if (command === null) return next;
  const { line, dataLoss } = command;
  if (dataLoss === null) return localize('lenses.command', { next, line });
  return localize('lenses.destructiveCommand', { next, dataLoss, line });
}

/** Pages show the command as code, below the advice. */
function commandWords({ next, command }: SystemFinding): Record<string, string> {
  if (command === null) return {};
  const { line, dataLoss } = command;
  return {
    stepEn: next.en,
    stepZh: next.zh,
    command: line,
    ...(dataLoss !== null && { dataLossEn: dataLoss.en, dataLossZh: dataLoss.zh }),
  };
}

/** They are stored with the problem, and decide what a role sees of it (shown-systems.ts). */
function disclosureWords({ subject, disclosure, paths }: SystemFinding): Record<string, string> {
  if (subject === null) return {};
  if (disclosure === null) return { subject };
  const { verdict, isWhole } = disclosure;
  const namedIn = new Set(disclosure.namedIn ?? paths);
  return {
    subject,
    verdictEn: verdict.en,
    verdictZh: verdict.zh,
    whole: isWhole ? 'yes' : 'no',
    ...(!paths.every((path) => namedIn.has(path)) && { namedIn: [...namedIn].join('\n') }),
  };
}

function beginsWithSubject({ subject, application, is }: SystemFinding): boolean {
  const text = is.en.toLowerCase();
  const starts = [text, text.replace(/^(?:an?|the) /, '')];
  return [subject, application].some(
    (name) => name !== null && starts.some((one) => one.startsWith(name.toLowerCase())),
  );
}

/** A finding that begins with its subject or names its system needs no label before it, at most its root after it. */
function namedIn(finding: SystemFinding): 'yes' | 'root' | 'no' {
  const { label, is } = finding;
  const name = label.split(' (')[0]!;
  if (!beginsWithSubject(finding) && ![is.en, is.zh].every((text) => text.includes(name))) return 'no';
  return label === name ? 'yes' : 'root';
}

const byUrgency = (left: SystemFinding, right: SystemFinding): number =>
  tones[left.tone] - tones[right.tone] ||
  Number(left.unchecked !== null) - Number(right.unchecked !== null) ||
  Number(right.isDown) - Number(left.isDown) ||
  (right.affected ?? 0) - (left.affected ?? 0) ||
  left.since - right.since;

/** `found` have the same target. Returns null if there are no findings. */
export function systemProblemOf(system: System, found: readonly SystemFinding[]): ProblemOf<System> | null {
  const [worst] = [...found].sort(byUrgency);
  if (worst === undefined) return null;
  const { target, subject, application, affected, tone, since, root, label, is, unchecked } = worst;
  const advice = adviceOf(worst);
  return {
    kind: system,
    tone,
    member: null,
    target,
    ...(application !== null && { application }),
    ...(worst.isDown && { isDown: true }),
    ...(affected !== null && { affected }),
    paths: [...new Set([worst, ...found].flatMap(({ paths }) => paths))],
    since,
    value: found.length,
    against: null,
    isCertain: true,
    words: {
      system: label,
      named: namedIn(worst),
      en: is.en,
      zh: is.zh,
      nextEn: advice.en,
      nextZh: advice.zh,
      ...commandWords(worst),
      ...disclosureWords(worst),
      others: subject === null && found.length > 1 ? String(found.length - 1) : 'no',
    },
    origin: { place: { path: root, count: 0, watches: null }, client: null },
    ...(unchecked && { unchecked }),
  };
}

export const systemProblems: ProblemDetector<System> = ({ systems: findings }) =>
  [...Map.groupBy(findings, problemKeyOf).values()].flatMap(
    (own) => systemProblemOf(own[0]!.system, own) ?? [],
  );
