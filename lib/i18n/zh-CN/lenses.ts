import type { lenses as english } from '../en/lenses';
import type { Translation } from '../shape';

export const lenses: Translation<typeof english> = {
  title: '系统',
  filter: '按名称或路径筛选',
  read: '读取于',
  znode: '查看 znode',
  counts: '{wrong, plural, =0 {{count} 个系统，均无问题} other {{count} 个系统中有 # 个存在问题}}',
  open: '显示详情',
  others: '还有 {count} 个系统',
  none: '未识别到任何系统',
  known:
    '控制台通过 znode 识别以下系统：{names}。它每隔几分钟重新查找一次，且不会查看子节点超过 1,000 个的 znode。',
  reading: '控制台正在首次读取节点树，最多需要 30 秒。',
  healthy: '未发现问题。',
  findings: '问题与提示',
  warnings: '对其他系统的影响',
  since: '自',
  command: '命令',
  dataLoss: '此命令可能丢失数据。',
  tree: '在节点树中打开',
  changes: '显示变更',
  session: '会话',
  shown: '{shown, number} / {total, number}',
  partial: {
    problems: '您只能读取此集群的一部分，涉及其他 znode 的问题不会显示。',
    checks: '您只能读取此集群的一部分。同时读取其他 znode 的检查不会显示，其中可能有未通过的。',
    applications: '您只能读取此集群的一部分。只有能读取某个应用的全部 znode 时，才会列出该应用。',
    permissions: '查看我的权限',
  },
  tones: { danger: '问题', warn: '警告', note: '提示', unread: '未读取', good: '无问题' },
};
