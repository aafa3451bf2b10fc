import type { snapshot as english } from '../../en/server/snapshot';
import type { Translation } from '../../shape';

export const snapshot: Translation<typeof english> = {
  snapshotSkipped: '{file} 已损坏（{detail}），已改用更早的文件加载数据树。',
  fileDamaged:
    '{file} 已损坏：{detail}。只读取到 {path}，共 {count, plural, other {# 个节点}}。之后的节点可能缺失，数据也可能有误。',
  logCutOff: '{file} 在第 {offset, number} 字节处截断，末尾的事务不完整。最后的 zxid 是 {zxid}。',
  logDamaged: '{file} 在第 {offset, number} 字节处损坏，只能读取到 zxid {zxid}。',
  gap: 'zxid {zxid} 之后有事务缺失，数据树只加载到这里。{file} 从 {laterZxid} 才继续。',
  missingStart: '没有快照，日志又从 zxid {laterZxid} 才开始，所以缺少此前创建的节点及其整棵子树。',
  digestMismatch: '数据树与最后一个事务中的 digest 不一致，可能缺少日志。',
  uncertain:
    '数据树未必准确：zxid {zxid} 至 {laterZxid} 的事务可能从未提交。前任 Leader 的日志末尾可能有未同步到多数派的写入。请另选一台日志在此处没有缺口的服务器，打开它的目录。',
  leaderChange:
    '数据树未必准确：指定时间前后切换过 Leader，新 Leader 可能已有这些文件中没有的写入。请另选一台日志在此处没有缺口的服务器，打开它的目录。',
  dropped: '已忽略日志中 zxid {zxid} 至 {laterZxid} 的事务，因为 {file} 表明集群没有保留这些事务。',
  unconfirmed:
    '日志末尾是 zxid {zxid} 至 {laterZxid} 的事务，无法确定是否已提交，这是正常现象。但如果这台服务器离开后，其他服务器还在继续运行，请改为打开其中一台的目录。',
  fuzzy: '这是模糊快照：生成期间客户端可能仍在写入，zxid {zxid} 前后及之后的变更可能只包含一部分。',
  noLogs:
    '未打开事务日志，因此不包含快照之后的变更。如需包含，请对数据目录运行 zoodeck open；日志在其他位置时请加上 --log-dir。',
  endsEarlier: '文件没有记录到指定的时间，这里显示的是最后的状态。',
  unknownAcls: '{count, plural, other {# 个节点}}的 ACL 未知，显示为没有任何权限。',
  someStats:
    '备份只含 version、cversion 和 mtime，Stat 的其他字段未知，显示为 0。临时节点所属的会话未知，以序号代替会话 ID。',
  noStats:
    '此导出文件不含 Stat，版本、时间和 zxid 未知，显示为 0。临时节点所属的会话未知，以序号代替会话 ID。',
  noKinds: '备份不含 TTL 和容器信息，这两类节点在这里显示为持久节点。',
  noQuotas: '备份不含配额。',
  unread: '备份缺少 {count, plural, other {# 棵}}控制台无法读取的子树，例如 {path}。',
};
