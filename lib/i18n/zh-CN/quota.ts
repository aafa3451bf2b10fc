import type { quota as source } from '../en/quota';
import type { Translation } from '../shape';

export const quota: Translation<typeof source> = {
  menu: '配额',
  title: '{path} 的配额',
  description: '配额作用于该节点及所有下级节点。',
  usedCount: '当前节点数',
  usedBytes: '当前大小',
  notCounted: '设置配额后，ZooKeeper 才开始统计用量。',
  limits: {
    count: '节点数软限制',
    countHard: '节点数硬限制',
    bytes: '字节数软限制',
    bytesHard: '字节数硬限制',
  },
  none: '不限',
  soft: '超出后，服务器记录警告日志。',
  hard: '如果服务器强制执行配额，超出后会拒绝写入。',
  faulty: '请输入整数，或留空',
  enforced: {
    on: '服务器已强制执行硬限制（enforceQuota=true）。',
    off: '服务器未强制执行硬限制，只记录警告日志。如需开启，请在每台服务器的 zoo.cfg 中添加下面这行并重启（ZooKeeper 3.7 及以上）：',
    unknown:
      'AdminServer 均无响应，无法确认服务器是否强制执行硬限制。如需开启，请在每台服务器的 zoo.cfg 中添加下面这行（ZooKeeper 3.7 及以上）：',
  },
  above: '上级路径已有配额：',
  below: '下级路径已有配额：',
  nested: '配额不能嵌套，该路径无法再设置配额。',
  drift: '配额在编辑期间已被其他客户端修改，请确认各项限制后再继续。',
  plan: '变更：',
  change: '{limit}：{from} → {to}',
  allEmpty: '请至少填写一项限制，或删除配额。',
  aboveSoft: '已超出{limit}，服务器会为每次写入记录警告日志。',
  aboveHard: '已超出{limit}，如果服务器强制执行配额，将无法再新增内容。',
  save: '保存配额',
  saved: '{path} 的配额已保存',
  delete: '删除配额',
  deleted: '{path} 的配额已删除',
  deleteTitle: '删除 {path} 的配额？',
  deleteBody: '将删除限制和用量统计，节点不受影响。',
};
