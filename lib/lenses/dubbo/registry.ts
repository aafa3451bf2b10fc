import { dubboFolders } from '@/lib/base/registry-filter';
import { joinPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { createdAt } from '../values';
import { applicationPaths, readInstances, readMappedOnly } from './applications';
import type { InterfaceSummary } from './directory';
import { decoded, entryOf, serves, variantOf, type Entry } from './entries';
import { isUnserved, registrationFindings, unservedFindings, type Interface } from './providers';
import { directoryOf } from './read-directory';
import { routeFindings, ruleFindings } from './rules';
import { listSome, figure, shorten } from '../phrases';

/** Dubbo's registry by interface (ZookeeperRegistry.java). The data is in the znode names, which are encoded URLs. */

const interfacesMax = 1_000;
export const categories = ['providers', 'consumers', 'configurators', 'routers'] as const;

/** Hundreds of providers and consumers have only a few variants, so each variant is compared once. */
function unmatchedOf(providers: readonly Entry[], consumers: readonly Entry[]): Entry[] {
  const offers = [...new Map(providers.map((one) => [variantOf(one, true), one])).values()];
  return consumers.filter((consumer) => !offers.some((provider) => serves(provider, consumer)));
}

async function readInterface(reader: LensReader, root: string, encoded: string): Promise<Interface | null> {
  const path = joinPath(root, encoded);
  const name = decoded(encoded);
  const own = (await reader.children(path)) ?? [];
  let hasLongList = false;
  const entriesIn = async (category: string): Promise<Entry[]> => {
    const parent = joinPath(path, category);
    const names = own.includes(category) ? await reader.children(parent) : [];
    hasLongList ||= names === null && (category === 'providers' || category === 'consumers');
    return (names ?? []).flatMap((one) => entryOf(parent, one) ?? []);
  };
  const countAt = async (paths: readonly string[]): Promise<number> =>
    (await reader.stats(paths)).reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0);
  if (!own.some((category) => category === 'providers' || category === 'consumers')) return null;
  const [providers = [], consumers = [], overrides = [], routers = []] = await Promise.all(
    categories.map(entriesIn),
  );
  const direct = await countAt([joinPath(path, 'providers')]);
  const unmatched = direct > 0 && providers.length === direct ? unmatchedOf(providers, consumers) : [];
  const applications = direct > 0 && unmatched.length === 0 ? [] : await applicationPaths(reader, root, name);
  const { instances, isPartial } = await readInstances(reader, applications);
  const listed = new Set(providers.map(({ address }) => address));
  // The znodes do not show the versions of an instance that is registered only by application.
  const others = instances.filter(({ address }) => !listed.has(address));
  const isKnown = others.length === 0 && !isPartial;
  return {
    name,
    path,
    providers,
    consumers,
    overrides,
    routers,
    unmatched: isKnown ? unmatched : [],
    addresses: [...listed, ...others.map(({ address }) => address)],
    instances: others,
    isPartial: isPartial || hasLongList,
    providerCount: direct > 0 ? direct + others.length : await countAt(applications),
    consumerCount: await countAt([joinPath(path, 'consumers')]),
  };
}

const isDisabled = ({ protocol, parameters }: Entry): boolean =>
  protocol === 'override' &&
  parameters.get('enabled') !== 'false' &&
  (parameters.get('disabled') === 'true' || parameters.get('weight') === '0');

async function overridden(reader: LensReader, interfaces: readonly Interface[]): Promise<Finding[]> {
  const rules = interfaces.flatMap(({ name, overrides }) => overrides.map((rule) => ({ name, rule })));
  const found = rules.filter(({ rule }) => isDisabled(rule));
  const [first] = found;
  if (first === undefined) return [];
  const [stat = null] = await reader.stats([first.rule.path]);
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
    },
  ];
}

function interfaceTable(interfaces: readonly InterfaceSummary[]): Report['tables'][number] {
  return {
    name: 'interfaces',
    label: say('Interfaces', '接口'),
    columns: [
      say('Interface', '接口'),
      say('Providers', '提供者'),
      say('Consumers', '消费者'),
      say('Versions', '版本'),
      say('Rules', '规则'),
    ],
    total: interfaces.length,
    rows: interfaces
      .slice(0, 200)
      .map((one): Cell[] => [
        { text: one.name, path: one.path },
        { text: figure(one.providers), tone: one.isUnserved ? 'danger' : undefined },
        { text: figure(one.consumers) },
        { text: one.versions.join(', ') },
        { text: String(one.rules) },
      ]),
  };
}

export async function registryReport(reader: LensReader, root: string): Promise<Report | null> {
  const names = ((await reader.children(root)) ?? []).filter((name) => !dubboFolders.includes(name));
  const read = await Promise.all(
    names.slice(0, interfacesMax).map((name) => readInterface(reader, root, name)),
  );
  const interfaces = read.filter((one) => one !== null);
  const isDubbo = interfaces.some(({ providers, consumers }) => providers.length + consumers.length > 0);
  if (!isDubbo) return null;
  const providers = new Set(interfaces.flatMap((one) => one.addresses));
  const mapped = await readMappedOnly(reader, root, new Set(interfaces.map(({ name }) => name)));
  const directory = await directoryOf(reader, interfaces, mapped);
  return {
    title: root,
    directory,
    facts: [
      { name: 'interfaces', label: say('Interfaces', '接口'), value: figure(interfaces.length), path: root },
      { name: 'providers', label: say('Provider addresses', '提供者地址'), value: figure(providers.size) },
      {
        name: 'unserved',
        label: say('Without a provider', '无提供者'),
        value: figure(interfaces.filter(isUnserved).length),
      },
    ],
    findings: [
      ...unservedFindings(interfaces),
      ...routeFindings(interfaces),
      ...(await overridden(reader, interfaces)),
      ...(await ruleFindings(reader, root)),
      ...(await registrationFindings(reader, interfaces)),
    ],
    tables: [interfaceTable(directory.interfaces)],
    names: new Map(
      interfaces
        .flatMap((one) => [...one.providers, ...one.consumers])
        .map(({ path, address }) => [path, address]),
    ),
    warnings: [
      {
        at: `${root}/*/providers/*`,
        tone: 'danger',
        text: say(
          'Without this znode, consumers stop calling this provider, even if it is running. To take it out of service, run the QoS command on its host:',
          '一旦缺少此节点，即使提供者仍在运行，消费者也不会再调用。如需下线，请在提供者所在主机上执行 QoS 命令：',
        ),
        command: harmless(`echo offline | nc localhost 22222`, always),
      },
      {
        at: `${root}/**`,
        tone: 'warn',
        text: say(
          `Dubbo consumers find their providers and rules here (${shorten(root)}).`,
          `这里是 Dubbo 的注册中心（${shorten(root)}），消费者从中获取提供者和规则。`,
        ),
        command: null,
      },
    ],
  };
}
