import {
  patternMatchesPath,
  pathPattern,
  pathPatternError,
  type PathPattern,
} from '@/lib/access/path-pattern';
import type { WriteOptions } from '@/lib/data/formats/write/misread';
import { parseFieldPattern, type FieldPattern } from './field-pattern';
import { pairEncodingsOf, type DeclaredSides, type PairEncodings } from './side-encodings';

/** The rules of a comparison: ignored paths, ignored fields, and substitutions. Pure. */

export interface FieldRule extends FieldPattern {
  /** The rule names one znode, so its author expects the field there. */
  readonly isForOneZnode: boolean;
}

export interface Replacement {
  readonly from: string;
  readonly to: string;
}

export type FieldReplacement = FieldRule & Replacement;

export interface RuleOptions extends WriteOptions {
  /** Also leaves out a value in which the text of a rule can be neither found nor ruled out. */
  readonly skipDoubtful?: boolean;
  /** The left side is an earlier state of the right one, so its bytes fit there whatever they are. */
  readonly isRestore?: boolean;
  /** Without it, both sides are UTF-8. */
  readonly sides?: DeclaredSides | undefined;
}

export interface ValueRules extends Omit<RuleOptions, 'sides'> {
  readonly encodings: PairEncodings;
  /** Its name can decide the format of the value. */
  readonly path?: string;
  readonly ignored: readonly FieldRule[];
  readonly inFields: readonly FieldReplacement[];
  readonly everywhere: readonly Replacement[];
}

export const hasRules = ({ ignored, inFields, everywhere }: ValueRules): boolean =>
  ignored.length + inFields.length + everywhere.length > 0;

export interface ListedRule {
  readonly list: 'ignore' | 'substitute';
  readonly index: number;
  readonly text: string;
  /** Null for all znodes. */
  readonly pattern: PathPattern<string | null> | null;
  readonly field: FieldRule | null;
  readonly replacement: Replacement | null;
}

export interface CompareRules {
  /** The ignore rules, and then the substitutions. */
  readonly listed: readonly ListedRule[];
  readonly ignores: (path: string) => boolean;
  readonly encodingsAt: (path: string) => PairEncodings;
  readonly forValue: (path: string) => ValueRules;
}

/** An invalid rule. The message is a full sentence. */
export class RuleError extends Error {
  override readonly name = 'RuleError';
}

interface Scope {
  readonly pattern: ListedRule['pattern'];
  readonly matches: (path: string) => boolean;
  /** Null for the whole znode. */
  readonly field: FieldRule | null;
}

/** `/path`, `/path#$.field` or `#$.field`. A name with `#` or `*` cannot be written, so a rule needs `*` in its place. */
function scopeOf(text: string): Scope {
  const [, path = '', field] = /^([^#]*)(?:#(.*))?$/s.exec(text) ?? [];
  const isAny = path === '' && field !== undefined;
  if (!isAny && !path.startsWith('/'))
    throw new RuleError(
      `${text} must begin with /, such as /app/*/host, or with #$., such as #$.server.host.`,
    );
  const fault = isAny ? null : pathPatternError(path);
  if (fault !== null) throw new RuleError(`${path} is not a valid pattern: ${fault}.`);
  const pattern = isAny ? null : pathPattern(path);
  const matches = (one: string): boolean => pattern === null || patternMatchesPath(pattern, one);
  if (field === undefined) return { pattern, matches, field: null };
  const parsed = parseFieldPattern(field);
  if (parsed === null) throw new RuleError(`${field} must be a field such as $.server.host or $.servers[0].`);
  return { pattern, matches, field: { ...parsed, isForOneZnode: !isAny && !path.includes('*') } };
}

/** `LEFT=RIGHT` for all values, or `/path#$.field: LEFT=RIGHT` for one field. */
function substitutionOf(text: string): { readonly scope: Scope | null; readonly replacement: Replacement } {
  const isForField = /^(\/[^#=]*)?#\d*\$[.[]/.test(text);
  const [, scope, words = text] = /^((?:\/[^#]*)?#\d*\$(?:\['[^']+'\]|[^:'])+): (.*)$/s.exec(text) ?? [];
  if (isForField && scope === undefined)
    throw new RuleError(`${text} must be FIELD: LEFT=RIGHT, such as /db#$.pool: 5=20.`);
  const at = words.indexOf('=');
  if (at < 1) throw new RuleError(`${text} must be LEFT=RIGHT, such as dev-db=prod-db.`);
  return {
    scope: scope === undefined ? null : scopeOf(scope),
    replacement: { from: words.slice(0, at), to: words.slice(at + 1) },
  };
}

export function compareRules(
  ignore: readonly string[],
  substitute: readonly string[],
  { escapes, keyValueFormat, skipDoubtful, isRestore, sides }: RuleOptions = {},
): CompareRules {
  const encodingsAt = pairEncodingsOf(sides);
  const ignored = ignore.map(scopeOf);
  const substitutions = substitute.map(substitutionOf);
  const everywhere = substitutions.flatMap(({ scope, replacement }) => (scope === null ? [replacement] : []));
  const listedOf = (list: ListedRule['list'], index: number, scope: Scope | null) => ({
    list,
    index,
    text: (list === 'ignore' ? ignore : substitute)[index]!,
    pattern: scope?.pattern ?? null,
    field: scope?.field ?? null,
  });
  return {
    listed: [
      ...ignored.map((scope, index) => ({ ...listedOf('ignore', index, scope), replacement: null })),
      ...substitutions.map(({ scope, replacement }, index) => ({
        ...listedOf('substitute', index, scope),
        replacement,
      })),
    ],
    ignores: (path) => ignored.some(({ matches, field }) => field === null && matches(path)),
    encodingsAt,
    forValue: (path) => ({
      encodings: encodingsAt(path),
      ignored: ignored.flatMap(({ matches, field }) => (field !== null && matches(path) ? [field] : [])),
      inFields: substitutions.flatMap(({ scope, replacement }) =>
        scope?.field && scope.matches(path) ? [{ ...scope.field, ...replacement }] : [],
      ),
      everywhere,
      path,
      escapes,
      keyValueFormat,
      skipDoubtful,
      isRestore,
    }),
  };
}
