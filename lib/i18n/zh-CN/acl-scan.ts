import type { aclScan as source } from '../en/acl-scan';
import type { Translation } from '../shape';

export const aclScan: Translation<typeof source> = {
  label: '子树的 ACL',
  scope: { label: '要显示的 ACL', znode: '此节点', subtree: '子树' },
  verdict: {
    running: '正在读取 ACL…',
    empty: '此子树中没有对您可见的节点。',
    skipped: '成员不检查 ACL（skipACL），任何人都可以执行所有操作。',
    open: '{znodes, plural, other {# 个节点}} 中有 {open, number} 个可被任何人修改。',
    openSoFar: '至少有 {open, plural, other {# 个节点}} 可被任何人修改。',
    exposed: '部分受保护的节点存在风险。',
    unread: '未发现开放的节点，但有些节点未被读取。',
    parentUnread: '未发现开放的节点，但未检查能否通过父节点删除。',
    protected: '{znodes, plural, other {# 个节点}} 均受保护，不会被随意修改。',
  },
  overLimit: '此子树的节点超过 {max, number} 个。完整扫描会为每个节点向成员发送一次请求。',
  stopped: '扫描提前结束，计数不完整。',
  run: {
    progress: '扫描进度',
    read: '已读取 {read, plural, other {# 个节点}}',
    readOf: '已读取 {read, number} / {total, number} 个节点',
  },
  stop: '停止',
  again: '重新扫描',
  scanAll: '扫描整个子树',
  export: '下载 CSV',
  revoke: '收回所有人的权限…',
  addCheck: '出现开放的节点时告警…',
  outdated: '本次扫描之后树可能已有变更。请重新扫描以查看当前的 ACL。',
  findings: {
    label: '发现的问题',
    open: {
      title: '{count, plural, other {# 个节点}} 对所有人开放。',
      help: '任何客户端都可以修改其值、子节点或 ACL。最上层的是：',
    },
    openBelowProtected: {
      title: '{count, plural, other {# 个开放的节点}} 位于受保护的父节点之下。',
      help: 'ACL 不会继承。',
    },
    deletable: {
      title: '任何人都可以删除 {count, plural, other {# 个受保护的节点}}。',
      help: '谁能删除一个节点，由其父节点的 ACL 决定。',
    },
    credentials: {
      title: '任何人都可以读取 {count, plural, other {# 个含凭据的节点}}。',
      help: '请先加以保护，再更换凭据。',
    },
    deletableOnceEmpty: {
      title: '{count, plural, other {# 个受保护的节点}} 一旦没有子节点，即可被任何人删除。',
      help: '其父节点是开放的。',
    },
    aclUnread: {
      title: '控制台无权读取 {count, plural, other {# 个节点}} 的 ACL。',
      help: '需要读或管理权限。',
    },
    childrenUnread: {
      title: '控制台无法列出 {count, plural, other {# 个节点}} 的子节点。',
      help: '其下的节点未被计入，也可能是开放的。',
    },
    parentUnread: {
      title: '{count, plural, other {# 个节点}} 的父节点未经检查。',
      help: '父节点的 ACL 可能允许任何人删除其子节点。受您的角色、该 ACL 本身或 chroot 所限，无法读取它。',
    },
  },
  paths: { more: '另有 {count, number} 个', fewer: '收起', notListed: '另有 {count, number} 个未列出' },
  groups: {
    title: '{count, plural, other {# 种 ACL}}',
    filtered:
      '{all, plural, other {# 种 ACL}} 中的 {count, number} 种，涉及 {znodes, plural, other {# 个节点}}',
    soFar: '目前读到的前几种 ACL',
    filter: '按身份筛选',
    filterHelp: '筛选结果是列有该身份或其所在网段的 ACL。在其他节点上，该身份同样拥有授予所有人的权限。',
    only: '本次扫描只列出与“{identity}”匹配的 ACL。',
    unlisted:
      'ACL 种类过多，另有 {count, plural, other {# 个节点}} 的 ACL 未列出，但已计入上方的问题。输入一个身份即可扫描它的 ACL。',
    scanIdentity: '扫描此身份',
    scanAll: '扫描所有身份',
    more: '显示更多（还有 {count, number} 种）',
    znodes: '{count, plural, other {# 个节点}}',
    open: '开放',
    starts: '始于',
    withHash: '{name}（哈希 {mark}）',
    change: '授予或收回权限：{name}…',
    entries: '条目：{entries}',
    byAdmin: '拥有管理权限的客户端可以授予自己其他所有权限。',
  },
  notes: {
    partial: '只统计您的角色有权读取的节点。',
    enforcement: '此摘要假定成员会检查 ACL。若设置了 skipACL=yes，成员不会检查。',
  },
};
