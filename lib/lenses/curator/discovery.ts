import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { harmless, shell } from '../command';
import { hostWithPort, registeredInstance, type RegisteredInstance } from '../instance';
import { say, type Cell, type Finding, type LensReader, type Memory, type Report, type Znode } from '../lens';
import { groupBy } from '@/lib/base/group-by';
import { createdAt, fieldsOf, jsonOf, numberOf, objectIn, textOf, utf8Text, type Fields } from '../values';
import { listSome, figure, shorten } from '../phrases';
import { loopbackFindings, persistentFindings } from '../references';
import { remember, unservedFindings } from './vanished';

/**
 * Curator's ServiceDiscovery: `<base>/<service>/<id>`, with JSON that repeats both names. Dubbo and Spring Cloud use it
 * too, even with the same base. The payload identifies them.
 */

export type Flavour = 'curator' | 'dubbo' | 'springcloud';

export interface Instance {
  readonly service: string;
  readonly path: string;
  readonly flavour: Flavour;
  readonly address: string;
  readonly host: string;
  /** Whether clients skip this instance. */
  readonly isOff: boolean;
  /** Curator registers it with an ephemeral znode. Static and permanent instances are persistent by design. */
  readonly isDynamic: boolean;
  readonly since: number;
  readonly session: bigint;
}

export interface Services {
  readonly instances: readonly Instance[];
  /** Services whose znode has no instance. */
  readonly empty: readonly string[];
  /** The children of the root, or null if there are too many to list. */
  readonly names: readonly string[] | null;
  readonly read: number;
}

const servicesMax = 500;
const instancesMax = 5_000;
const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;
const hostAndPort = /^[\w.[\]:-]+:\d{1,5}$/;

/** Instance ids are UUIDs by default. Dubbo uses addresses. */
export const looksLikeInstances = (names: readonly string[]): boolean =>
  names.length > 0 && names.every((name) => uuid.test(name) || hostAndPort.test(name));

/** The value of an instance repeats the last two names of its path. */
const isInstanceAt = (path: string, fields: Fields): boolean =>
  fields['id'] === nodeName(path) &&
  fields['name'] === nodeName(parentPath(path)) &&
  fields['registrationTimeUTC'] !== undefined;

/** Recognises an instance with any id. */
export const rootOfInstance =
  (flavour: Flavour) =>
  (leaf: Znode): string | null => {
    const text = utf8Text(leaf);
    const fields = text.includes('registrationTimeUTC') ? fieldsOf(jsonOf(text)) : null;
    const service = parentPath(leaf.path);
    return fields !== null &&
      service !== '/' &&
      isInstanceAt(leaf.path, fields) &&
      flavourOf(fields['payload']) === flavour
      ? parentPath(service)
      : null;
  };

function flavourOf(payload: unknown): Flavour {
  const fields = fieldsOf(payload);
  const type = textOf(fields?.['@class']) ?? '';
  const metadata = fieldsOf(fields?.['metadata']);
  if (
    type.startsWith('org.apache.dubbo') ||
    Object.keys(metadata ?? {}).some((key) => key.startsWith('dubbo.'))
  )
    return 'dubbo';
  return type.startsWith('org.springframework.cloud') ? 'springcloud' : 'curator';
}

const metadataOf = (fields: Fields): Fields => fieldsOf(fieldsOf(fields['payload'])?.['metadata']) ?? {};

function addressOf(fields: Fields): string {
  const port = numberOf(fields['port']) ?? numberOf(fields['sslPort']);
  return hostWithPort(textOf(fields['address']) ?? '', port);
}

/** Only Spring Cloud writes a status. */
const statusOf = (fields: Fields): string | null =>
  fields['enabled'] === false ? 'disabled' : textOf(metadataOf(fields)['instance_status']);

export function discoveredInstanceOf(path: string, fields: Fields): RegisteredInstance | null {
  if (!isInstanceAt(path, fields)) return null;
  const [address, metadata] = [addressOf(fields), metadataOf(fields)];
  return registeredInstance('discovery', address, numberOf(fields['registrationTimeUTC']), {
    id: nodeName(path) === address ? null : nodeName(path),
    sslPort: textOf(fields['sslPort']),
    status: statusOf(fields),
    zone: textOf(metadata['zone']),
    version: textOf(metadata['version']),
    weight: textOf(metadata['weight']),
  });
}

