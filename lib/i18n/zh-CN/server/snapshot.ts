import type { snapshot as english } from '../../en/server/snapshot';
import type { Translation } from '../../shape';

export const snapshot: Translation<typeof english> = {
  snapshotSkipped: '{file} 已损坏（{detail}），因此数据树是从更早的文件加载的。',
  fileDamaged:
    '{file} 已损坏：{detail}。读取到 {path} 为止，共 {count, plural, other {# 个节点}}。之后的节点可能缺失，值也可能有误。',
  logCutOff: '{file} 在第 {offset, number} 字节处的事务中间被截断，最后的 zxid 是 {zxid}。',
  logDamaged: '{file} 在第 {offset, number} 字节处损坏，只能读取到 zxid {zxid}。',
  gap: 'zxid {zxid} 之后缺少事务，因此数据树到此为止。{file} 从 {laterZxid} 继续。',
  missingStart: '没有快照，且日志从 zxid {laterZxid} 才开始。更早创建的节点及其所有后代均缺失。',
  digestMismatch: '数据树与最后一个事务中的校验和不一致，可能缺少某个日志。',
  uncertain:
    '数据树不确定：zxid {zxid} 至 {laterZxid} 的事务可能从未被提交。前任 Leader 的日志末尾可能含有未获法定人数确认的写入。请打开日志在该处没有缺口的其他成员的目录。',
  leaderChange:
    '数据树不确定：指定时间前后 Leader 发生了变更，新 Leader 可能已有这些文件中缺少的写入。请打开日志在该处没有缺口的其他成员的目录。',
  dropped: '日志中 zxid {zxid} 至 {laterZxid} 的事务已被略去，因为 {file} 表明集群没有保留这些事务。',
  unconfirmed:
    '日志以 zxid {zxid} 至 {laterZxid} 的事务结束，无法证明这些事务是否已提交。这是正常现象。但如果其他成员在没有此成员的情况下继续运行过，请打开其中一个成员的目录。',
  fuzzy: '这是模糊快照：生成期间客户端可能仍在写入，zxid {zxid} 前后的变更可能只包含了一部分。',
  noLogs:
    '未打开事务日志，因此不包含快照之后的变更。如需包含，请对数据目录运行 zoodeck open；日志在其他位置时请加上 --log-dir。',
  endsEarlier: '文件在指定时间之前就已结束，这里显示的是其最后的状态。',
  unknownAcls: '{count, plural, other {# 个节点}} 的 ACL 未知，显示为没有任何权限。',
  someStats:
    '备份包含 version、cversion 和 mtime。Stat 的其他字段未知，显示为 0。临时节点的所有者未知，各自以一个序号代替会话 ID。',
  noStats:
    '此导出文件不含 Stat。版本、时间和 zxid 未知，显示为 0。临时节点的所有者未知，各自以一个序号代替会话 ID。',
  noKinds: '该备份不含 TTL 和容器信息。这类节点在此为持久节点。',
  noQuotas: '该备份不含配额。',
  unread: '备份缺少 {count, plural, other {# 棵}}控制台无法读取的子树，例如 {path}。',
};
