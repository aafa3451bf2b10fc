import type { Answers, Json } from './answers';

/** Finds what a script would notice between two releases. Pure. */

export interface Difference {
  readonly script: string;
  readonly step: string;
  /** Such as `$.body.names[2]`. */
  readonly path: string;
  /** Absent if that release has no such step or field. */
  readonly old?: Json | undefined;
  readonly new?: Json | undefined;
}

/** A difference that is allowed, because the old result was wrong. */
export interface Correction extends Difference {
  readonly reason: string;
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

const isAlike = (listed: Json | undefined, found: Json | undefined): boolean =>
  changesIn(listed, found, '$', new IdPairs()).length === 0;

const covers = (correction: Correction, found: Difference): boolean =>
  correction.step === found.step &&
  correction.path === found.path &&
  isAlike(correction.old, found.old) &&
  isAlike(correction.new, found.new);

const shown = (value: Json | undefined): string => JSON.stringify(value) ?? 'absent';

const described = ({ script, step, path, old, new: now }: Difference): string =>
  `${script} > ${step} > ${path}\n  old: ${shown(old)}\n  new: ${shown(now)}`;

/** Returns one text for each difference that is not listed, and for each correction that matches none. */
export function failures(
  script: string,
  old: Answers,
  now: Answers,
  corrections: readonly Correction[],
): string[] {
  const listed = corrections.filter((correction) => correction.script === script);
  const found = differences(script, old, now);
  // A correction cannot excuse a step that only one side has.
  const isUnpaired = ({ step }: Difference): boolean => !(step in old && step in now);
  const explained = (difference: Difference): string => {
    if (!isUnpaired(difference)) return described(difference);
    const cause = difference.step in now ? 'has no stored answer' : 'has a stored answer, but did not run';
    return `${script} > ${difference.step}: the step ${cause}.`;
  };
  return [
    ...found.filter((one) => isUnpaired(one) || !listed.some((entry) => covers(entry, one))).map(explained),
    ...listed
      .filter((entry) => !found.some((one) => covers(entry, one)))
      .map((entry) => `This correction matches no difference: ${described(entry)}`),
  ];
}
