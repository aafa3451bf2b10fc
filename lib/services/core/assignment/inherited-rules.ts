import { matchesName, patternOfNames, type PathPattern } from '@/lib/access/path-pattern';
import type { RuleScope } from '@/lib/access/roles';
import type { AccessSettings } from '@/lib/config/access-settings';
import type { Ensemble } from './ensemble';

/**
 * Masks and approval rules name a cluster's id, and paths below its chroot. They are meant for the znodes, so they also
 * apply to every other entry through which these znodes can be reached.
 */

type Guarded = Pick<Ensemble, 'names' | 'chroot'>;

const namesIn = (chroot: string): string[] => (chroot === '' ? [] : chroot.slice(1).split('/'));
const wholeTree: PathPattern = { text: '/**', names: [], isDeep: true };

/** Returns the pattern of the same znodes below another chroot, or null if none of them is below it. */
function rebased({ names, isDeep }: PathPattern, from: string, to: string): PathPattern | null {
  const whole = [...namesIn(from), ...names];
  const above = namesIn(to);
  if (whole.length < above.length && !isDeep) return null;
  if (above.some((name, at) => !matchesName(whole[at] ?? null, name))) return null;
  return patternOfNames(whole.slice(above.length), isDeep);
}

const guards = ({ clusters }: RuleScope, { names }: Guarded): boolean =>
  clusters === null || names.some((name) => clusters.includes(name));

const isConfigured = (rule: RuleScope): boolean => !('isInherited' in rule || 'isForSnapshot' in rule);

export const protectionsOf = ({ masked, approval }: AccessSettings): RuleScope[] =>
  [...masked, ...approval].filter(isConfigured);

/** Whether one of the two would get around a rule of the other, if they were the same ensemble. */
export function differInRules(rules: readonly RuleScope[], one: Guarded, other: Guarded): boolean {
  return rules.some((rule) =>
    guards(rule, one) && guards(rule, other)
      ? rule.paths !== null && one.chroot !== other.chroot
      : guards(rule, one) || guards(rule, other),
  );
}

/** Whether the heir would get a further rule, if it were the same ensemble as the source. */
export const wouldInherit = (
  rules: readonly RuleScope[],
  { id, chroot }: Ensemble,
  source: Ensemble,
): boolean => rules.some((rule) => inherited(rule, { ids: [id], chroot, sources: [source] }).length > 0);

/** Clusters with one chroot that inherit from the same records. */
interface Heirs {
  readonly ids: string[];
  readonly chroot: string;
  readonly sources: readonly Ensemble[];
}

/** Maps each family to itself and to those that it may be. */
function possibleFamilies(ensembles: readonly Ensemble[]): Map<string, Set<string>> {
  const familyOf = new Map(ensembles.map(({ identity, family }) => [identity, family]));
  const possible = new Map(ensembles.map(({ family }) => [family, new Set([family])]));
  for (const { family, doubts, lookalikes } of ensembles)
    for (const other of [...doubts, ...lookalikes].flatMap((identity) => familyOf.get(identity) ?? [])) {
      possible.get(family)!.add(other);
      possible.get(other)!.add(family);
    }
  return possible;
}

/** A cluster whose members have not answered yet could be any ensemble. */
function heirsOf(ensembles: readonly Ensemble[], ids: ReadonlySet<string>): Heirs[] {
  const possible = possibleFamilies(ensembles);
  const groups = new Map<string, Heirs>();
  for (const { key, chroot, family, isChecked } of ensembles) {
    if (!ids.has(key)) continue;
    const name = `${isChecked ? family : ''} ${chroot}`;
    if (!groups.has(name)) {
      const families = possible.get(family)!;
      const sources = isChecked ? ensembles.filter((one) => families.has(one.family)) : ensembles;
      groups.set(name, { ids: [], chroot, sources });
    }
    groups.get(name)!.ids.push(key);
  }
  return [...groups.values()];
}

function inherited(rule: RuleScope, { ids, chroot, sources }: Heirs): (RuleScope & { isInherited: true })[] {
  const chroots = new Set(sources.filter((one) => guards(rule, one)).map((one) => one.chroot));
  return [...chroots].flatMap((from) => {
    const isAlike = from === chroot || rule.paths === null;
    const clusters = isAlike ? ids.filter((id) => !guards(rule, { names: [id], chroot })) : ids;
    const paths = (rule.paths ?? [wholeTree]).flatMap((pattern) => rebased(pattern, from, chroot) ?? []);
    return clusters.length === 0 || paths.length === 0 ? [] : [{ clusters, paths, isInherited: true }];
  });
}

/** `ids` are those of the configured clusters. Replaces the rules that an earlier call has added. */
export function withInheritedRules(
  access: AccessSettings,
  ensembles: readonly Ensemble[],
  ids: ReadonlySet<string>,
): AccessSettings {
  if (access.masked.length + access.approval.length === 0) return access;
  const heirs = heirsOf(ensembles, ids);
  const extended = (rules: readonly RuleScope[]): RuleScope[] => [
    ...rules.filter((rule) => !('isInherited' in rule)),
    ...rules.filter(isConfigured).flatMap((rule) => heirs.flatMap((group) => inherited(rule, group))),
  ];
  return { ...access, masked: extended(access.masked), approval: extended(access.approval) };
}
