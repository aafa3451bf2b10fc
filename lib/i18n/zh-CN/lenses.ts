import type { lenses as english } from '../en/lenses';
import type { Translation } from '../shape';

export const lenses: Translation<typeof english> = {
  title: '应用',
  filter: '按名称或路径筛选',
  scan: '立即扫描',
  scanned: '上次扫描',
  znode: '查看 znode',
  summary: {
    wrong: '{total, number} 个应用中有 {count, number} 个存在问题',
    unread: '{total, number} 个应用中有 {count, number} 个无法读取',
    pending: '正在检查 {total, number} 个应用中的 {count, number} 个…',
    good: '{total, number} 个应用，均无问题',
  },
  open: '查看全部',
  others: '另有 {count} 个应用',
  none: '未发现应用',
  noneVisible: '没有对您可见的应用',
  known: '控制台通过 znode 识别以下应用：{names}。扫描会定期进行，但会跳过子 znode 超过 1,000 个的 znode。',
  reading: '正在扫描应用，最多需要 30 秒。',
  healthy: '未发现问题。',
  pending: '发现疑似问题，正在确认…',
  findings: '问题与提示',
  warnings: '对应用的影响',
  since: '始于',
  command: '命令',
  dataLoss: '此命令可能丢失数据。',
  tree: '在数据树中查看',
  changes: '查看变更',
  shown: '{shown, number} / {total, number}',
  partial: {
    problems: '您只能读取此集群的一部分，涉及其他 znode 的问题不会显示。',
    checks: '您只能读取此集群的一部分。同时读取其他 znode 的检查不会显示，其中可能有未通过的。',
    applications: '您只能读取此集群的一部分。只有能读取某个应用的全部 znode 时，才会列出该应用。',
    permissions: '查看我的权限',
  },
  tones: { danger: '问题', warn: '警告', note: '提示', unread: '未读取', pending: '检查中', good: '无问题' },
};
