import type { RuleKind } from '@/lib/api/applications/dubbo-verdicts';
import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { defaultRootOf } from './applications';
import { parameterOf, type Entry } from './entries';
import type { Interface } from './read-interface';

/** Finds the rules that can apply to an interface, by their names alone. */

export interface RuleLink {
  readonly kind: RuleKind;
  readonly path: string;
}

type Side = 'providers' | 'consumers';

/** The endings of names in the configuration centre, and whose application such a rule is named after. */
const endings: readonly (readonly [string, RuleKind, readonly Side[]])[] = [
  ['.configurators', 'override', ['providers', 'consumers']],
  ['.condition-router', 'route', ['providers', 'consumers']],
  ['.tag-router', 'route', ['providers']],
  ['.script-router', 'route', ['providers']],
  ['.affinity-router', 'route', ['providers', 'consumers']],
  ['.MESHAPPRULE', 'route', ['providers']],
  ['.migration', 'migration', ['consumers']],
];
const groups = ['dubbo', 'DUBBO_SERVICEDISCOVERY_MIGRATION'];

const applicationsOf = (entries: readonly Entry[]): string[] =>
  entries.map((one) => parameterOf(one, 'application'));

/** `asker` is the application of a consumer that has no znode. */
export async function ruleLinksOf(
  reader: LensReader,
  root: string,
  one: Interface,
  asker: string,
): Promise<RuleLink[]> {
  const applications: Record<Side, ReadonlySet<string>> = {
    providers: new Set([
      ...applicationsOf(one.providers),
      ...one.instances.map(({ application }) => application),
    ]),
    consumers: new Set([...applicationsOf(one.consumers), asker]),
  };
  const kindOf = (name: string): RuleKind | undefined =>
    endings.find(([ending, , sides]) => {
      const key = name.slice(0, -ending.length);
      // The key of an interface is `[group*]interface[:version[:group]]`.
      const isOwn = key.split(/[*:]/).includes(one.name) || sides.some((side) => applications[side].has(key));
      return name.endsWith(ending) && key !== '' && isOwn;
    })?.[1];
  const links: RuleLink[] = [
    ...one.routers.map(({ path }) => ({ kind: 'route' as const, path })),
    ...one.overrides.map(({ path }) => ({ kind: 'override' as const, path })),
  ];
  for (const centre of new Set([root, defaultRootOf(root)]))
    for (const parent of groups.map((group) => joinPath(centre, `config/${group}`)))
      for (const name of await reader.someChildren(parent)) {
        const kind = kindOf(name);
        if (kind !== undefined) links.push({ kind, path: joinPath(parent, name) });
      }
  return links;
}
