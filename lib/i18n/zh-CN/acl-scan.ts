import type { aclScan as source } from '../en/acl-scan';
import type { Translation } from '../shape';

export const aclScan: Translation<typeof source> = {
  label: '子树 ACL',
  scope: { label: 'ACL 查看范围', znode: '当前节点', subtree: '子树' },
  verdict: {
    running: '正在读取 ACL…',
    empty: '子树中没有您可查看的节点。',
    skipped: '服务器不校验 ACL（skipACL），任何人都能执行任何操作。',
    open: '{znodes, number} 个节点中，有 {open, number} 个任何人都能修改。',
    openSoFar: '至少有 {open, number} 个节点任何人都能修改。',
    exposed: '部分受保护的节点存在风险。',
    unread: '未发现开放节点，但部分节点未读取。',
    parentUnread: '未发现开放节点，但未检查能否凭父节点的权限删除。',
    protected: '{znodes, plural, =1 {该节点} other {全部 # 个节点均}}受保护，不能随意修改。',
  },
  overLimit: '子树超过 {max, number} 个节点。完整扫描时，每个节点都要向服务器发送一次请求。',
  stopped: '扫描提前结束，统计不完整。',
  run: {
    progress: '扫描进度',
    read: '已读取 {read, plural, other {# 个节点}}',
    readOf: '已读取 {read, number} / {total, number} 个节点',
  },
  stop: '停止',
  again: '重新扫描',
  scanAll: '扫描整个子树',
  export: '下载 CSV',
  revoke: '收回“所有人”的权限…',
  addCheck: '发现开放节点时告警…',
  outdated: '扫描后数据树可能已有变更，重新扫描可查看最新的 ACL。',
  findings: {
    label: '发现的问题',
    open: {
      title: '{count, number} 个节点对所有人开放。',
      help: '任何客户端都能修改数据、子节点或 ACL。其中最上层的节点：',
    },
    openBelowProtected: {
      title: '{count, number} 个开放节点位于受保护的父节点下。',
      help: '子节点不继承父节点的 ACL。',
    },
    deletable: {
      title: '{count, number} 个受保护的节点任何人都能删除。',
      help: '能否删除节点，取决于父节点的 ACL。',
    },
    credentials: {
      title: '{count, number} 个节点含认证信息，且任何人都能读取。',
      help: '请先收紧 ACL，再更换认证信息。',
    },
    deletableOnceEmpty: {
      title: '{count, number} 个受保护的节点一旦没有子节点，任何人都能删除。',
      help: '父节点对所有人开放。',
    },
    aclUnread: {
      title: '控制台无权读取 {count, number} 个节点的 ACL。',
      help: '需要读取或管理权限。',
    },
    childrenUnread: {
      title: '控制台无法列出 {count, number} 个节点的子节点。',
      help: '下级节点未计入统计，其中可能有开放节点。',
    },
    parentUnread: {
      title: '{count, number} 个节点的父节点未检查。',
      help: '父节点的 ACL 可能允许任何人删除子节点，但受角色、ACL 本身或 chroot 限制，无法查看。',
    },
  },
  paths: { more: '另有 {count, number} 个', fewer: '收起', notListed: '另有 {count, number} 个未列出' },
  groups: {
    title: '{count, plural, other {# 种 ACL}}',
    filtered: '匹配 {count, number} 种 ACL（共 {all, number} 种），涉及 {znodes, number} 个节点',
    soFar: '目前扫描到的前几种 ACL',
    filter: '按身份筛选',
    filterHelp: '筛选出包含该身份或其所在网段的 ACL。在其他节点上，该身份仍拥有“所有人”的权限。',
    only: '本次扫描只列出与“{identity}”匹配的 ACL。',
    unlisted:
      'ACL 种类过多，另有 {count, number} 个节点的 ACL 未列出，但已计入“发现的问题”。可输入身份，单独扫描相关的 ACL。',
    scanIdentity: '扫描该身份',
    scanAll: '扫描所有身份',
    more: '显示更多（还有 {count, number} 种）',
    znodes: '{count, plural, other {# 个节点}}',
    open: '开放',
    starts: '起始路径',
    withHash: '{name}（哈希 {mark}）',
    change: '授予或收回权限：{name}…',
    entries: '条目：{entries}',
    byAdmin: '客户端有了管理权限，就能给自己授予其他所有权限。',
  },
  notes: {
    partial: '仅统计您的角色有权读取的节点。',
    enforcement: '以上结论的前提是服务器校验 ACL；配置 skipACL=yes 后不再校验。',
  },
};
