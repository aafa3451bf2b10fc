import 'server-only';
import type { Override } from '@/lib/api/instances';
import { childrenPageMax, instanceBytesMax, overridesMax } from '@/lib/api/limits';
import { decoded } from '@/lib/lenses/dubbo/entries';
import { dubboInstanceOf } from '@/lib/lenses/dubbo/instance';
import { isRuleFor, overrideOfName, overridesOfValue } from '@/lib/lenses/dubbo/overrides';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { ifReadable, readUpTo, valueTextOf, type TreeReader } from './rows';

/** Enough to find the few applications that provide one service. */
const sampledNames = 200;

/** Checks the number of children first, because a note about overrides is not worth requesting an oversize list. */
async function namesAt(tree: TreeReader, path: string): Promise<readonly string[]> {
  const found = await ifReadable(() => tree.stats(parentPath(path), [nodeName(path)]));
  const count = found?.children[0]?.stat?.numChildren ?? 0;
  if (count === 0 || count > childrenPageMax) return [];
  const list = await ifReadable(() => tree.children({ path, offset: 0, limit: childrenPageMax, filter: '' }));
  return list?.names ?? [];
}

/**
 * Returns the rules that the caller can see for these children, or undefined unless they are Dubbo's providers. Rules are
 * beside the providers, or since Dubbo 2.7 in the configuration centre.
 */
export async function readOverrides(
  tree: TreeReader,
  path: string,
  names: readonly string[],
): Promise<Override[] | undefined> {
  const step = Math.ceil(names.length / sampledNames);
  const providers = names
    .flatMap((name, index) => (index % step === 0 ? (dubboInstanceOf(path, name) ?? []) : []))
    .filter(({ kind }) => kind === 'dubboProvider');
  if (providers.length === 0 || path === '/') return undefined;
  const service = parentPath(path);
  const applications = new Set(providers.flatMap(({ fields }) => fields['application'] ?? []));
  const root = service === '/' ? service : parentPath(service);
  // The configuration centre has its own root, which stays /dubbo if the registry has another one.
  const centres = new Set([root, joinPath(root === '/' ? root : parentPath(root), 'dubbo')]);
  const inCentre = async (centre: string): Promise<Override[]> => {
    const parent = joinPath(centre, 'config/dubbo');
    const rules = (await namesAt(tree, parent))
      .filter((name) => isRuleFor(name, decoded(nodeName(service)), applications))
      .slice(0, overridesMax)
      .map((name) => joinPath(parent, name));
    const found = await Promise.all(
      rules.map(async (rule) =>
        overridesOfValue(rule, valueTextOf(await readUpTo(tree, rule, instanceBytesMax))),
      ),
    );
    return found.flat();
  };
  const beside = joinPath(service, 'configurators');
  const found = await Promise.all([
    namesAt(tree, beside).then((rules) => rules.map((name) => overrideOfName(beside, name))),
    ...[...centres].map(inCentre),
  ]);
  return found
    .flat()
    .filter((one) => one !== null)
    .slice(0, overridesMax);
}
