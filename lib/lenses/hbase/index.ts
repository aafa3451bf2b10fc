import { joinPath } from '@/lib/protocol/path';
import { destructive, harmless, type Preconditions } from '../command';
import { say, type Cell, type Lens, type LensReader, type Report, type Table, type Warning } from '../lens';
import { countFacts, exactly, type Listing } from '../listing';
import { numberOf } from '../values';
import { readReplication, replicationFindings, replicationTable } from './replication';
import { hostOf, serverFindings } from './servers';
import { masterFindings, readState, skippedChecks, stateFacts, stateFindings } from './state';
import { switchFindings } from './switches';

/** Based on ZNodePaths.java. HBase 2.6 and later store less here, so a missing znode is normal unless noted otherwise. */

function warningsOf(root: string, needs: Preconditions): Warning[] {
  const at = (path: string) => joinPath(root, path);
  return [
    {
      at: at('rs/*'),
      tone: 'danger',
      text: say(
        'Without this znode, the master treats the region server as dead and moves its regions, and the server aborts. To stop it gracefully, run on its host:',
        '一旦缺少此节点，Master 会判定 RegionServer 宕机并迁走 Region，RegionServer 也会异常退出。如需平滑停止，请在所在主机上执行：',
      ),
      command: harmless('graceful_stop.sh HOST', needs),
    },
    {
      at: at('master'),
      tone: 'danger',
      text: say(
        'Without this znode, another master becomes active while the current one may keep working. Stop it on its host instead:',
        '一旦缺少此节点，其他 Master 会切换为 Active，而原 Master 可能仍在工作。请改为在所在主机上停止 Master：',
      ),
      command: harmless('hbase-daemon.sh stop master', needs),
    },
    {
      at: at('running'),
      tone: 'danger',
      text: say(
        'Without this znode, all region servers stop. To stop HBase:',
        '一旦缺少此节点，所有 RegionServer 都会停止。如需停止 HBase，请执行：',
      ),
      command: harmless('stop-hbase.sh', needs),
    },
    {
      at: at('replication/**'),
      tone: 'danger',
      text: say(
        'Without these znodes, pending edits never reach the other clusters. To stop replication, run in the HBase shell:',
        '一旦缺少这些节点，待复制的数据将永远无法到达对端集群。如需停止复制，请在 HBase shell 中执行：',
      ),
      command: destructive(
        "remove_peer 'ID'",
        say('Pending edits never reach the peer.', '待复制的数据将永远无法到达这个 Peer。'),
        needs,
      ),
    },
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        'HBase keeps its state here. Its data is in HDFS.',
        '这里保存着 HBase 的状态，数据本身在 HDFS 中。',
      ),
      command: null,
    },
  ];
}

function serverTable({ path, names }: Listing): Table {
  return {
    name: 'servers',
    label: say('Region servers', 'RegionServer'),
    columns: [say('Server', 'RegionServer'), say('Started', '启动时间')],
    total: names.length,
    rows: names.slice(0, 200).map((name): Cell[] => [
      { text: hostOf(name), path: joinPath(path, name) },
      { text: '', at: numberOf(name.split(',')[2]) ?? undefined },
    ]),
    from: exactly(path),
  };
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const state = await readState(reader, root);
  if (state === null) return null;
  const needs = { 'a master is active': state.hasMaster };
  const switches = await switchFindings(reader, root, needs);
  const replication = await readReplication(reader, root, state.servers);
  return {
    title: root,
    facts: [
      ...stateFacts(state),
      ...countFacts('peers', say('Replication peers', '复制 Peer'), replication.peerIds),
    ],
    findings: [
      ...stateFindings(state),
      ...masterFindings(reader, state),
      ...(await serverFindings(reader, root, state.servers, state.master)),
      ...replicationFindings(replication, state.servers, needs),
      ...switches,
    ],
    skipped: skippedChecks(state),
    tables: [serverTable(state.servers), replicationTable(replication)],
    warnings: warningsOf(root, needs),
  };
}

export const hbase: Lens = {
  system: 'hbase',
  name: 'HBase',
  rootAt: (path, names) =>
    path !== '/' &&
    names.includes('rs') &&
    ['hbaseid', 'master', 'backup-masters', 'running'].some((name) => names.includes(name))
      ? path
      : null,
  usualNames: ['hbase', 'hbase-secure', 'hbase-unsecure'],
  owns: 'all',
  report,
};
