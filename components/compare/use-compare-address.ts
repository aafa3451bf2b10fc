import { parseAsBoolean, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import type { ComparedSide, ComparisonRequest } from '@/lib/api/comparisons';
import { escapeChoices, keyValueFormats } from '@/lib/api/text-choices';
import { useClusters } from '@/lib/queries/clusters';
import type { CompareChoice } from './compare-form';
import { defaultTarget } from './default-target';
import { lists } from './lists';
import { isComplete, nonBlankLines, parseComparedSide, formatComparedSide } from './side-text';

/** The page's URL state: both sides, the rules, the id of the run, and the open list and difference. */
export function useCompareParams(cluster: string) {
  const [address, setAddress] = useQueryStates({
    left: parseAsString,
    right: parseAsString,
    ignore: parseAsString.withDefault(''),
    substitute: parseAsString.withDefault(''),
    escapes: parseAsStringLiteral(escapeChoices),
    keyValueFormat: parseAsStringLiteral(keyValueFormats),
    all: parseAsBoolean.withDefault(false),
    /** Fills in the form, and does not start the comparison. */
    form: parseAsBoolean.withDefault(false),
    run: parseAsString,
    list: parseAsStringLiteral(lists),
    node: parseAsString,
  });
  const clusters = useClusters().data?.clusters ?? [];
  const { ignore, substitute, all } = address;
  // Any other text is a path in this cluster. The form shows it, and says if it is not valid.
  const sideOf = (text: string): ComparedSide =>
    parseComparedSide(text) ?? { kind: 'tree', cluster, path: text };
  const left = sideOf(address.left ?? '/');
  const choice: CompareChoice = {
    left,
    right: address.right === null ? defaultTarget(left, cluster, clusters) : sideOf(address.right),
    ignore,
    substitute,
    escapes: address.escapes ?? undefined,
    keyValueFormat: address.keyValueFormat ?? undefined,
    all,
  };
  const isAsked =
    !address.form &&
    address.left !== null &&
    address.right !== null &&
    [left, choice.right].every(isComplete);
  return { address, setAddress, choice, isAsked };
}

export const requestOf = ({
  left,
  right,
  ignore,
  substitute,
  escapes,
  keyValueFormat,
  all,
}: CompareChoice): ComparisonRequest => ({
  left,
  right,
  ignore: nonBlankLines(ignore),
  substitute: nonBlankLines(substitute),
  escapes,
  keyValueFormat,
  all,
});

export const paramsOf = ({
  left,
  right,
  ignore,
  substitute,
  escapes,
  keyValueFormat,
  all,
}: CompareChoice) => ({
  left: formatComparedSide(left),
  right: formatComparedSide(right),
  ignore: ignore.trim() === '' ? null : ignore,
  substitute: substitute.trim() === '' ? null : substitute,
  escapes: escapes ?? null,
  keyValueFormat: keyValueFormat ?? null,
  all: all || null,
  form: null,
});
