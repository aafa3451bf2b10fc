import { parseAsBoolean, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import type { ComparedSide, ComparisonRequest } from '@/lib/api/comparisons';
import { useClusters } from '@/lib/queries/clusters';
import type { CompareChoice } from './compare-form';
import { lists } from './lists';
import { nonBlankLines, parseComparedSide, formatComparedSide } from './side-text';

/** The page's URL state: both sides, the rules, the id of the run, and the open list and difference. */
export function useCompareParams(cluster: string) {
  const [address, setAddress] = useQueryStates({
    left: parseAsString,
    right: parseAsString,
    ignore: parseAsString.withDefault(''),
    substitute: parseAsString.withDefault(''),
    all: parseAsBoolean.withDefault(false),
    /** Fills in the form, and does not start the comparison. */
    form: parseAsBoolean.withDefault(false),
    run: parseAsString,
    list: parseAsStringLiteral(lists),
    node: parseAsString,
  });
  const clusters = useClusters().data?.clusters ?? [];
  const { ignore, substitute, all } = address;
  const left = parseComparedSide(address.left) ?? { kind: 'tree', cluster, path: '/' };
  const choice: CompareChoice = {
    left,
    right: parseComparedSide(address.right) ?? counterpartOf(left, cluster, clusters),
    ignore,
    substitute,
    all,
  };
  return {
    address,
    setAddress,
    choice,
    isAsked: !address.form && address.left !== null && address.right !== null,
  };
}

/** Returns the default right side: the same path in another cluster, or in this one if there is no other. */
function counterpartOf(
  left: ComparedSide,
  cluster: string,
  clusters: readonly { readonly id: string }[],
): ComparedSide {
  const own = left.kind === 'tree' ? left.cluster : null;
  const other = clusters.find(({ id }) => id !== own)?.id ?? cluster;
  return { kind: 'tree', cluster: other, path: left.kind === 'tree' ? left.path : '/' };
}

export const requestOf = ({ left, right, ignore, substitute, all }: CompareChoice): ComparisonRequest => ({
  left,
  right,
  ignore: nonBlankLines(ignore),
  substitute: nonBlankLines(substitute),
  all,
});

export const paramsOf = ({ left, right, ignore, substitute, all }: CompareChoice) => ({
  left: formatComparedSide(left),
  right: formatComparedSide(right),
  ignore: ignore.trim() === '' ? null : ignore,
  substitute: substitute.trim() === '' ? null : substitute,
  all: all || null,
  form: null,
});
