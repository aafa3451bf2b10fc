import { joinPath } from '@/lib/protocol/path';
import { harmless, shell } from '../command';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { groupBy } from '@/lib/base/group-by';
import { createdAt, fieldsIn, fieldsOf, numberOf, textOf } from '../values';
import { listSome, figure, shorten } from '../phrases';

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
  readonly since: number;
  readonly session: bigint;
}

export interface Services {
  readonly instances: readonly Instance[];
  /** Services whose znode has no instance. */
  readonly empty: readonly string[];
  readonly total: number;
  readonly read: number;
}

const servicesMax = 500;
const instancesMax = 5_000;
const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;
const hostAndPort = /^[\w.[\]:-]+:\d{1,5}$/;

/** Instance ids are UUIDs by default. Dubbo uses addresses. */
export const looksLikeInstances = (names: readonly string[]): boolean =>
  names.length > 0 && names.every((name) => uuid.test(name) || hostAndPort.test(name));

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

export async function readServices(reader: LensReader, root: string): Promise<Services> {
  const names = (await reader.children(root)) ?? [];
  const read = names.slice(0, servicesMax);
  const lists = await Promise.all(read.map((name) => reader.children(joinPath(root, name))));
  const entries = read.flatMap((service, index) =>
    (lists[index] ?? []).map((id) => ({ service, id, path: joinPath(root, `${service}/${id}`) })),
  );
  const znodes = await reader.znodes(entries.slice(0, instancesMax).map(({ path }) => path));
  const instances: Instance[] = [];
  for (const [index, znode] of znodes.entries()) {
    const { service, id, path } = entries[index]!;
    const fields = await fieldsIn(reader, znode);
    if (
      znode === null ||
      fields['name'] !== service ||
      fields['id'] !== id ||
      fields['registrationTimeUTC'] === undefined
    )
      continue;
    const host = textOf(fields['address']) ?? '';
    const port = numberOf(fields['port']) ?? numberOf(fields['sslPort']);
    const status = textOf(fieldsOf(fieldsOf(fields['payload'])?.['metadata'])?.['instance_status']) ?? 'UP';
    instances.push({
      service,
      path,
      flavour: flavourOf(fields['payload']),
      isOff: fields['enabled'] === false || status !== 'UP',
      host,
      address: port === null ? host : `${host}:${port}`,
      since: createdAt(znode.stat),
      session: znode.stat.ephemeralOwner,
    });
  }
  // If other data shares the root, only a znode that once had children can be a service.
  const isShared = lists.some((ids) => ids !== null && ids.length > 0 && !looksLikeInstances(ids));
  const stats = await reader.stats(read.map((name) => joinPath(root, name)));
  const empty = read.filter(
    (_, index) => lists[index]?.length === 0 && !(isShared && stats[index]?.cversion === 0),
  );
  return { instances, empty, total: names.length, read: read.length };
}

function emptyFinding(root: string, empty: readonly string[]): Finding {
  const names = listSome(empty);
  return {
    kind: 'empty',
    tone: 'warn',
    is: say(`No instance of ${names.en} is registered`, `${names.zh} 没有已注册的实例`),
    next: say(
      'Clients cannot find a server. Start the service, or delete its znode if it is no longer used.',
      '客户端找不到服务器。请启动该程序。如果不再使用该服务，请删除其 znode。',
    ),
    since: null,
    command: null,
    path: joinPath(root, empty[0]!),
    isBrief: true,
  };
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
      is: say(`All instances of ${names.en} are out of service`, `${names.zh} 的所有实例都已停用`),
      next: say(
        'They are running, but clients skip them. If maintenance is over, put them back into service.',
        '它们仍在运行，但客户端会跳过它们。如果维护已结束，请重新启用。',
      ),
      since: null,
      command:
        first.flavour === 'springcloud'
          ? harmless(shell`curl -H 'Content-Type: application/json' -d '{"status":"UP"}' ${endpoint}`)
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
        '如果该主机故障，服务将不可用。请在其他主机上启动一个实例。',
      ),
      since: null,
      command: null,
      path: joinPath(root, risky[0]![0]),
    },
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
          ? { text: say('out of service', '已停用'), tone: 'warn' }
          : { text: say('in service', '服务中'), tone: 'good' },
        { text: '', at: since },
      ]),
  };
}

/** Reports one flavour, or returns null. Empty services are reported only if no other flavour uses the root. */
export async function discoveryReport(
  reader: LensReader,
  root: string,
  flavour: Flavour,
  wasSeen: boolean,
): Promise<Report | null> {
  const { instances: all, empty, total, read } = await readServices(reader, root);
  const instances = all.filter((one) => one.flavour === flavour);
  if (instances.length === 0 && !(wasSeen && all.length === 0 && empty.length > 0)) return null;
  const isOnly = instances.length === all.length;
  const services = new Set(instances.map(({ service }) => service)).size;
  const ofAll = total > read ? ` (${figure(read).en} / ${figure(total).en})` : '';
  return {
    title: root,
    facts: [
      { name: 'services', label: say('Services', '服务'), value: `${services}${ofAll}`, path: root },
      { name: 'instances', label: say('Instances', '实例'), value: figure(instances.length) },
    ],
    findings: [
      ...(isOnly && empty.length > 0 ? [emptyFinding(root, empty)] : []),
      ...outOfService(instances),
      ...sameHost(root, instances),
    ],
    tables: [instanceTable(instances)],
    warnings: [
      ...instances.slice(0, 1_000).map(({ path, service, address }) => ({
        at: path,
        tone: 'warn' as const,
        text: say(
          `Without this znode, clients of ${shorten(service)} cannot find ${shorten(address)}, although it is still running. Stop the instance instead.`,
          `${shorten(service)} 的客户端将找不到 ${shorten(address)}，尽管它仍在运行。请改为停止该程序。`,
        ),
        command: null,
      })),
      {
        at: `${root === '/' ? '' : root}/*`,
        tone: 'warn' as const,
        text: say('Clients find the instances of this service here.', '客户端在此查找该服务的实例。'),
        command: null,
      },
    ],
    names: new Map(instances.map(({ path, address }) => [path, address])),
  };
}
