import { dubboFolders } from '@/lib/api/applications/registry-filter';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import { say, type Cell, type LensReader, type Report } from '../lens';
import { readEach } from '../lists';
import { atLeast, figure, shorten } from '../phrases';
import { Applications, servicesOf } from './applications';
import type { Directory } from './directory';
import { withOtherRegistries } from './other-registries';
import { outageFindings } from './outages';
import { followOwners } from './owners';
import type { Owners } from './ownership';
import { registrationFindings } from './providers';
import { directoryOf } from './read-directory';
import { isUnserved, readInterface, type Interface } from './read-interface';
import { overrideFindings, ruleFindings } from './rules';
import { unservedFindings } from './unserved';

/** A Dubbo registry: the interfaces with a znode of their own (ZookeeperRegistry.java), and those that only `mapping` names. */

/** From this size on, a watch reports the changes, so the registry is not read in each round. */
const watchThreshold = { interfaces: 50, providers: 300 };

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

/** An unread list may have URLs. An unread mapping says nothing, because other programs have such a folder too. */
const isRegistered = ({ providers, instances, consumers, isPartial, isMappedOnly }: Interface): boolean =>
  (isPartial && !isMappedOnly) || providers.length + instances.length + consumers.length > 0;

async function readInterfaces(reader: LensReader, root: string): Promise<Interface[]> {
  const applications = new Applications(reader, root);
  const follow = async (): Promise<void> => {
    await reader.follow(root);
    if (root !== '/') await reader.follow(servicesOf(root));
  };
  const readAll = async (names: readonly string[], isMappedOnly: boolean): Promise<Interface[]> => {
    const read = (part: readonly string[]) =>
      readEach(reader, part, async (name) => {
        const own = await readInterface(applications, name, { isMappedOnly });
        return own && withOtherRegistries(applications, name, own);
      });
    const first = await read(names.slice(0, watchThreshold.interfaces));
    const isLikely = isMappedOnly ? first.some(isRegistered) : first.length > 0;
    if (isLikely && names.length > watchThreshold.interfaces) await follow();
    return [...first, ...(await read(names.slice(watchThreshold.interfaces)))];
  };
  const names = (await reader.someChildren(root)).filter((name) => !dubboFolders.includes(name));
  const own = await readAll(names, false);
  const known = new Set(own.map(({ name }) => name));
  const mapped = (await reader.someChildren(joinPath(root, 'mapping'))).filter((name) => !known.has(name));
  const interfaces = [...own, ...(await readAll(mapped.map(encodeURIComponent), true))];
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

export async function registryReport(
  reader: LensReader,
  root: string,
  wasSeen: boolean,
  earlier: Owners | undefined,
): Promise<Report | null> {
  const interfaces = await readInterfaces(reader, root);
  // A registry whose applications have all stopped has only empty lists.
  const isKnown = interfaces.some(
    ({ isMappedOnly }) => (wasSeen && isMappedOnly) || (earlier?.missed.size ?? 0) > 0,
  );
  if (!interfaces.some(isRegistered) && !isKnown) return null;
  const providers = new Set(interfaces.flatMap((one) => one.addresses));
  const directory = await directoryOf(reader, root, interfaces);
  const { from } = directory;
  // A role's part cannot show whether an application runs, so the reading of the whole registry decides.
  const isDecided =
    reader.withoutRole() !== reader && interfaces.every(({ name }) => earlier?.interfaces.has(name));
  const owners = (isDecided ? earlier : undefined) ?? followOwners(interfaces, earlier, reader.now);
  const empty = new Set(
    interfaces.flatMap((one) => (one.providerCount === 0 && !one.isPartial ? one.name : [])),
  );
  return {
    title: root,
    directory,
    owners,
    serving: owners.running,
    isGone: (subject) => empty.has(subject),
    facts: [
      {
        name: 'interfaces',
        label: say('Interfaces', '接口'),
        value: figure(interfaces.length),
        path: root,
        from: (path) =>
          path === root ||
          path === joinPath(root, 'mapping') ||
          (parentPath(path) === root && !dubboFolders.includes(nodeName(path))),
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
      ...outageFindings(interfaces, owners, reader.mayRead),
      ...unservedFindings(interfaces, owners),
      ...(await overrideFindings(reader, interfaces)),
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
