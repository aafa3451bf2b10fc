import { say, type Finding, type LensReader, type Subject } from './lens';
import { figure, shorten } from './phrases';

/**
 * Each outage needs a subject, because all findings without one share an alert. A finding that replaces another one keeps
 * its subject, so that the alert does not end in between.
 */

/** For each type of subject in one root. */
export const subjectsMax = 2_000;
/** Longer than a Kafka topic can be, so that two names stay distinct. */
const nameMax = 300;

/** `topic orders`. */
export const namedSubject = (type: string, name: string | number, path?: string): Subject => ({
  name: `${type} ${shorten(String(name), nameMax)}`,
  ...(path !== undefined && { paths: [path] }),
});

/** For `Report.isGone`. `names` are all subjects of this type that are registered. */
export function goneUnless(type: string, names: readonly string[]): (subject: string) => boolean {
  const present = new Set(names.map((name) => namedSubject(type, name).name));
  return (subject) => subject.startsWith(`${type} `) && !present.has(subject);
}

export const withSubject = (subject: Subject, findings: readonly Finding[]): Finding[] =>
  findings.map((finding) => ({ ...finding, subject }));

const isCritical = ({ tone }: Finding): boolean => tone === 'danger';

/**
 * Keeps the findings of the first subjects, and counts the other subjects in one more. Those are recorded as skipped, so
 * a finding that others have displaced stays open as unchecked.
 */
export function withSubjectLimit(
  reader: LensReader,
  plural: string,
  findings: readonly Finding[],
): Finding[] {
  const notes = findings.filter(({ tone }) => tone === 'note');
  const ranked = [...findings.filter(isCritical), ...findings.filter(({ tone }) => tone === 'warn')];
  const subjects = [...Map.groupBy(ranked, ({ subject }) => subject?.name).values()];
  if (subjects.length <= subjectsMax) return [...findings];
  const rest = subjects.slice(subjectsMax).flat();
  for (const { path } of rest) reader.noteSkipped(path);
  const { tone, is, next, path } = rest[0]!;
  const count = figure(subjects.length - subjectsMax);
  const counted: Finding = {
    kind: `further ${plural}`,
    subject: { name: `further ${plural}` },
    tone,
    is: say(
      `Further ${plural} with a problem: ${count.en}. The first: ${is.en}`,
      `另有 ${count.zh} 项异常未单独列出，例如：${is.zh}`,
    ),
    next,
    since: null,
    command: null,
    path,
    isBrief: true,
  };
  return [...subjects.slice(0, subjectsMax).flat(), counted, ...notes];
}
