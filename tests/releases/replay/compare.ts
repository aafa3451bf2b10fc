import { createHash } from 'node:crypto';
import type { Reason } from '../reasons';
import type { Answers, Json } from './answers';

/** Finds what a script would notice between two releases. Pure. */

interface Difference {
  readonly script: string;
  readonly step: string;
  /** Such as `$.body.names[2]`. */
  readonly path: string;
  /** Absent if that release has no such step or field. */
  readonly old?: Json | undefined;
  readonly new?: Json | undefined;
}

const idNumber = / #\d+>/g;

const isObject = (value: Json | undefined): value is Readonly<Record<string, Json>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A new field with an id shifts the numbers of later ids. So they need not be equal, but must match one to one. */
class IdPairs {
  readonly #newOf = new Map<string, string>();
  readonly #oldOf = new Map<string, string>();

  isSameText(old: string, now: string): boolean {
    if (old.replace(idNumber, ' #>') !== now.replace(idNumber, ' #>')) return false;
    const newIds = now.match(idNumber) ?? [];
    return (old.match(idNumber) ?? []).every((oldId, index) => {
      const newId = newIds[index]!;
      if (this.#newOf.has(oldId) || this.#oldOf.has(newId)) return this.#newOf.get(oldId) === newId;
      this.#newOf.set(oldId, newId);
      this.#oldOf.set(newId, oldId);
      return true;
    });
  }
}

type Change = Pick<Difference, 'path' | 'old' | 'new'>;

function changesIn(old: Json | undefined, now: Json | undefined, path: string, ids: IdPairs): Change[] {
  // A field that only the new object has is not a difference.
  if (isObject(old) && isObject(now))
    return Object.keys(old).flatMap((key) => changesIn(old[key], now[key], `${path}.${key}`, ids));
  if (Array.isArray(old) && Array.isArray(now) && old.length === now.length)
    return old.flatMap((item, index) => changesIn(item, now[index], `${path}[${index}]`, ids));
  const isSame = typeof old === 'string' && typeof now === 'string' ? ids.isSameText(old, now) : old === now;
  return isSame ? [] : [{ path, old, new: now }];
}

export function differences(script: string, old: Answers, now: Answers): Difference[] {
  const ids = new IdPairs();
  return [...new Set([...Object.keys(old), ...Object.keys(now)])].flatMap((step) =>
    changesIn(old[step], now[step], '$', ids).map((change) => ({ script, step, ...change })),
  );
}

const shown = (value: Json | undefined): string => JSON.stringify(value) ?? 'absent';

const described = ({ path, old, new: now }: Difference): string =>
  `  ${path}\n    old: ${shown(old)}\n    new: ${shown(now)}`;

/** Identifies all differences of a step, so that a reason does not cover a later change of the same step. */
function fingerprintOf(found: readonly Difference[]): string {
  const text = found.map(described).join('\n').replace(idNumber, ' #>');
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}

/** Returns one text for each changed step without a reason, and for each recorded step that matches no difference. */
export function failures(script: string, old: Answers, now: Answers, reasons: readonly Reason[]): string[] {
  const lineOf = (step: string, fingerprint: string) => `${shown(step)}: ${shown(fingerprint)}`;
  const recorded = reasons
    .flatMap(({ replay = {} }) => Object.entries(replay))
    .filter(([step]) => step.startsWith(`${script} > `))
    .map(([step, fingerprint]) => lineOf(step, fingerprint));
  const unused = new Set(recorded);
  const bySteps = Map.groupBy(differences(script, old, now), ({ step }) => step);
  const unexplained = [...bySteps].flatMap(([step, found]) => {
    // A reason cannot excuse a step that only one side has.
    if (!(step in old)) return `${script} > ${step}: the step has no stored answer.`;
    if (!(step in now)) return `${script} > ${step}: the step has a stored answer, but did not run.`;
    const line = lineOf(`${script} > ${step}`, fingerprintOf(found));
    unused.delete(line);
    return recorded.includes(line) ? [] : [line, ...found.map(described)].join('\n');
  });
  return [...unexplained, ...[...unused].map((line) => `This recorded step matches no difference: ${line}`)];
}
