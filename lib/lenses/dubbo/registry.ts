import { joinPath } from '@/lib/protocol/path';
import { harmless } from '../command';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { groupBy } from '@/lib/base/group-by';
import { createdAt } from '../values';
import { applicationPaths } from './applications';
import { ruleFindings } from './rules';
import { counted, listSome, figure, shorten } from '../phrases';

/** Dubbo's registry by interface (ZookeeperRegistry.java). The data is in the znode names, which are encoded URLs. */

const interfacesMax = 1_000;
export const categories = ['providers', 'consumers', 'configurators', 'routers'] as const;

interface Entry {
  readonly path: string;
  readonly protocol: string;
  readonly address: string;
  readonly parameters: URLSearchParams;
}

interface Interface {
  readonly name: string;
  readonly path: string;
  readonly providers: readonly Entry[];
  readonly consumers: readonly Entry[];
  readonly overrides: readonly Entry[];
  /** The addresses of the providers, whether they are registered by interface or by application. */
  readonly addresses: readonly string[];
  /** The counts include lists that are too long to read. */
  readonly providerCount: number;
  readonly consumerCount: number;
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Parses a name such as `dubbo%3A%2F%2F10.0.0.1%3A20880%2Fcom.shop.Stock%3Fversion%3D1`. */
function entryOf(parent: string, name: string): Entry | null {
  const text = decoded(name);
  const match = /^([\w+.-]+):\/\/([^/?]*)[^?]*(?:\?(.*))?$/s.exec(text);
  if (match === null) return null;
  return {
    path: joinPath(parent, name),
    protocol: match[1]!,
    address: match[2]!,
    parameters: new URLSearchParams(match[3] ?? ''),
  };
}

async function readInterface(reader: LensReader, root: string, encoded: string): Promise<Interface | null> {
  const path = joinPath(root, encoded);
  const name = decoded(encoded);
  const own = (await reader.children(path)) ?? [];
  const entriesIn = async (category: string): Promise<Entry[]> => {
    const parent = joinPath(path, category);
    const names = own.includes(category) ? await reader.children(parent) : [];
    return (names ?? []).flatMap((one) => entryOf(parent, one) ?? []);
  };
  const countAt = async (paths: readonly string[]): Promise<number> =>
    (await reader.stats(paths)).reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0);
  if (!own.some((category) => category === 'providers' || category === 'consumers')) return null;
  const [providers = [], consumers = [], overrides = []] = await Promise.all(
    ['providers', 'consumers', 'configurators'].map(entriesIn),
  );
  const direct = await countAt([joinPath(path, 'providers')]);
  const applications = direct > 0 ? [] : await applicationPaths(reader, root, name);
  const instances = await Promise.all(applications.map((at) => reader.children(at)));
  return {
    name,
    path,
    providers,
    consumers,
    overrides,
    addresses: [...providers.map(({ address }) => address), ...instances.flatMap((names) => names ?? [])],
    providerCount: direct + (await countAt(applications)),
    consumerCount: await countAt([joinPath(path, 'consumers')]),
  };
}

const isUnserved = ({ providerCount, consumerCount }: Interface): boolean =>
  providerCount === 0 && consumerCount > 0;

const isDisabled = ({ protocol, parameters }: Entry): boolean =>
  protocol === 'override' && (parameters.get('disabled') === 'true' || parameters.get('weight') === '0');

function unserved(interfaces: readonly Interface[]): Finding[] {
  const found = interfaces.filter(isUnserved);
  const [first] = found;
  if (first === undefined) return [];
  const names = listSome(found.map(({ name }) => name));
  const addresses = new Set(found.flatMap((one) => one.consumers.map(({ address }) => address)));
  const consumers = Math.max(addresses.size, first.consumerCount);
  return [
    {
      kind: 'unserved',
      tone: 'danger',
      is: say(
        `${names.en} ${found.length === 1 ? 'has' : 'have'} no provider, and ${counted(consumers, 'consumer needs', 'consumers need')} one`,
        `${names.zh} 没有提供者，而有 ${figure(consumers).zh} 个消费者需要它`,
      ),
      next: say(
        'Start the application that provides it, and read its log.',
        '请启动提供该服务的程序，并查看其日志。',
      ),
      since: null,
      command: null,
      path: joinPath(first.path, 'providers'),
      isBrief: true,
    },
  ];
}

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
      is: say(`A rule disables providers of ${names.en}`, `有规则停用了 ${names.zh} 的提供者`),
      next: say(
        'If it was only for maintenance, remove the rule in Dubbo Admin, or delete its znode.',
        '如果只是为了维护，请在 Dubbo Admin 中移除该规则，或删除其 znode。',
      ),
      since: stat === null ? null : createdAt(stat),
      command: null,
      path: first.rule.path,
    },
  ];
}

