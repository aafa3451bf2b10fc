import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { readEach } from '../lists';
import { changedAt, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';
import { firstFindings } from '../references';
import { decoded, isEnabled, parameterOf, type Entry } from './entries';
import type { Interface } from './providers';

/** Rules of the configuration centre (TreePathDynamicConfiguration.java): `config/<group>/<application>.configurators`, as YAML. */

/** A top-level `enabled: false` disables the whole rule. */
export const isInForce = (text: string): boolean => !/^enabled:\s*false\b/m.test(text);
const switchesOff = (text: string): boolean =>
  /^[ \t-]+(?:disabled:\s*['"]?true|weight:\s*['"]?0)['"]?\s*$/m.test(text);

export async function ruleFindings(reader: LensReader, root: string): Promise<Finding[]> {
  const parent = joinPath(root, 'config');
  const groups = (await reader.someChildren(parent)).map((name) => joinPath(parent, name));
  const lists = await readEach(reader, groups, async (group) =>
    (await reader.someChildren(group))
      .filter((name) => name.endsWith('.configurators'))
      .map((name) => joinPath(group, name)),
  );
  const rules = (await reader.someZnodes(lists.flat())).flatMap((znode) => znode ?? []);
  const found = rules.filter((znode) => isInForce(utf8Text(znode)) && switchesOff(utf8Text(znode)));
  const [first] = found;
  if (first === undefined) return [];
  const names = listSome(found.map(({ path }) => shorten(nodeName(path).slice(0, -'.configurators'.length))));
  return [
    {
      kind: 'rule',
      tone: 'warn',
      is: say(`A rule for ${names.en} disables providers`, `${names.zh} 的规则禁用了提供者`),
      next: say(
        'If it was only for maintenance, disable the rule in Dubbo Admin.',
        '如果只是维护时临时禁用，请在 Dubbo Admin 中停用这条规则。',
      ),
      since: changedAt(first.stat),
      command: null,
      path: first.path,
      from: found.map(({ path }) => path),
    },
  ];
}

/**
 * Understands the two condition rules that can leave all consumers without a provider (ConditionRouter.java): one that
 * allows none, and a forced one whose hosts have none.
 */
function blocksAll(rule: Entry, { addresses }: Interface): boolean {
  const text = decoded(parameterOf(rule, 'rule')).replace(/(?:consumer|provider)\./g, '');
  const [when = '', then] = text.split('=>').map((part) => part.trim());
  const isForAll = ['', 'true'].includes(when) && ['', '0.0.0.0'].includes(rule.address);
  if (!isEnabled(rule) || then === undefined || !isForAll) return false;
  if (then === '' || then === 'false') return true;
  const hosts = /^host\s*=\s*([\w.,\s-]+)$/.exec(then)?.[1]?.split(',');
  return (
    parameterOf(rule, 'force') === 'true' &&
    hosts?.some((host) => addresses.some((address) => address.startsWith(`${host.trim()}:`))) === false
  );
}

export function routeFindings(interfaces: readonly Interface[]): Finding[] {
  const findings = interfaces.flatMap((one): Finding[] => {
    const isListed = one.areProvidersRead && one.addresses.length > 0 && one.consumerCount > 0;
    const rule = isListed ? one.routers.find((router) => blocksAll(router, one)) : undefined;
    if (rule === undefined) return [];
    const [name, text] = [shorten(one.name, 200), shorten(decoded(parameterOf(rule, 'rule')))];
    return [
      {
        kind: `route ${one.name}`,
        tone: 'warn',
        is: say(
          `A routing rule of ${name} matches no provider: ${text}`,
          `${name} 的路由规则匹配不到提供者：${text}`,
        ),
        next: say(
          'Calls that it applies to fail. Correct or disable the rule in Dubbo Admin.',
          '命中这条规则的调用会失败。请在 Dubbo Admin 中修改或停用规则。',
        ),
        since: null,
        command: null,
        path: rule.path,
        from: one.sources,
        isBrief: true,
      },
    ];
  });
  return firstFindings(findings, 5);
}
