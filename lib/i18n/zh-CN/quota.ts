import type { quota as source } from '../en/quota';
import type { Translation } from '../shape';

export const quota: Translation<typeof source> = {
  menu: '配额',
  title: '{path} 的配额',
  description: '限制该节点及其整个子树。',
  usedCount: '当前节点数',
  usedBytes: '当前大小',
  notCounted: '设置配额后才会统计用量。',
  limits: {
    count: '节点数，软限制',
    countHard: '节点数，硬限制',
    bytes: '字节数，软限制',
    bytesHard: '字节数，硬限制',
  },
  none: '不限',
  soft: '超过时成员只在日志中写入警告。',
  hard: '如果成员强制执行配额，超出的写入会被拒绝。',
  faulty: '须为整数，或留空',
  enforced: {
    on: '成员会强制执行硬限制（enforceQuota=true）。',
    off: '成员不会强制执行硬限制，同样只写日志。在每个成员的 zoo.cfg 中加入下面这一行并重启即可改变（ZooKeeper 3.7 或更新）：',
    unknown:
      '无法得知成员是否强制执行硬限制：它们的 AdminServer 没有说明。每个成员的 zoo.cfg 中有下面这一行时才会执行（ZooKeeper 3.7 或更新）：',
  },
  above: '此路径的上级已有配额：',
  below: '此路径之下已有配额：',
  nested: '配额不能嵌套，因此此路径不能再设配额。',
  drift: '在您编辑期间，其他客户端修改了配额。请检查各项限制后再继续。',
  plan: '变更：',
  change: '{limit}：{from} → {to}',
  allEmpty: '请至少填写一项限制，或删除配额。',
  aboveSoft: '{limit}：已超出。此处每次写入时成员都会记录警告。',
  aboveHard: '{limit}：已超出。在强制执行的情况下，从现在起无法再新增内容。',
  save: '保存配额',
  saved: '已保存 {path} 的配额',
  delete: '删除配额',
  deleted: '已删除 {path} 的配额',
  deleteTitle: '删除 {path} 的配额？',
  deleteBody: '其限制不再生效，也不再统计用量。节点本身保持不变。',
};
