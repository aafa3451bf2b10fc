import type { errors as source } from '../en/errors';
import type { Translation } from '../shape';

export const errors: Translation<typeof source> = {
  BAD_REQUEST: {
    title: '请求无效',
    next: '请检查输入。如果输入无误，请刷新页面，控制台可能已升级。',
  },
  BAD_PATH: {
    title: '这不是合法的节点路径',
    next: '路径须以“/”开头，不能含空段、“.”或“..”，也不能以“/”结尾。',
  },
  BAD_ORIGIN: {
    title: '变更来自其他来源，已被拒绝',
    next: '请在控制台自己的地址打开页面后重试。',
  },
  LOGIN_REQUIRED: {
    title: '您尚未登录',
    next: '请登录后重试。',
  },
  LOGIN_REFUSED: {
    title: '用户名或密码错误',
    next: '请检查后重试，并确认大写锁定是否已开启。',
  },
  LOGIN_UNAVAILABLE: {
    title: '暂时无法验证密码',
    next: '验证密码的服务器没有响应。请稍后重试，或使用其他登录方式。',
  },
  FORBIDDEN: {
    title: '您没有执行此操作的权限',
    next: '请向运维人员申请具有此权限的角色。“我的权限”页面列出了您已有的权限。',
  },
  BAD_SNAPSHOT: {
    title: '无法打开此文件',
    next: '请选择成员 version-2 目录中的快照，或本控制台生成的备份。',
  },
  READ_ONLY_CLUSTER: {
    title: '该集群在控制台中设为只读',
    next: '未做任何更改。控制台的管理员可在配置中取消只读。',
  },
  READ_ONLY_CONSOLE: {
    title: '本控制台为只读',
    next: '它已被取代，或正在演练。请在当前使用的控制台中更改。',
  },
  REASON_REQUIRED: {
    title: '该集群要求填写变更原因',
    next: '未做任何更改。请在按钮上方填写原因后重试。',
  },
  APPROVAL_REQUIRED: {
    title: '此变更需要审批',
    next: '未做任何更改。请申请审批。',
  },
  NO_AUTH: {
    title: 'ACL 不允许此操作',
    next: '请在控制台配置中为该集群添加具备相应权限的凭据，或调整该节点的 ACL。',
  },
  LOCKOUT: {
    title: '此 ACL 会使控制台自身失去访问权限',
    next: '请为控制台已有的身份保留 READ 和 ADMIN，或确认这正是您的意图。',
  },
  UNKNOWN_CLUSTER: {
    title: '未配置该集群',
    next: '请从已配置的集群中选择。',
  },
  UNKNOWN_MEMBER: {
    title: '该成员不在集群的连接字符串中',
    next: '请从已配置的成员中选择。',
  },
  UNKNOWN_JOB: {
    title: '该任务已不存在',
    next: '控制台会删除较早的任务。请重新生成计划。',
  },
  UNKNOWN_CHANGE: {
    title: '变更历史中没有此项',
    next: '历史容量有限，最早的记录会先被移除。',
  },
  UNKNOWN_BACKUP: {
    title: '该备份已不存在',
    next: '定时备份或文件已被删除。请重新加载页面查看当前内容。',
  },
  STORAGE_FAILED: { title: '备份存储出错', next: '请排除原因后重试。' },
  UNKNOWN_TOKEN: {
    title: '该令牌不存在',
    next: '可能已被他人移除。请重新加载页面。',
  },
  MANAGE_OFF: { title: '无法在浏览器中修改集群', next: '请在配置文件中设置 manage: true。' },
  HOST_NOT_ALLOWED: { title: '不允许连接此主机', next: '请换一个主机，或将它加入配置文件的 manage.hosts。' },
  CLUSTER_NOT_EDITABLE: { title: '无法在此修改该集群', next: '请在配置文件或命令行中修改。' },
  UNKNOWN_QUESTION: { title: '该问题已无需回答', next: '已有人回答，或控制台已识别出该集群。' },
  CLUSTER_EXISTS: { title: '该集群已存在', next: '请使用已有的集群，或更改 ID 或地址。' },
  CLUSTER_BUSY: { title: '集群正忙', next: '请等待其任务和滚动重启结束，或先停止它们。' },
  SECRET_REQUIRED: { title: '缺少密码或密钥', next: '请输入。已保存的密码和密钥不会发送到新地址。' },
  UNKNOWN_USER: {
    title: '该用户不存在',
    next: '该用户可能已被他人移除。请重新加载页面。',
  },
  USER_EXISTS: {
    title: '该用户名已存在',
    next: '请换一个用户名。',
  },
  OWN_ACCOUNT: {
    title: '您不能对自己的账号执行此操作',
    next: '这可能导致您无法访问。请联系其他管理员。',
  },
  TOKEN_EXISTS: {
    title: '您已有同名令牌',
    next: '请换一个名称。',
  },
  UNKNOWN_UPLOAD: {
    title: '上传的文件已不存在',
    next: '文件保留一小时，控制台重启后不再保留。请重新选择文件。',
  },
  UNKNOWN_CHECK: { title: '该检查已不存在', next: '有人删除了它。请重新加载页面。' },
  UNKNOWN_TARGET: { title: '该告警目标已不存在', next: '配置已变更。请重新加载页面。' },
  UNKNOWN_NOTE: {
    title: '备注已不存在',
    next: '有人删除了它。请重新加载页面。',
  },
  TURNED_OFF: { title: '此功能未开启', next: '请在控制台的配置中开启。' },
  NO_NODE: {
    title: '该节点不存在',
    next: '它可能刚刚被删除。请前往父节点，或重新加载。',
  },
  NODE_EXISTS: {
    title: '该路径的节点已存在',
    next: '请换一个名称，或打开已有的节点。',
  },
  NOT_EMPTY: {
    title: '该节点有子节点',
    next: '请先删除子节点，或删除整个子树。',
  },
  NO_CHILDREN_FOR_EPHEMERALS: {
    title: '临时节点不能有子节点',
    next: '请在持久节点下创建。',
  },
  VERSION_CONFLICT: {
    title: '该节点在此期间已被他人修改',
    next: '未保存任何内容。请对比双方的修改后再次保存。',
  },
  RECREATED_DURING_WRITE: {
    title: '修改已写入新的节点',
    next: '保存期间，另一个客户端删除并重新创建了该节点。此次修改覆盖了对方的内容，且无法撤销。请检查该节点。',
  },
  CANNOT_UNDO: {
    title: '此变更无法撤销',
    next: '未做任何更改。现状与该变更之后的状态不同，或变更之前的内容未保留。',
  },
  MOMENT_UNKNOWN: {
    title: '记录的历史中没有这一时间点',
    next: '请选择更晚的时间点。记录器只知道它启动之后的树，并且不包括中断期间。',
  },
  UNKNOWN_LOSS: {
    title: '这不是该集群当前的数据丢失',
    next: '未做任何更改。请重新查看概览中的问题。',
  },
  CLUSTER_REPLACED: {
    title: '这属于此前位于该地址的集群',
    next: '未做任何更改。请查看集群现在的内容，再重新生成计划或修改。',
  },
  INVALID_ACL: {
    title: 'ZooKeeper 不接受此 ACL',
    next: '请检查每一项的 scheme 和 id；“auth”要求会话已通过认证，“ip”网段需要 ZooKeeper 3.5。',
  },
  QUOTA_EXCEEDED: {
    title: '将超出该子树的配额',
    next: '未做任何更改。请先腾出空间，或提高配额。',
  },
  NESTED_QUOTA: {
    title: '此路径的上级或下级已有配额',
    next: '未做任何更改。成员在每条路径上只按一个配额计数：请先删除另一个，或直接修改它。',
  },
  RESTART_REFUSED: { title: '现在无法执行', next: '没有重启任何成员。' },
  RECONFIG_REFUSED: {
    title: '集群拒绝此次成员变更',
    next: '未做任何更改。',
  },
  SLOW_PATTERN: {
    title: '模式匹配过慢',
    next: '请使用更具体的模式，并避免 (a+)+ 这类嵌套重复。',
  },
  TOO_LARGE: {
    title: '超出单次请求的大小上限',
    next: '成员以 jute.maxbuffer 限制请求和应答的大小。如果子节点列表过长，请在“变更”页面启动记录器。',
  },
  TOO_MANY: {
    title: '一次请求过多',
    next: '请等待几秒。如果您选择了子树，请选择更小的子树。',
  },
  UNSUPPORTED: {
    title: '该成员不支持此操作',
    next: '需要更高的版本、开启相应的配置项，或使用 ZooKeeper 而不是 ClickHouse Keeper。',
  },
  NOT_KEPT: {
    title: '控制台无法写入磁盘',
    next: '请在控制台的数据所在磁盘上释放空间，然后重试。',
  },
  BUNDLED_NOT_STARTED: {
    title: '内置服务器启动失败',
    next: '请排除原因后重试。各服务器的日志在数据目录下对应的子目录中。',
  },
  DISK_FULL: {
    title: '控制台的磁盘已满',
    next: '没有做任何更改。请在控制台存放数据的位置释放一些空间，然后重试。',
  },
  OUTSIDE_CHROOT: {
    title: '它位于该集群的 chroot 之外',
    next: '未读取或更改任何内容。将同一集群再配置一次且不带 chroot，即可访问它。',
  },
  SCAN_INTERRUPTED: {
    title: '未能读完记录器的副本',
    next: '请重新开始。如果记录器尚未同步，控制台会改从成员读取。',
  },
  DISCONNECTED: {
    title: '控制台与集群之间没有会话',
    next: '请求未发出。控制台会持续重连，恢复后顶栏会显示。',
  },
  OUTCOME_UNKNOWN: {
    title: '结果未知',
    next: '请求已发出但未收到应答。请先确认现状，再决定是否重试。',
  },
  TIMEOUT: {
    title: '请求超时',
    next: '该成员响应缓慢或已挂起。请重试，或在概览中查看其状态。',
  },
  WORD_REFUSED: {
    title: '该成员拒绝此四字命令',
    next: '在其配置中加入下面这一行并重启即可放行：',
  },
  MEMBER_UNREACHABLE: {
    title: '无法连接该成员',
    next: '请确认它正在运行，且本机可访问其客户端端口。',
  },
  STARTING: { title: '控制台正在启动', next: '未做任何更改。请稍后重试。' },
  INTERNAL: {
    title: '控制台处理失败',
    next: '请重试。若仍然失败，可在控制台日志中查看原因。',
  },
  lostAnswer: {
    applied: '变更已生效',
    notApplied: '变更未生效',
    unclear: '结果未知',
    unreachable: '结果未知',
  },
  lost: {
    created: '应答丢失，但控制台已确认创建了 {path}。',
    saved: '应答丢失，但控制台已确认变更已保存。',
    deleted: '应答丢失，但控制台已确认该节点不再存在。',
    notCreated: '请求丢失，未创建任何内容。可以重试。',
    existed: '未创建：{path} 已存在。',
    notSaved: '请求丢失，未做任何更改。可以重试。',
    overtaken: '其他人先做了更改。请先查看当前内容，再决定是否重试。',
    notDeleted: '请求丢失，该节点仍然存在。可以重试。',
    absent: '{path} 处没有新的节点，但它可能已创建后又被删除。请先确认再重试。',
    alike: '有多个新的节点可能是您创建的，例如 {path}。请先比较再重试。',
    changed: '{path} 被更改了不止一次。请先查看当前内容，再决定是否重试。',
    gone: '{path} 已不存在：在您的变更之前或之后被其他人删除。',
    hidden: '控制台无权读取 {path}，无法确认。请先用其他身份确认再重试。',
    replaced: '{path} 被删除后又重新创建。请先查看再重试。',
    unreachable: '应答丢失，控制台也无法确认。请先查看历史记录和该节点，再决定是否重试。',
  },
  consoleUnreachable: {
    title: '控制台没有响应',
    next: '请确认控制台仍在运行，且本机可以访问它。',
  },
  unexpected: {
    title: '发生了意外错误',
    next: '请重试，或刷新页面。',
  },
};
