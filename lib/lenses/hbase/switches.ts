import { joinPath } from '@/lib/protocol/path';
import type { Preconditions } from '../command';
import { say, type Finding, type LensReader } from '../lens';
import { changedAt, fieldsIn } from '../values';

/** Features that operators disable for maintenance. */

const switches = [
  {
    name: 'balancer',
    field: 'balancer_on',
    en: 'The balancer',
    zh: '负载均衡',
    line: 'balance_switch true',
    dataLoss: null,
  },
  {
    name: 'normalizer',
    field: 'normalizer_on',
    en: 'The normalizer',
    zh: 'Region 规整（Normalizer）',
    line: 'normalizer_switch true',
    dataLoss: null,
  },
  {
    name: 'switch/split',
    field: 'enabled',
    en: 'Region splitting',
    zh: 'Region 分裂',
    line: "splitormerge_switch 'SPLIT', true",
    dataLoss: null,
  },
  {
    name: 'switch/merge',
    field: 'enabled',
    en: 'Region merging',
    zh: 'Region 合并',
    line: "splitormerge_switch 'MERGE', true",
    dataLoss: null,
  },
  {
    name: 'snapshot-cleanup',
    field: 'snapshot_cleanup_enabled',
    en: 'Snapshot cleanup',
    zh: '快照清理',
    line: 'snapshot_cleanup_switch true',
    dataLoss: say(
      'HBase then deletes all snapshots whose TTL has passed.',
      '开启后，HBase 会删除所有超过 TTL 的快照。',
    ),
  },
] as const;
/** A switch that is off for this long was probably forgotten after maintenance. */
const forgottenMs = 3_600_000;

export async function switchFindings(
  reader: LensReader,
  root: string,
  needs: Preconditions,
): Promise<Finding[]> {
  const paths = switches.map(({ name }) => joinPath(root, name));
  const znodes = await reader.someZnodes(paths);
  const findings: Finding[] = [];
  for (const [index, { name, field, en, zh, line, dataLoss }] of switches.entries()) {
    const znode = znodes[index] ?? null;
    if (znode === null || (await fieldsIn(reader, znode))[field] !== false) continue;
    const since = changedAt(znode.stat);
    findings.push({
      kind: name,
      tone: name === 'balancer' && reader.now - since >= forgottenMs ? 'warn' : 'note',
      is: say(`${en} is disabled`, `${zh}已关闭`),
      next: say(
        'Enable it when maintenance is over. In the HBase shell:',
        '维护结束后请重新开启。在 HBase shell 中执行：',
      ),
      since,
      command: { line, dataLoss, needs },
      path: znode.path,
      from: [znode.path],
    });
  }
  return findings;
}
