import assert from 'node:assert/strict';
import type { SyncedValue, SyncRefusal } from '@/lib/data/compare/synced-value';
import { Random } from '../../../../sim/random';
import { readers, type Leaf, type Reader } from './readers';
import { changed, hosts, inProduction, randomSettings } from './settings';
import { damaged, formats, written, type Format } from './writers';

/**
 * Generates two values and rules from a seed, and checks the invariants of comparison and sync against independent
 * parsers.
 */

export interface Input {
  readonly left: string;
  readonly right: string;
  readonly ignore: readonly string[];
  readonly substitute: readonly string[];
}

/** The code under test. */
export interface Subject {
  readonly isSame: (input: Input) => boolean;
  readonly sync: (input: Input) => SyncedValue | SyncRefusal;
}

interface Example extends Input {
  readonly format: Format;
  readonly rightFormat: Format;
  /** The ignore rules as lists of field names. */
  readonly ignored: readonly (readonly string[])[];
  readonly isDamaged: boolean;
}

const ignorable = [['db', 'host'], ['nodes', '*', 'port'], ['brokers', '0'], ['cache']];
const everywhere = 'dev=live';

export function exampleOf(seed: number): Example {
  const random = new Random(seed);
  const format = random.pick(formats);
  const rightFormat = random.chance(0.05) ? random.pick(formats) : format;
  const root = format === 'xml' ? '$.config' : '$';
  const ignored = ignorable.filter((_, index) => random.chance(index < 2 ? 0.6 : 0.15));
  const base = Array.from({ length: random.pick([1, 1, 2, 3]) }, () => randomSettings(random));
  const isProduction = ignored.length > 0 && random.chance(0.7);
  const ours = base.map((settings) => changed(settings, random.pick([0, 0, 2]), random));
  const theirs = base.map((settings) => changed(isProduction ? inProduction(settings) : settings, 1, random));
  const style = random.int(1, 1e6);
  const left = written(format, ours, new Random(style), random);
  const right = written(rightFormat, theirs, new Random(random.chance(0.9) ? style : style + 1), random);
  const isDamaged = random.chance(0.1);
  return {
    format,
    rightFormat,
    ignored,
    isDamaged,
    left: isDamaged && random.chance(0.5) ? damaged(left, random) : left,
    right: isDamaged ? damaged(right, random) : right,
    ignore: ignored.map(
      (names) => `#${root}${names.map((name) => (/^\w\w/.test(name) ? `.${name}` : `[${name}]`)).join('')}`,
    ),
    substitute: [`/app#${root}.db.pool: 5=20`, everywhere].filter(() => random.chance(0.25)),
  };
}

function attempt(read: Reader, text: string): Leaf[] | null {
  try {
    return read(text);
  } catch {
    return null;
  }
}

const isIgnored = ({ ignored }: Example, { names }: Leaf): boolean =>
  ignored.some((rule) => rule.every((name, at) => at < names.length && (name === '*' || name === names[at])));

const lineOf = ({ id, type, text }: Leaf): string => `${id} ${type} ${text}`;

const compared = (example: Example, leaves: readonly Leaf[] | null): string[] | undefined =>
  leaves?.filter((leaf) => !isIgnored(example, leaf)).map(lineOf);

const ignoredIn = (example: Example, leaves: readonly Leaf[] | null): string[] | undefined =>
  leaves
    ?.filter((leaf) => isIgnored(example, leaf))
    .map(lineOf)
    .sort();

/** A reference implementation of the substitution rules. */
function substituted({ substitute }: Example, leaves: readonly Leaf[] | null): Leaf[] | null {
  const hasPoolRule = substitute.some((rule) => rule !== everywhere);
  const textOf = ({ names, text }: Leaf): string => {
    if (hasPoolRule && names.join('.') === 'db.pool' && text === '5') return '20';
    return substitute.includes(everywhere) ? text.replaceAll('dev', 'live') : text;
  };
  return leaves && leaves.map((leaf) => ({ ...leaf, text: textOf(leaf) }));
}

function checkEqual(example: Example): void {
  const { left, right, format } = example;
  if (left === right) return;
  for (const read of readers[format])
    assert.deepEqual(
      compared(example, attempt(read, right)),
      compared(example, substituted(example, attempt(read, left))),
      'values that are reported equal mean the same',
    );
}

function checkSynced(example: Example, { data, substitutions }: SyncedValue, subject: Subject): void {
  const { left, right, format, rightFormat, isDamaged } = example;
  const result = String(data);
  assert.ok(subject.isSame({ ...example, right: result }), 'after a sync the comparison is empty');
  let reverted = result;
  for (const { at, from, to } of [...substitutions].reverse()) {
    assert.equal(result.slice(at, at + to.length), to, 'the plan shows where each substitution is');
    reverted = reverted.slice(0, at) + from + reverted.slice(at + to.length);
  }
  if (isDamaged || format !== rightFormat) {
    const isKept = !right.includes(hosts.right) || result.includes(hosts.right);
    const hasRule = example.ignored[0]?.[0] === 'db' && (format === 'xml') === (rightFormat === 'xml');
    if (hasRule) assert.ok(isKept, 'ignored fields are unchanged');
    return;
  }
  const read = readers[format][0]!;
  const source = read(left);
  const after = read(result);
  assert.deepEqual(
    ignoredIn(example, after),
    ignoredIn(example, read(right)),
    'ignored fields are unchanged',
  );
  assert.deepEqual(
    compared(example, after),
    compared(example, substituted(example, source)),
    'other fields come from the left side',
  );
  assert.deepEqual(
    compared(example, read(reverted)),
    compared(example, source),
    'the plan shows every substitution',
  );
}

export type Outcome = 'equal' | 'synced' | 'refused';

/** Throws if an invariant is violated. */
export function checkExample(example: Example, subject: Subject): Outcome {
  if (subject.isSame(example)) {
    checkEqual(example);
    return 'equal';
  }
  const value = subject.sync(example);
  if (typeof value === 'string') return 'refused';
  checkSynced(example, value, subject);
  return 'synced';
}
