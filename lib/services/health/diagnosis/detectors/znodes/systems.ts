import { systems, type System } from '@/lib/base/systems';
import type { ProblemOf } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import type { SystemFinding } from '../../../lenses/problems';
import type { ProblemDetector } from '../../facts/facts';

/** Reports one problem for each system with findings, based on its worst finding. Pure. */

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

/** A finding that names its system needs no label before it, at most its root after it. */
function namedIn({ label, is }: SystemFinding): 'yes' | 'root' | 'no' {
  const name = label.split(' (')[0]!;
  if (![is.en, is.zh].every((text) => text.includes(name))) return 'no';
  return label === name ? 'yes' : 'root';
}

const byUrgency = (left: SystemFinding, right: SystemFinding): number =>
  tones[left.tone] - tones[right.tone] ||
  Number(left.unchecked !== null) - Number(right.unchecked !== null) ||
  left.since - right.since;

/** Returns null if there are no findings. */
export function systemProblemOf(system: System, found: readonly SystemFinding[]): ProblemOf<System> | null {
  const [worst] = [...found].sort(byUrgency);
  if (worst === undefined) return null;
  const { tone, since, root, label, is, unchecked } = worst;
  const advice = adviceOf(worst);
  return {
    kind: system,
    tone,
    member: null,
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
      others: found.length > 1 ? String(found.length - 1) : 'no',
    },
    origin: { place: { path: root, count: 0, watches: null }, client: null },
    ...(unchecked && { unchecked }),
  };
}

export const systemProblems: ProblemDetector<System> = ({ systems: findings }) =>
  systems.flatMap(
    (system) =>
      systemProblemOf(
        system,
        findings.filter((one) => one.system === system),
      ) ?? [],
  );
