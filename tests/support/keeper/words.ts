import type { KeeperRelease } from './requests';
import type { KeeperTree, Session } from './tree';

/** The replies of ClickHouse Keeper to four-letter words. */

export interface Connection extends Session {
  readonly address: string;
  readonly established: number;
  received: number;
  sent: number;
}

export interface KeeperState {
  readonly release: KeeperRelease;
  readonly hasLeader: boolean;
  readonly tree: KeeperTree;
  readonly connections: ReadonlySet<Connection>;
}

/** Keeper's default `four_letter_word_allow_list`. */
const allowed =
  'conf cons crst envi ruok srst srvr stat wchs dirs mntr isro rcvr apiv csnp lgif rqld rclc clrs ftfl'.split(
    ' ',
  );
const versions = { old: 'v25.8.3.66-lts', new: 'v26.3.1.1-lts' };
const commit = '1df6b6a6a9ba8c05bb6ea23f7e5b5ef1c1e4e9f2';
const lines = (...texts: string[]): string => texts.map((text) => `${text}\n`).join('');

function connectionLine({ address, received, sent, id, established }: Connection, isBrief: boolean): string {
  const session = `,sid=0x${id.toString(16).padStart(16, '0')},lop=Get,est=${established},to=30000`;
  const last = `,lcxid=0x0000000000000001,lzxid=0x0000000000000022,lresp=${Date.now()},llat=0,minlat=0,avglat=0,maxlat=1`;
  return ` ${address}(recved=${received},sent=${sent}${isBrief || id === 0n ? '' : session + last})`;
}

function mntr(version: string, { tree, connections }: KeeperState): string {
  const values = {
    version,
    avg_latency: 0,
    max_latency: 2,
    min_latency: 0,
    packets_received: 68,
    packets_sent: 68,
    num_alive_connections: connections.size,
    outstanding_requests: 0,
    server_state: 'standalone',
    znode_count: tree.size,
    watch_count: 1,
    ephemerals_count: 0,
    approximate_data_size: 723,
    key_arena_size: 0,
    latest_snapshot_size: 0,
    open_file_descriptor_count: 310,
    max_file_descriptor_count: 10_240,
  };
  return lines(...Object.entries(values).map(([name, value]) => `zk_${name}\t${value}`));
}

/** Keeper sends nothing for a word that is not allowed. */
export function replyToWord(word: string, state: KeeperState): string {
  if (!allowed.includes(word)) return '';
  if (!state.hasLeader && !['ruok', 'envi', 'isro'].includes(word))
    return 'This instance is not currently serving requests';
  const { release, tree, connections } = state;
  const version = `${versions[release]}-${commit}`;
  const title = `ClickHouse Keeper version: ${version}`;
  const clients = (isBrief: boolean) => [...connections].map((one) => connectionLine(one, isBrief));
  const summary = [
    'Latency min/avg/max: 0/0/2',
    'Received: 68',
    'Sent: 68',
    `Connections: ${connections.size}`,
    'Outstanding: 0',
    // Older releases print it in decimal.
    `Zxid: ${release === 'new' ? `0x${tree.zxid.toString(16)}` : tree.zxid}`,
    'Mode: standalone',
    `Node count: ${tree.size}`,
  ];
  const replies: Record<string, string> = {
    ruok: 'imok',
    isro: 'rw',
    mntr: mntr(version, state),
    srvr: lines(title, ...summary),
    stat: lines(title, 'Clients:', ...clients(true), '', ...summary),
    cons: lines(...clients(false)),
    wchs: lines('1 connections watching 1 paths', 'Total watches:1'),
    conf: lines(
      'server_id=1',
      'tcp_port=2181',
      'four_letter_word_allow_list=*',
      'log_storage_path=/var/lib/log',
      'max_requests_batch_size=100',
      'min_session_timeout_ms=10000',
      'session_timeout_ms=30000',
    ),
    envi: lines(
      'Environment:',
      `clickhouse.keeper.version=${version}`,
      'host.name=keeper-1',
      'os.name=Linux',
      'user.name=',
    ),
    dirs: lines('snapshot_dir_size: 0', 'log_dir_size: 3875'),
  };
  return replies[word] ?? '';
}
