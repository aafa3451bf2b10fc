import { keyValueFormats } from '@/lib/api/text-choices';
import type { WriteOptions } from '@/lib/data/formats/write/misread';
import type { Acl } from '@/lib/protocol/data';
import { isSameApartFromIgnored, selectedIn } from './keep-ignored';
import { isPlainlyDifferent, isPlainlyDifferentText } from './plainly-different';
import { hasRules, type ValueRules } from './rules';
import { needsNoConversion, readAsUtf8 } from './side-encodings';
import { substituted } from './substitute';
import { valueText } from './value-text';

/** Compares two trees by content, regardless of versions and timestamps. Pure. */

export type ContentKind = 'persistent' | 'container' | 'ttl' | 'ephemeral';

export interface Content {
  /** Relative to the side's root, which is "/". */
  readonly path: string;
  readonly data: Buffer | null;
  /** Null if it may not be read. */
  readonly acl: readonly Acl[] | null;
  /** Null if unknown: members report containers and TTL znodes as plain ones. */
  readonly kind: ContentKind | null;
  /** The TTL, if the znode has one and it is known. */
  readonly ttlMs?: number;
  /** The value may not be read, or was not stored. */
  readonly isUnknown?: true;
  /** The znode exists only as an ancestor: a file that lists /a/b implies /a, but gives no value for it. */
  readonly isImplied?: true;
}

/** `layout` comes with `value`, if only comments, layout or the order of keys differ. */
export const differencePart = ['value', 'acl', 'kind', 'layout'] as const;
export type DifferencePart = (typeof differencePart)[number];

export interface ContentDifference {
  readonly path: string;
  readonly is: 'left' | 'right' | 'different';
  /** The parts that differ. Empty if only one side has the znode. */
  readonly in: readonly DifferencePart[];
}

/** What a comparison reads of a znode. */
type Compared = Omit<Content, 'isUnknown' | 'isImplied'> &
  Partial<Record<'isUnknown' | 'isImplied', boolean>>;

export const hasValues = (left: Compared, right: Compared): boolean =>
  !left.isUnknown && !left.isImplied && !right.isUnknown && !right.isImplied;

/** When in doubt, values differ. Null data differs from empty data, because Java clients get `null`. */
export function isSameValue(left: Buffer | null, right: Buffer | null, rules: ValueRules): boolean {
  if (left === null || right === null) return left === right;
  const { encodings } = rules;
  const hasSameBytes = left.equals(right);
  if (hasSameBytes && needsNoConversion(left, encodings)) return true;
  if (!hasRules(rules) && readAsUtf8(left, right, encodings) && isPlainlyDifferent(left, right)) return false;
  const one = valueText(left, encodings.left);
  const other = valueText(right, encodings.right);
  if (one === null || other === null) return hasSameBytes;
  if (one.mark !== other.mark && encodings.left === encodings.right) return false;
  const result = substituted(one.text, rules);
  if (result === null || isSameText(result.text, other.text, rules)) return result !== null;
  // The other side also follows the rules without the added quotes, and after a sync whose review named the format.
  const variants: WriteOptions[] = [
    ...(rules.escapes === 'always' || result.substitutions.length === 0
      ? []
      : [{ escapes: 'never' } as const]),
    ...(result.misread?.dotenv === undefined
      ? []
      : keyValueFormats.map((keyValueFormat) => ({ keyValueFormat }))),
  ];
  return variants.some((variant) => {
    const { text } = substituted(one.text, { ...rules, ...variant }) ?? result;
    return text !== result.text && isSameText(text, other.text, rules);
  });
}

function isSameText(one: string, other: string, { ignored }: ValueRules): boolean {
  if (one === other) return true;
  if (ignored.length === 0 && isPlainlyDifferentText(one, other)) return false;
  const first = selectedIn(one, ignored);
  const second = first && selectedIn(other, ignored);
  return first !== null && second !== null && isSameApartFromIgnored(first, second);
}

type Kind = Pick<Content, 'kind'> & { readonly ttlMs?: number | undefined };

/** Compares what both sides know of the kind and the TTL. */
export function isSameKind(left: Kind, right: Kind): boolean {
  if (left.kind === null || right.kind === null) return true;
  const knowsTtls = left.ttlMs !== undefined && right.ttlMs !== undefined;
  return left.kind === right.kind && (!knowsTtls || left.ttlMs === right.ttlMs);
}

const aclText = (acl: readonly Acl[]): string =>
  acl
    .map(({ scheme, id, perms }) => `${scheme}:${id}:${perms}`)
    .sort()
    .join('\n');

/** Members hide digests from clients without the admin permission, so such ACLs cannot be compared. */
const isHidden = (acl: readonly Acl[]): boolean =>
  acl.some(({ scheme, id }) => scheme === 'digest' && /^[^:]*:x$/.test(id));

export const isKnownAcl = (acl: Content['acl']): acl is readonly Acl[] => acl !== null && !isHidden(acl);

export const isSameAcl = (left: Content['acl'], right: Content['acl']): boolean =>
  !isKnownAcl(left) || !isKnownAcl(right) || aclText(left) === aclText(right);