export async function readServices(reader: LensReader, root: string): Promise<Services> {
  const names = await reader.children(root);
  const read = (names ?? []).slice(0, servicesMax);
  const lists = await Promise.all(read.map((name) => reader.children(joinPath(root, name))));
  const entries = read.flatMap((service, index) =>
    (lists[index] ?? []).map((id) => ({ service, path: joinPath(root, `${service}/${id}`) })),
  );
  const znodes = await reader.znodes(entries.slice(0, instancesMax).map(({ path }) => path));
  const instances: Instance[] = [];
  const unreadable: typeof entries = [];
  for (const [index, znode] of znodes.entries()) {
    const { service, path } = entries[index]!;
    const fields = await objectIn({ text: reader.text }, znode);
    if (fields === null && (znode?.data.length ?? 0) > 0) unreadable.push({ service, path });
    if (znode === null || fields === null || !isInstanceAt(path, fields)) continue;
    instances.push({
      service,
      path,
      flavour: flavourOf(fields['payload']),
      isOff: (statusOf(fields) ?? 'UP') !== 'UP',
      isDynamic: (textOf(fields['serviceType']) ?? 'DYNAMIC').startsWith('DYNAMIC'),
      host: textOf(fields['address']) ?? '',
      address: addressOf(fields),
      since: createdAt(znode.stat),
      session: znode.stat.ephemeralOwner,
    });
  }
  const served = new Set(instances.map(({ service }) => service));
  const others = new Set(
    read.filter(
      (name, index) => lists[index]?.length && !served.has(name) && !looksLikeInstances(lists[index]),
    ),
  );
  for (const { service, path } of unreadable) if (!others.has(service)) reader.noteDamaged?.(path);
  // If other data shares the root, only a znode that once had children can be a service.
  const isShared = others.size > 0;
  const stats = await reader.stats(read.map((name) => joinPath(root, name)));
  const empty = read.filter(
    (_, index) => lists[index]?.length === 0 && !(isShared && stats[index]?.cversion === 0),
  );
  return { instances, empty, names, read: read.length };
}

function outOfService(instances: readonly Instance[]): Finding[] {
  const off = [...groupBy(instances, ({ service }) => service)].filter(([, own]) =>
    own.every(({ isOff }) => isOff),
  );
  const first = off[0]?.[1][0];
  if (first === undefined) return [];
  const names = listSome(off.map(([service]) => service));
  const endpoint = `http://${first.address}/actuator/serviceregistry`;
  return [
    {
      kind: 'off',
      tone: 'warn',
      is: say(`All instances of ${names.en} are out of service`, `${names.zh} 的所有实例都已下线`),
      next: say(
        'They are registered, but clients skip them. If maintenance is over, put them back into service.',
        '实例仍在注册中心，但客户端不会调用。如果维护已结束，请重新上线。',
      ),
      since: null,
      command:
        first.flavour === 'springcloud'
          ? harmless(shell`curl -H 'Content-Type: application/json' -d '{"status":"UP"}' ${endpoint}`, {
              'a session holds the instance': first.session !== 0n,
            })
          : null,
      path: first.path,
      isBrief: true,
    },
  ];
}

function sameHost(root: string, instances: readonly Instance[]): Finding[] {
  const byService = groupBy(instances, ({ service }) => service);
  const risky = [...byService].filter(
    ([, own]) => own.length > 1 && own[0]!.host !== '' && own.every(({ host }) => host === own[0]!.host),
  );
  // If all services run on one machine, as in tests, there is nothing to report.
  if (risky.length === 0 || new Set(instances.map(({ host }) => host)).size === 1) return [];
  const names = listSome(risky.map(([service]) => service));
  return [
    {
      kind: 'oneHost',
      tone: 'note',
      is: say(`All instances of ${names.en} run on one host`, `${names.zh} 的所有实例都在同一台主机上`),
      next: say(
        'If this host fails, the service is unavailable. Start an instance on another host.',
        '这台主机一旦故障，服务就不可用。请在其他主机上再启动一个实例。',
      ),
      since: null,
      command: null,
      path: joinPath(root, risky[0]![0]),
    },
  ];
}

