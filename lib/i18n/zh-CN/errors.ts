import type { errors as source } from '../en/errors';
import type { Translation } from '../shape';

const unchanged = '未做任何修改。';
const removed = '可能已被他人删除，请刷新页面。';
const freeSpace = '请清理控制台数据目录所在的磁盘，然后重试。';

export const errors: Translation<typeof source> = {
  BAD_REQUEST: { title: '请求无效', next: '请检查输入。如果输入无误，可能是控制台已升级，请刷新页面。' },
  BAD_PATH: {
    title: '节点路径不合法',
    next: '路径必须以“/”开头，不能以“/”结尾，各级名称不能为空、“.”或“..”。',
  },
  BAD_ORIGIN: { title: '已拒绝跨域的修改请求', next: '请通过控制台的监听地址打开页面，然后重试。' },
  LOGIN_REQUIRED: { title: '尚未登录', next: '请登录后重试。' },
  LOGIN_REFUSED: { title: '用户名或密码错误', next: '请检查后重试，注意是否开启了大写锁定。' },
  LOGIN_UNAVAILABLE: { title: '暂时无法验证密码', next: '目录服务器无响应。请稍后重试，或换一种登录方式。' },
  FORBIDDEN: { title: '没有操作权限', next: '请向运维人员申请有此权限的角色。已有的权限可从账号菜单查看。' },
  BAD_SNAPSHOT: {
    title: '无法打开文件',
    next: '请选择服务器 version-2 目录中的快照，或本控制台生成的备份。',
  },
  READ_ONLY_CLUSTER: {
    title: '集群在控制台中为只读',
    next: `${unchanged}如需修改，请在控制台配置中去掉此集群的 readOnly。`,
  },
  READ_ONLY_CONSOLE: {
    title: '本控制台为只读',
    next: '本控制台已由新的控制台接替，或正用于演练。请到现用的控制台操作。',
  },
  TAKEOVER_DENIED: {
    title: '当前账号不能接管',
    next: '在另一个控制台上，此账号不存在、密码或用户组不同，或者没有 settings 权限。可以请本机的运维人员运行“zoodeck takeover”。',
  },
  TAKEOVER_UNVERIFIED: {
    title: '无法核实当前账号',
    next: '无法确认另一个控制台是否已删除此账号。如果那边还在运行，请在那边点击“立即归档”后重试；否则请本机的运维人员运行“zoodeck takeover”。',
  },
  REASON_REQUIRED: { title: '此集群要求填写变更原因', next: `${unchanged}请在按钮上方填写原因后重试。` },
  APPROVAL_REQUIRED: { title: '此变更需要审批', next: `${unchanged}请提交申请，由他人审批。` },
  NO_AUTH: {
    title: 'ACL 不允许此操作',
    next: '请在控制台的集群配置中添加有此权限的认证信息，或请节点的负责人修改 ACL。',
  },
  LOCKOUT: {
    title: '此 ACL 会使控制台无法访问节点',
    next: '请为控制台的任一身份保留 READ 和 ADMIN，或确认仍要修改。',
  },
  LEAVES_MASK: {
    title: '脱敏数据将以明文显示',
    next: '新路径没有配置脱敏。请为该路径添加脱敏规则，或确认允许这些数据不再脱敏。',
  },
  REQUESTER_FORBIDDEN: {
    title: '申请人已无权执行此变更',
    next: `申请人的账号已被删除、停用或缺少权限。${unchanged}请驳回该申请。`,
  },
  UNKNOWN_CLUSTER: { title: '集群不存在', next: '请选择已配置的集群。' },
  UNKNOWN_MEMBER: { title: '集群的连接地址中没有这台服务器', next: '请选择已配置的服务器。' },
  UNKNOWN_JOB: { title: '任务已不存在', next: '控制台会清理旧任务。请重新生成计划。' },
  UNKNOWN_CHANGE: { title: '历史中没有这条变更', next: '历史有容量上限，控制台会先清理最早的变更。' },
  UNKNOWN_BACKUP: { title: '备份已不存在', next: '定时备份或备份文件已删除。请刷新页面，查看现有的备份。' },
  STORAGE_FAILED: { title: '备份存储出错', next: '请排除故障后重试。' },
  UNKNOWN_TOKEN: { title: '令牌不存在', next: removed },
  MANAGE_OFF: { title: '不能在浏览器中修改集群', next: '请在配置文件中设置 manage: true。' },
  HOST_NOT_ALLOWED: { title: '不允许连接此主机', next: '请更换主机，或将主机加入配置文件的 manage.hosts。' },
  CLUSTER_NOT_EDITABLE: { title: '此集群不能在页面上修改', next: '请修改配置文件或命令行参数。' },
  UNKNOWN_QUESTION: { title: '此问题已无需确认', next: '已有人确认，或控制台已识别出集群。' },
  CLUSTER_EXISTS: { title: '集群已存在', next: '请使用已有的集群，或修改 ID 或地址。' },
  CLUSTER_BUSY: {
    title: '集群正忙',
    next: '此集群上有任务或滚动重启正在执行。请等它结束，或先停止它，再重试。',
  },
  SECRET_REQUIRED: { title: '缺少密码或密钥', next: '请填写。已保存的密码和密钥不会发往新地址。' },
  UNKNOWN_USER: { title: '用户不存在', next: removed },
  USER_EXISTS: { title: '用户名已存在', next: '请更换用户名。' },
  OWN_ACCOUNT: {
    title: '不能对自己的账号执行此操作',
    next: '这可能导致您无法访问控制台。请联系其他管理员。',
  },
  TOKEN_EXISTS: { title: '您已有同名令牌', next: '请更换名称。' },
  UNKNOWN_UPLOAD: {
    title: '上传的文件已不存在',
    next: '上传的文件只保留一小时，控制台重启时也会删除。请重新选择文件。',
  },
  UNKNOWN_CHECK: { title: '检查项已不存在', next: '已有人删除此检查项，请刷新页面。' },
  UNKNOWN_TARGET: { title: '告警目标已不存在', next: '配置已修改，请刷新页面。' },
  UNKNOWN_NOTE: { title: '备注已不存在', next: '已有人删除此备注，请刷新页面。' },
  TURNED_OFF: { title: '此功能未开启', next: '请在控制台配置中开启。' },
  NO_NODE: { title: '节点不存在', next: '节点可能刚被删除。请返回父节点，或刷新页面。' },
  NODE_EXISTS: { title: '节点已存在', next: '请更换名称，或打开已有的节点。' },
  NOT_EMPTY: { title: '节点下还有子节点', next: '请先删除子节点，或删除整个子树。' },
  NO_CHILDREN_FOR_EPHEMERALS: { title: '临时节点不能有子节点', next: '请在持久节点下新建。' },
  VERSION_CONFLICT: { title: '节点已被他人修改', next: '本次修改未保存。请对比双方的修改，再重新保存。' },
  RECREATED_DURING_WRITE: {
    title: '修改写入了重建后的节点',
    next: '保存期间，其他客户端删除并重建了节点。本次修改覆盖了对方的内容，且无法撤销。请检查节点。',
  },
  CANNOT_UNDO: { title: '无法撤销此变更', next: `${unchanged}节点此后又被修改，或历史中没有变更前的状态。` },
  MOMENT_UNKNOWN: {
    title: '历史中没有此时间点的记录',
    next: '请选择更晚的时间。记录器启动之前和中断期间的数据树无法查看。',
  },
  UNKNOWN_LOSS: {
    title: '这次数据丢失已不是集群当前的问题',
    next: `${unchanged}请回到“概览”重新查看问题。`,
  },
  CLUSTER_REPLACED: {
    title: '此内容属于同一地址上原来的集群',
    next: `${unchanged}请核对当前数据，再重新生成计划。`,
  },
  ACL_UNDECIDED: {
    title: '需要为新节点选择 ACL',
    next: '未做任何修改。请重试并选择 ACL。',
  },
  INVALID_ACL: {
    title: 'ZooKeeper 不接受此 ACL',
    next: '请检查每一项的 scheme 和 id。“auth”要求会话已认证，“ip”网段需要 ZooKeeper 3.5 及以上版本。',
  },
  QUOTA_EXCEEDED: { title: '操作会超出子树的配额', next: `${unchanged}请删除部分节点或数据，或调高配额。` },
  NESTED_QUOTA: {
    title: '上级或下级路径已有配额',
    next: `${unchanged}ZooKeeper 不允许配额嵌套，请删除或修改已有的配额。`,
  },
  RESTART_REFUSED: { title: '当前无法执行', next: '未重启任何服务器。' },
  RECONFIG_REFUSED: { title: '集群拒绝了此次服务器变更', next: unchanged },
  SLOW_PATTERN: { title: '表达式匹配太慢', next: '请写得更具体，并避免 (a+)+ 这类嵌套重复。' },
  TOO_LARGE: {
    title: '超出单次请求的大小上限',
    next: '服务器用 jute.maxbuffer 限制请求和响应的大小。如果是子节点列表过长，请在“变更”页面开启变更记录。',
  },
  TOO_MANY: { title: '请求过多', next: '请等几秒再试。如果选择了子树，请缩小范围。' },
  UNSUPPORTED: {
    title: '服务器不支持此操作',
    next: '可能是版本过低、相关配置未开启，或服务器是 ClickHouse Keeper 而不是 ZooKeeper。',
  },
  NOT_KEPT: { title: '控制台无法写入磁盘', next: freeSpace },
  BUNDLED_NOT_STARTED: {
    title: '内置集群启动失败',
    next: '请排除原因后重试。各服务器的日志在数据目录下对应的子目录中。',
  },
  DISK_FULL: { title: '控制台的磁盘已满', next: `${unchanged}${freeSpace}` },
  OUTSIDE_CHROOT: {
    title: '路径在集群的 chroot 之外',
    next: '未读取或修改任何数据。如需访问，请为同一集群另加一份不带 chroot 的配置。',
  },
  SCAN_INTERRUPTED: {
    title: '未能读完记录器的副本',
    next: '请重新开始。如果记录器的数据不是最新的，控制台会改从服务器读取。',
  },
  DISCONNECTED: { title: '控制台未连接到集群', next: '请求未发出。控制台会不断重连，连接状态见顶栏。' },
  OUTCOME_UNKNOWN: {
    title: '结果未知',
    next: '请求已发出，但没有收到响应。请先确认操作是否已生效，再决定是否重试。',
  },
  TIMEOUT: { title: '请求超时', next: '服务器响应缓慢或无响应。请重试，或到“概览”查看服务器状态。' },
  WORD_REFUSED: { title: '服务器未开放此命令', next: '如需开放，请在服务器配置中加入下面一行，然后重启：' },
  MEMBER_UNREACHABLE: {
    title: '无法连接服务器',
    next: '请确认服务器正在运行，且控制台能访问客户端端口。',
  },
  STARTING: { title: '控制台正在启动', next: `${unchanged}请过一分钟再试。` },
  INTERNAL: { title: '控制台内部错误', next: '请重试。如果仍然失败，请查看控制台日志。' },
  lostAnswer: {
    applied: '变更已生效',
    notApplied: '变更未生效',
    unclear: '结果未知',
    unreachable: '结果未知',
  },
  lost: {
    created: '没有收到响应，但控制台已查到 {path}。',
    saved: '没有收到响应，但控制台已确认保存成功。',
    deleted: '没有收到响应，但控制台已确认节点不再存在。',
    notCreated: '请求丢失，节点未创建，可以重试。',
    existed: '{path} 已存在，未创建节点。',
    notSaved: '请求丢失，未做任何修改，可以重试。',
    overtaken: '他人抢先修改了节点。请先查看最新内容，再重试。',
    notDeleted: '请求丢失，节点仍然存在，可以重试。',
    absent: '{path} 处没有新节点，但也可能是创建后又被删除。请先确认，再重试。',
    alike: '有多个新节点可能是您创建的，例如 {path}。请先对比，再重试。',
    changed: '{path} 已被多次修改。请先查看最新内容，再重试。',
    gone: '{path} 已不存在：有人在本次变更之前或之后删除了节点。',
    hidden: '控制台无权读取 {path}，无法确认结果。请先用其他身份确认，再重试。',
    replaced: '{path} 已被删除并重建。请先查看节点，再重试。',
    unreachable: '没有收到响应，控制台也无法确认结果。请先查看变更历史和节点，再重试。',
  },
  consoleUnreachable: { title: '控制台无响应', next: '请确认控制台正在运行，且本机可以访问。' },
  notResumed: '任务未能继续执行，之前完成的变更仍然保留。',
  unexpected: { title: '发生意外错误', next: '请重试，或刷新页面。' },
};
