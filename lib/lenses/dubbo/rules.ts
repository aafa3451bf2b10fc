import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { readEach } from '../lists';
import { changedAt, createdAt, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';
import type { Entry } from './entries';
import type { Interface } from './read-interface';

/**
 * Reports the rules that disable providers: URLs in `configurators`, and YAML in the configuration centre, at
 * `config/<group>/<application>.configurators`. Weight 0 disables nothing: if all providers have it, all are called.
 */

/** A top-level `enabled: false` disables the whole rule. */
export const isInForce = (text: string): boolean => !/^enabled:\s*false\b/m.test(text);
const switchesOff = (text: string): boolean => /^[ \t-]+disabled:\s*['"]?true['"]?\s*$/m.test(text);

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
  return found.map(({ path, stat }) => {
    const key = nodeName(path).slice(0, -'.configurators'.length);
    return {
      kind: `rule ${path}`,
      subject: { name: `rule for ${key}` },
      tone: 'warn',
      is: say(`A rule for ${shorten(key)} disables providers`, `${shorten(key)} 的规则禁用了提供者`),
      next: say(
        'If it was only for maintenance, disable the rule in Dubbo Admin.',
        '如果只是维护时临时禁用，请在 Dubbo Admin 中停用这条规则。',
      ),
      since: changedAt(stat),
      command: null,
      path,
      from: [path],
    };
  });
}

const isDisabled = ({ protocol, parameters }: Entry): boolean =>
  protocol === 'override' && parameters.get('enabled') !== 'false' && parameters.get('disabled') === 'true';

export async function overrideFindings(
  reader: LensReader,
  interfaces: readonly Interface[],
): Promise<Finding[]> {
  const rules = interfaces.flatMap(({ name, overrides }) => overrides.map((rule) => ({ name, rule })));
  const found = rules.filter(({ rule }) => isDisabled(rule));
  const [first] = found;
  if (first === undefined) return [];
  const [stat = null] = await reader.someStats([first.rule.path]);
  const names = listSome([...new Set(found.map(({ name }) => name))]);
  return [
    {
      kind: 'override',
      tone: 'warn',
      is: say(`A rule disables providers of ${names.en}`, `有规则禁用了 ${names.zh} 的提供者`),
      next: say(
        'If it was only for maintenance, remove the rule in Dubbo Admin, or delete its znode.',
        '如果只是维护时临时禁用，请在 Dubbo Admin 中删除规则，或删除规则节点。',
      ),
      since: stat === null ? null : createdAt(stat),
      command: null,
      path: first.rule.path,
      from: found.map(({ rule }) => rule.path),
    },
  ];
}