/** After a quick restart, the old registration stays until its session expires. */
function duplicates(interfaces: readonly Interface[]): Finding[] {
  const found = interfaces.flatMap(({ providers }) => {
    const keyOf = ({ address, parameters }: Entry) =>
      [address, parameters.get('version'), parameters.get('group')].join(' ');
    const groups = groupBy(providers, keyOf);
    return [...groups.values()].filter(
      (own) =>
        new Set(own.map(({ parameters }) => parameters.get('timestamp'))).size > 1 &&
        new Set(own.map(({ protocol }) => protocol)).size === 1,
    );
  });
  const [first] = found;
  if (first === undefined) return [];
  const names = listSome([...new Set(found.map(([one]) => one!.address))]);
  return [
    {
      kind: 'twice',
      tone: 'note',
      is: say(`Providers are registered twice: ${names.en}`, `提供者重复注册：${names.zh}`),
      next: say(
        'They were restarted, and the old entry is removed when its session expires. Consumers may get errors until then.',
        '它们已重启，旧条目会在其会话过期后消失。在此之前消费者可能会遇到错误。',
      ),
      since: null,
      command: null,
      path: first[0]!.path,
      isBrief: true,
    },
  ];
}

function interfaceTable(interfaces: readonly Interface[]): Report['tables'][number] {
  const versions = ({ providers }: Interface) =>
    [...new Set(providers.map(({ parameters }) => parameters.get('version') ?? ''))].filter(
      (text) => text !== '',
    );
  const rank = (one: Interface): number => (isUnserved(one) ? 0 : 1);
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
    rows: [...interfaces]
      .sort((left, right) => rank(left) - rank(right))
      .slice(0, 200)
      .map((one): Cell[] => [
        { text: one.name, path: one.path },
        { text: figure(one.providerCount), tone: rank(one) === 0 ? 'danger' : undefined },
        { text: figure(one.consumerCount) },
        { text: versions(one).join(', ') },
        { text: String(one.overrides.length) },
      ]),
  };
}

export async function registryReport(reader: LensReader, root: string): Promise<Report | null> {
  const names = ((await reader.children(root)) ?? []).filter(
    (name) => !['config', 'mapping', 'metadata'].includes(name),
  );
  const read = await Promise.all(
    names.slice(0, interfacesMax).map((name) => readInterface(reader, root, name)),
  );
  const interfaces = read.filter((one) => one !== null);
  const isDubbo = interfaces.some(({ providers, consumers }) => providers.length + consumers.length > 0);
  if (!isDubbo) return null;
  const providers = new Set(interfaces.flatMap((one) => one.addresses));
  return {
    title: root,
    facts: [
      { name: 'interfaces', label: say('Interfaces', '接口'), value: figure(interfaces.length), path: root },
      { name: 'providers', label: say('Provider addresses', '提供者地址'), value: figure(providers.size) },
      {
        name: 'unserved',
        label: say('Without a provider', '没有提供者'),
        value: figure(interfaces.filter(isUnserved).length),
      },
    ],
    findings: [
      ...unserved(interfaces),
      ...(await overridden(reader, interfaces)),
      ...(await ruleFindings(reader, root)),
      ...duplicates(interfaces),
    ],
    tables: [interfaceTable(interfaces)],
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
          'Without this znode, consumers stop calling this provider, although it is still running. To take it out of service, run the QoS command on its host:',
          '消费者将不再调用此提供者，尽管它仍在运行。要让它下线，请在其主机上执行 QoS 命令：',
        ),
        command: harmless(`echo offline | nc localhost 22222`),
      },
      {
        at: `${root}/**`,
        tone: 'warn',
        text: say(
          `Dubbo consumers find their providers and rules here (${shorten(root)}).`,
          `Dubbo 的消费者在此（${shorten(root)}）查找提供者和规则。`,
        ),
        command: null,
      },
    ],
  };
}
