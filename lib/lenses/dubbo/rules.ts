import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { changedAt, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';

/** Rules of the configuration centre (TreePathDynamicConfiguration.java): `config/<group>/<application>.configurators`, as YAML. */

const groupsMax = 20;
const rulesMax = 500;

/** A top-level `enabled: false` disables the whole rule. */
const isInForce = (text: string): boolean => !/^enabled:\s*false\b/m.test(text);
const switchesOff = (text: string): boolean =>
  /^[ \t-]+(?:disabled:\s*['"]?true|weight:\s*['"]?0)['"]?\s*$/m.test(text);

export async function ruleFindings(reader: LensReader, root: string): Promise<Finding[]> {
  const parent = joinPath(root, 'config');
  const groups = ((await reader.children(parent)) ?? [])
    .slice(0, groupsMax)
    .map((name) => joinPath(parent, name));
  const lists = await Promise.all(groups.map((group) => reader.children(group)));
  const paths = groups.flatMap((group, index) =>
    (lists[index] ?? [])
      .filter((name) => name.endsWith('.configurators'))
      .map((name) => joinPath(group, name)),
  );
  const rules = (await reader.znodes(paths.slice(0, rulesMax))).filter((znode) => znode !== null);
  const found = rules.filter((znode) => isInForce(utf8Text(znode)) && switchesOff(utf8Text(znode)));
  const [first] = found;
  if (first === undefined) return [];
  const names = listSome(
    found.map(({ path }) => shorten(path.slice(path.lastIndexOf('/') + 1, -'.configurators'.length))),
  );
  return [
    {
      kind: 'rule',
      tone: 'warn',
      is: say(`A rule for ${names.en} disables providers`, `针对 ${names.zh} 的规则停用了提供者`),
      next: say(
        'If it was only for maintenance, disable the rule in Dubbo Admin.',
        '如果只是为了维护，请在 Dubbo Admin 中停用该规则。',
      ),
      since: changedAt(first.stat),
      command: null,
      path: first.path,
    },
  ];
}