const addressSettings: Readonly<Record<Flavour, string>> = {
  curator: 'ServiceInstance.address',
  dubbo: 'DUBBO_IP_TO_REGISTRY',
  springcloud: 'spring.cloud.zookeeper.discovery.instance-host',
};

function registrationFindings(flavour: Flavour, instances: readonly Instance[]): Finding[] {
  const dynamic = instances.filter(({ isDynamic }) => isDynamic);
  return [
    ...persistentFindings(
      say('An instance', '有实例'),
      dynamic.map(({ service, address, path, session }) => ({
        name: `${service} (${address})`,
        path,
        session,
      })),
    ),
    ...loopbackFindings(
      instances.map(({ service, address, path }) => ({ name: service, address, path })),
      addressSettings[flavour],
    ),
  ];
}

function instanceTable(instances: readonly Instance[]): Report['tables'][number] {
  return {
    name: 'instances',
    label: say('Instances', '实例'),
    columns: [
      say('Service', '服务'),
      say('Address', '地址'),
      say('State', '状态'),
      say('Registered', '注册时间'),
    ],
    total: instances.length,
    rows: instances
      .slice(0, 200)
      .map(({ service, path, address, isOff, since, session }): Cell[] => [
        { text: service, path },
        { text: address, session },
        isOff
          ? { text: say('out of service', '已下线'), tone: 'warn' }
          : { text: say('in service', '服务中'), tone: 'good' },
        { text: '', at: since },
      ]),
  };
}

/** Reports one flavour, or returns null. If flavours share the root, each reports only the empty services that it remembers. */
export async function discoveryReport(
  reader: LensReader,
  root: string,
  flavour: Flavour,
  wasSeen: boolean,
  before: Memory,
): Promise<Report | null> {
  const { instances: all, empty, names, read } = await readServices(reader, root);
  const instances = all.filter((one) => one.flavour === flavour);
  const served = new Set(instances.map(({ service }) => service));
  const listed = new Set(names);
  const memory = names === null ? before : remember(before, served, listed, reader.now);
  const vanished = names === null ? [] : [...memory.keys()].filter((name) => !listed.has(name));
  const isOnly = instances.length === all.length;
  const unserved = empty.filter((name) => isOnly || memory.has(name));
  if (instances.length === 0 && !(wasSeen && unserved.length + vanished.length > 0)) return null;
  const [services, total] = [served.size, listed.size];
  const ofAll = total > read ? ` (${figure(read).en} / ${figure(total).en})` : '';
  return {
    title: root,
    facts: [
      { name: 'services', label: say('Services', '服务'), value: `${services}${ofAll}`, path: root },
      { name: 'instances', label: say('Instances', '实例'), value: figure(instances.length) },
    ],
    findings: [
      ...unservedFindings(unserved[0] === undefined ? root : joinPath(root, unserved[0]), unserved, vanished),
      ...outOfService(instances),
      ...registrationFindings(flavour, instances),
      ...sameHost(root, instances),
    ],
    memory,
    tables: [instanceTable(instances)],
    warnings: [
      ...instances.slice(0, 1_000).map(({ path, service, address }) => ({
        at: path,
        tone: 'warn' as const,
        text: say(
          `Without this znode, clients of ${shorten(service)} cannot find ${shorten(address)}, even if it is running. Stop the instance instead.`,
          `一旦缺少此节点，即使 ${shorten(address)} 仍在运行，${shorten(service)} 的客户端也发现不了它。请改为停止实例。`,
        ),
        command: null,
      })),
      {
        at: joinPath(root, '*'),
        tone: 'warn' as const,
        text: say('Clients find the instances of this service here.', '客户端从这里发现此服务的实例。'),
        command: null,
      },
    ],
    names: new Map(instances.map(({ path, address }) => [path, address])),
  };
}
