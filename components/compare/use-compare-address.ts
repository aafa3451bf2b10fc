import { parseAsBoolean, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { comparisonDefaults } from '@/lib/api/comparison-defaults';
import type { ComparedSide, ComparisonBody } from '@/lib/api/comparisons';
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
    all: parseAsBoolean.withDefault(comparisonDefaults.all),
    acls: parseAsBoolean.withDefault(comparisonDefaults.includeAcls),
    layout: parseAsBoolean.withDefault(comparisonDefaults.includeLayout),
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
    includeAcls: address.acls,
    includeLayout: address.layout,
  };
  const isAsked =
    !address.form &&
    address.left !== null &&
    address.right !== null &&
    [left, choice.right].every(isComplete);
  return { address, setAddress, choice, isAsked };
}

const ifChanged = (choice: CompareChoice, option: keyof typeof comparisonDefaults): boolean | undefined =>
  choice[option] === comparisonDefaults[option] ? undefined : choice[option];

export const comparisonRequestOf = (choice: CompareChoice): ComparisonBody => ({
  left: choice.left,
  right: choice.right,
  ignore: nonBlankLines(choice.ignore),
  substitute: nonBlankLines(choice.substitute),
  escapes: choice.escapes,
  keyValueFormat: choice.keyValueFormat,
  all: ifChanged(choice, 'all'),
  includeAcls: ifChanged(choice, 'includeAcls'),
  includeLayout: ifChanged(choice, 'includeLayout'),
});

export const paramsOf = (choice: CompareChoice) => ({
  left: formatComparedSide(choice.left),
  right: formatComparedSide(choice.right),
  ignore: choice.ignore.trim() === '' ? null : choice.ignore,
  substitute: choice.substitute.trim() === '' ? null : choice.substitute,
  escapes: choice.escapes ?? null,
  keyValueFormat: choice.keyValueFormat ?? null,
  all: ifChanged(choice, 'all') ?? null,
  acls: ifChanged(choice, 'includeAcls') ?? null,
  layout: ifChanged(choice, 'includeLayout') ?? null,
  form: null,
});
