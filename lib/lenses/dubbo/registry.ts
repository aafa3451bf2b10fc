import { dubboFolders } from '@/lib/base/registry-filter';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { readEach } from '../lists';
import { createdAt } from '../values';
import { readMappedOnly, servicesOf } from './applications';
import type { Directory } from './directory';
import type { Entry } from './entries';
import { isUnserved, registrationFindings, unservedFindings, type Interface } from './providers';
import { directoryOf } from './read-directory';
import { readInterface } from './read-interface';
import { routeFindings, ruleFindings } from './rules';
import { atLeast, listSome, figure, shorten } from '../phrases';

/** Dubbo's registry by interface (ZookeeperRegistry.java). The data is in the znode names, which are encoded URLs. */

/** From this size on, a watch reports the changes, so the registry is not read in each round. */
const watchThreshold = { interfaces: 50, providers: 300 };

const isDisabled = ({ protocol, parameters }: Entry): boolean =>
  protocol === 'override' &&
  parameters.get('enabled') !== 'false' &&
  (parameters.get('disabled') === 'true' || parameters.get('weight') === '0');

async function overridden(reader: LensReader, interfaces: readonly Interface[]): Promise<Finding[]> {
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

function interfaceTable({ interfaces, from }: Directory): Report['tables'][number] {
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
    from,
    rows: interfaces.slice(0, 200).map((one): Cell[] => [
      { text: one.name, path: one.path },
      {
        text: (one.isPartial ? atLeast : figure)(one.providers),
        tone: one.isUnserved ? 'danger' : undefined,
      },
      { text: (one.isPartial ? atLeast : figure)(one.consumers) },
      { text: one.versions.join(', ') },
      { text: String(one.rules) },
    ]),
  };
}

/** An unread list may have URLs. */
const isRegistered = ({ providers, consumers, isPartial }: Interface): boolean =>
  isPartial || providers.length + consumers.length > 0;

async function readInterfaces(reader: LensReader, root: string): Promise<Interface[]> {
  const names = (await reader.someChildren(root)).filter((name) => !dubboFolders.includes(name));
  const read = (part: readonly string[]) =>
    readEach(reader, part, (name) => readInterface(reader, root, name));
  const follow = async (): Promise<void> => {
    await reader.follow(root);
    if (root !== '/') await reader.follow(servicesOf(root));
  };
  const first = await read(names.slice(0, watchThreshold.interfaces));
  if (first.length > 0 && names.length > watchThreshold.interfaces) await follow();
  const interfaces = [...first, ...(await read(names.slice(watchThreshold.interfaces)))];
  const providers = interfaces.reduce((sum, one) => sum + one.providers.length, 0);
  if (providers >= watchThreshold.providers) await follow();
  return interfaces;
}

async function namesOf(reader: LensReader, interfaces: readonly Interface[]): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for (const { providers, consumers } of interfaces) {
    for (const { path, address } of [...providers, ...consumers]) names.set(path, address);
    await reader.yieldIfDue();
  }
  return names;
}

export async function registryReport(reader: LensReader, root: string): Promise<Report | null> {
  const interfaces = await readInterfaces(reader, root);
  if (!interfaces.some(isRegistered)) return null;
  const providers = new Set(interfaces.flatMap((one) => one.addresses));
  const mapped = await readMappedOnly(reader, root, new Set(interfaces.map(({ name }) => name)));
  const directory = await directoryOf(reader, root, interfaces, mapped);
  const { from } = directory;
  return {
    title: root,
    directory,
    facts: [
      {
        name: 'interfaces',
        label: say('Interfaces', '接口'),
        value: figure(interfaces.length),
        path: root,
        from: (path) =>
          path === root || (parentPath(path) === root && !dubboFolders.includes(nodeName(path))),
      },
      {
        name: 'providers',
        label: say('Provider addresses', '提供者地址'),
        value: figure(providers.size),
        from,
      },
      {
        name: 'unserved',
        label: say('Without a provider', '无提供者'),
        value: figure(interfaces.filter(isUnserved).length),
        from,
      },
    ],
    findings: [
      ...unservedFindings(interfaces),
      ...routeFindings(interfaces),
      ...(await overridden(reader, interfaces)),
      ...(await ruleFindings(reader, root)),
      ...(await registrationFindings(reader, interfaces)),
    ],
    tables: [interfaceTable(directory)],
    names: await namesOf(reader, interfaces),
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
