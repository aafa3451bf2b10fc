import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LensReader, type LocalizedText, type Subject, type Znode } from '../lens';
import { derivedFrom, readBacklog, readListing, type Listing } from '../listing';
import { readEach } from '../lists';
import { listSome, shorten } from '../phrases';
import { firstFindings, loopbackFindings, persistentFindings, readHolders } from '../references';
import { namedSubject, withSubjectLimit } from '../subjects';
import { changedAt, fieldsIn, fieldsOf, numberOf, textOf, type Fields } from '../values';

/** A server's name is `host,port,startcode`. After a restart it has a new start code, and owns nothing of the old one. */

export interface Server {
  /** `host:port` */
  readonly text: string;
  readonly startCode: number | null;
}

/** The region servers that are registered. */
export interface Servers extends Listing {
  /** The newest start code, by `host:port` in lower case. */
  readonly startCodes: ReadonlyMap<string, number>;
}

/** From this number of tables, a watch costs less than reading their states in each round. */
const followedTables = 1_000;
/** Enabling or disabling a table normally takes seconds. */
const tableChangeMs = 60_000;
/** For one server. */
const taskFindingsMax = 5;

export const hostOf = (name: string): string => name.split(',').slice(0, 2).join(':');
const startCodeOf = (name: string): number | null => numberOf(name.split(',')[2]);
export const serverNamed = (name: string): Server => ({ text: hostOf(name), startCode: startCodeOf(name) });

export const allServers: Subject = { name: 'region servers' };
/** It has no start code, so that a restart does not change it. */
export const serverSubject = ({ text }: Server): Subject => namedSubject('region server', text.toLowerCase());

export function serverIn(value: unknown): Server | null {
  const fields = fieldsOf(value);
  const host = textOf(fields?.['host_name']);
  if (host === null) return null;
  return { text: `${host}:${numberOf(fields?.['port']) ?? ''}`, startCode: numberOf(fields?.['start_code']) };
}

export async function readServers(reader: LensReader, root: string): Promise<Servers> {
  const listing = await readListing(reader, joinPath(root, 'rs'));
  const startCodes = new Map<string, number>();
  for (const name of listing.names) {
    const host = hostOf(name).toLowerCase();
    startCodes.set(host, Math.max(startCodes.get(host) ?? 0, startCodeOf(name) ?? 0));
  }
  return { ...listing, startCodes };
}

/** Says what became of a server, as a clause. Returns null if it is running, or if some servers were not read. */
export function downClauseOf({ text, startCode }: Server, live: Servers): LocalizedText | null {
  if (!live.isAll) return null;
  const newest = live.startCodes.get(text.toLowerCase());
  if (newest === undefined) return say('which is down', '已离线');
  if (startCode === null || startCode <= 0 || newest === 0 || startCode === newest) return null;
  return say(
    `which has restarted since (start code ${startCode}, now ${newest})`,
    `已重启过（start code 原为 ${startCode}，现为 ${newest}）`,
  );
}

const common = { tone: 'warn', since: null, command: null, isBrief: true } as const;
const readMasterLog = say(
  'The master’s log shows why this does not finish.',
  '迟迟未完成的原因见 Master 的日志。',
);

interface Value {
  readonly znode: Znode;
  readonly fields: Fields;
}

async function valuesBelow(reader: LensReader, { path, names }: Listing): Promise<Value[]> {
  const znodes = await reader.someZnodes(names.map((name) => joinPath(path, name)));
  return readEach(reader, znodes, async (znode) =>
    znode ? { znode, fields: await fieldsIn(reader, znode) } : null,
  );
}

/** A crash or a restart queues thousands of tasks that change quickly, while the members are already busy. */
async function tasksBelow(reader: LensReader, path: string): Promise<Value[]> {
  const tasks = await readBacklog(reader, path);
  if (tasks.unlisted > 0) reader.noteSkipped(path);
  return valuesBelow(reader, tasks);
}

