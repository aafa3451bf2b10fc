import { groupBy } from '@/lib/base/group-by';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { ifAllowed } from '../hidden';
import { say, type Finding, type LensReader, type LocalizedText } from '../lens';
import { listSome, shorten } from '../phrases';
import { firstFindings, loopbackFindings, persistentFindings, readHolders } from '../references';
import { changedAt, fieldsIn, fieldsOf, numberOf, textOf } from '../values';

/** A server's name is `host,port,startcode`. After a restart it has a new start code, and owns nothing of the old one. */

export interface Server {
  /** `host:port` */
  readonly text: string;
  readonly startCode: number | null;
}

const childrenMax = 200;
/** Enabling or disabling a table normally takes seconds. */
const tableChangeMs = 60_000;

export const hostOf = (name: string): string => name.split(',').slice(0, 2).join(':');
const startCodeOf = (name: string): number | null => numberOf(name.split(',')[2]);
export const serverNamed = (name: string): Server => ({ text: hostOf(name), startCode: startCodeOf(name) });

export function serverIn(value: unknown): Server | null {
  const fields = fieldsOf(value);
  const host = textOf(fields?.['host_name']);
  if (host === null) return null;
  return { text: `${host}:${numberOf(fields?.['port']) ?? ''}`, startCode: numberOf(fields?.['start_code']) };
}

/** Says what became of a server, as a clause. Returns null if it is running, or if `live` is unknown. */
export function fateOf({ text, startCode }: Server, live: readonly string[] | null): LocalizedText | null {
  if (live === null) return null;
  const codes = live.filter((name) => hostOf(name).toLowerCase() === text.toLowerCase()).map(startCodeOf);
  if (codes.length === 0) return say('which is down', '已离线');
  const newest = Math.max(...codes.map((code) => code ?? 0));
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

async function valuesBelow(reader: LensReader, parent: string) {
  const read = async () => {
    const names = ((await reader.children(parent)) ?? []).slice(0, childrenMax);
    const znodes = (await reader.znodes(names.map((name) => joinPath(parent, name)))).filter(
      (znode) => znode !== null,
    );
    return Promise.all(znodes.map(async (znode) => ({ znode, fields: await fieldsIn(reader, znode) })));
  };
  return ifAllowed(read, []);
}

/** Log splitting (SplitLogManager.java) and, before HBase 2, region assignment name the server that does the work. */
async function ownerFindings(
  reader: LensReader,
  root: string,
  live: readonly string[] | null,
  master: Server | null,
): Promise<Finding[]> {
  const splits = (await valuesBelow(reader, joinPath(root, 'splitWAL'))).filter(
    ({ fields }) => fields['state'] === 'OWNED',
  );
  const regions = await valuesBelow(reader, joinPath(root, 'region-in-transition'));
  return [...splits, ...regions].flatMap(({ znode: { path }, fields }, index): Finding[] => {
    const owner = serverIn(fields['server_name']);
    const fate = owner === null || owner.text === master?.text ? null : fateOf(owner, live);
    if (owner === null || fate === null) return [];
    const [name, host] = [shorten(nodeName(path)), shorten(owner.text)];
    const is =
      index < splits.length
        ? say(
            `The WAL split task ${name} is owned by ${host}, ${fate.en}`,
            `负责 WAL 切分任务 ${name} 的 ${host} ${fate.zh}`,
          )
        : say(
            `The region ${name} is in transition on ${host}, ${fate.en}`,
            `Region ${name} 在 ${host} 上处于 RIT 状态，但这个 RegionServer ${fate.zh}`,
          );
    return [{ ...common, kind: `owner ${path}`, is, next: readMasterLog, path }];
  });
}

async function tableFindings(reader: LensReader, root: string): Promise<Finding[]> {
  return (await valuesBelow(reader, joinPath(root, 'table'))).flatMap(({ znode, fields }): Finding[] => {
    const [name, state, since] = [
      shorten(nodeName(znode.path)),
      textOf(fields['state']),
      changedAt(znode.stat),
    ];
    if ((state !== 'ENABLING' && state !== 'DISABLING') || reader.now - since < tableChangeMs) return [];
    const is = say(`The table ${name} is still in the state ${state}`, `表 ${name} 仍处于 ${state} 状态`);
    return [{ ...common, kind: `table ${znode.path}`, is, next: readMasterLog, since, path: znode.path }];
  });
}

async function drainingFindings(
  reader: LensReader,
  root: string,
  live: readonly string[],
): Promise<Finding[]> {
  const path = joinPath(root, 'draining');
  const draining = new Set(await ifAllowed(() => reader.children(path), []));
  if (live.length === 0 || !live.every((name) => draining.has(name))) return [];
  return [
    {
      ...common,
      kind: 'draining',
      is: say('All region servers are marked as draining', '所有 RegionServer 都标记为 draining'),
      next: say(
        'The master assigns no region to them. If maintenance is over, recommission them.',
        'Master 不会向它们分配 Region。如果维护已结束，请重新上线（recommission）。',
      ),
      path,
    },
  ];
}

async function registrationFindings(
  reader: LensReader,
  root: string,
  live: readonly string[],
): Promise<Finding[]> {
  const holders = await ifAllowed(() => readHolders(reader, joinPath(root, 'rs'), live), []);
  const ephemeral = holders.filter(({ session }) => session !== 0n);
  const twice = [...groupBy(ephemeral, ({ name }) => hostOf(name))].filter(([, own]) => own.length > 1);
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
  live: readonly string[] | null,
  master: Server | null,
): Promise<Finding[]> {
  return [
    ...(await registrationFindings(reader, root, live ?? [])),
    ...(await drainingFindings(reader, root, live ?? [])),
    ...firstFindings(await ownerFindings(reader, root, live, master), 5),
    ...firstFindings(await tableFindings(reader, root), 5),
  ];
}