/** Log splitting (SplitLogManager.java) and, before HBase 2, region assignment name the server that does the work. */
async function ownerFindings(
  reader: LensReader,
  root: string,
  live: Servers,
  master: Server | null | undefined,
): Promise<Finding[]> {
  // An owner that is not a region server may be the master.
  if (master === undefined) return [];
  const splits = (await tasksBelow(reader, joinPath(root, 'splitWAL'))).filter(
    ({ fields }) => fields['state'] === 'OWNED',
  );
  const regions = await tasksBelow(reader, joinPath(root, 'region-in-transition'));
  const findings = [...splits, ...regions].flatMap(({ znode: { path }, fields }, index): Finding[] => {
    const owner = serverIn(fields['server_name']);
    const downClause = owner === null || owner.text === master?.text ? null : downClauseOf(owner, live);
    if (owner === null || downClause === null) return [];
    const name = shorten(nodeName(path));
    const host = shorten(owner.text);
    const is =
      index < splits.length
        ? say(
            `The WAL split task ${name} is owned by ${host}, ${downClause.en}`,
            `负责 WAL 切分任务 ${name} 的 ${host} ${downClause.zh}`,
          )
        : say(
            `The region ${name} is in transition on ${host}, ${downClause.en}`,
            `Region ${name} 在 ${host} 上处于 RIT 状态，但这个 RegionServer ${downClause.zh}`,
          );
    const from = [path, live.path, joinPath(root, 'master')];
    return [
      {
        ...common,
        kind: `owner ${path}`,
        subject: serverSubject(owner),
        is,
        next: readMasterLog,
        path,
        from,
      },
    ];
  });
  const byServer = Map.groupBy(findings, ({ subject }) => subject?.name);
  return [...byServer.values()].flatMap((own) => firstFindings(own, taskFindingsMax));
}

async function tableFindings(reader: LensReader, root: string): Promise<Finding[]> {
  const parent = joinPath(root, 'table');
  const [stat] = await reader.someStats([parent]);
  if (stat && stat.numChildren >= followedTables) await reader.follow(parent);
  const tables = await valuesBelow(reader, await readListing(reader, parent));
  return tables.flatMap(({ znode, fields }): Finding[] => {
    const state = textOf(fields['state']);
    const since = changedAt(znode.stat);
    if ((state !== 'ENABLING' && state !== 'DISABLING') || reader.now - since < tableChangeMs) return [];
    const name = shorten(nodeName(znode.path));
    const is = say(
      `HBase table ${name} is still in the state ${state}`,
      `HBase 表 ${name} 仍处于 ${state} 状态`,
    );
    const { path } = znode;
    const subject = namedSubject('table', nodeName(path));
    return [
      { ...common, kind: `table ${path}`, subject, is, next: readMasterLog, since, path, from: [path] },
    ];
  });
}

async function drainingFindings(reader: LensReader, root: string, live: Servers): Promise<Finding[]> {
  const path = joinPath(root, 'draining');
  const draining = new Set(await reader.someChildren(path));
  if (!live.isAll || live.names.length === 0 || !live.names.every((name) => draining.has(name))) return [];
  return [
    {
      ...common,
      kind: 'draining',
      subject: allServers,
      is: say('All region servers are marked as draining', '所有 RegionServer 都标记为 draining'),
      next: say(
        'The master assigns no region to them. If maintenance is over, recommission them.',
        'Master 不会向它们分配 Region。如果维护已结束，请重新上线（recommission）。',
      ),
      path,
      from: [path, live.path],
    },
  ];
}

async function registrationFindings(reader: LensReader, live: Servers): Promise<Finding[]> {
  const holders = await readHolders(reader, live.path, live.names);
  const ephemeral = holders.filter(({ session }) => session !== 0n);
  const twice = [...Map.groupBy(ephemeral, ({ name }) => hostOf(name))].filter(([, own]) => own.length > 1);
  const names = listSome(twice.map(([host]) => host));
  return [
    ...persistentFindings(say('A region server', '有 RegionServer'), holders),
    ...loopbackFindings(
      holders.map(({ name, path }) => ({ name: hostOf(name), address: hostOf(name), path })),
      'hbase.regionserver.hostname',
    ),
    ...twice.slice(0, 1).map(([, own]): Finding => ({
      ...common,
      kind: 'twice',
      is: say(
        `Region servers are registered with two start codes: ${names.en}`,
        `RegionServer 用两个 start code 重复注册：${names.zh}`,
      ),
      next: say(
        'After a restart, the old entry is removed when its session expires. If it stays, two servers announce the same address.',
        '重启后，旧的注册信息会随会话过期而删除。如果一直不消失，说明两个 RegionServer 注册了同一地址。',
      ),
      path: own[0]!.path,
    })),
  ];
}

export async function serverFindings(
  reader: LensReader,
  root: string,
  live: Servers,
  master: Server | null | undefined,
): Promise<Finding[]> {
  return [
    ...derivedFrom([live.path], await registrationFindings(reader, live)),
    ...(await drainingFindings(reader, root, live)),
    ...(await ownerFindings(reader, root, live, master)),
    ...withSubjectLimit(reader, 'tables', await tableFindings(reader, root)),
  ];
}
