import { eachSystem } from '../each-system';
import type { problems as source } from '../en/problems';
import type { Translation } from '../shape';

const how =
  '{how, select, refused {：其端口拒绝连接} unreachable {：其地址没有任何应答} hangs {：它接受连接但不应答} noAddress {：其主机名无法解析} noRoute {：没有到其地址的路由} moved {：{host} 现在解析为 {to}（此前为 {from}），而新地址没有任何应答} certificate {：其 TLS 证书不受信任} ownCertificate {：它不接受控制台的 TLS 证书} foreign {：在其端口应答的是其他程序} closes {：它未作应答就关闭连接} other {}}';
const unreached = '控制台无法连接 {member}';

export const targetFailure =
  '{why, select, status {返回 HTTP 状态码 {code}} refused {端口拒绝连接} noAddress {主机名无法解析} timeout {响应超时} tls {TLS 连接失败（{code}）} login {邮件服务器拒绝登录} rejected {邮件服务器拒收（{code}）} proxyFailed {无法使用代理 {proxy}（{code}）} proxyRefused {代理 {proxy} 拒绝了请求，HTTP 状态码 {code}} proxyOrTarget {目标或代理 {proxy} 返回 HTTP 状态码 {code}} other {连接失败（{code}）}}';

const beforeStart =
  '{start, select, compare {它可能保存着正在服务的成员所缺少的写入。启动或修复它之前，请按恢复向导复制并比较它的目录。} rebuild {请勿启动或修复它：正在服务的成员已丢失数据，它可能保存着唯一的副本。} inspect {启动或修复它之前，请按恢复向导复制并检查所有成员的目录。} other {}}';

const task = {
  is: '后台任务 {target} {how, select, hanging {已卡住} other {持续失败{cause, select, stored {：无法读取已存储的数据（{what}）} code {（{what}）} other {}}}}',
  next: '{how, select, hanging {请检查控制台的磁盘是否有响应，然后重启控制台。} other {{cause, select, stored {请运行写入该数据的版本，或从归档恢复控制台。} other {请在控制台日志中查找 {target}Failed 并排除原因。如果问题仍在，请重启控制台。}}}}',
};

export const problems: Translation<typeof source> = {
  uncertain: '这是最可能的原因，但不排除其他原因。',
  causes: {
    confirmed: '原因',
    possible: '{count, plural, other {可能的原因}}',
    line: '{label}：{causes}{more, plural, =0 {} other { · 另有 # 项}}',
    excluded: '已排除',
    others: '尚未排除',
    evidence: '证据',
    sources: {
      adminServer: 'AdminServer',
      prometheus: '指标端点',
      connection: '连接尝试',
      session: '控制台的会话',
      console: '控制台',
      log: '日志',
    },
  },
  makers: '查看变更',
  silence: '静默 {hours} 小时',
  acknowledgeLoss: '确认为有意操作',
  reopenLoss: '撤销确认',
  unsilence: '取消静默',
  is: {
    tunnel: '{finding}',
    check:
      '检查“{check}”{unread, select, yes {无法执行} other {未通过}}{compared, select, yes {（{value}/{against} 个节点）} other {}}：{finding}',
    unlistedDown: '连接字符串未列出的投票成员没有与 Leader 同步：{against} 个投票成员中的 {value} 个',
    twoQuorums: '各成员的服务器列表允许两组成员分别达到法定人数：一组是 {own}，另一组是 {others}',
    neededVoter:
      '各成员的服务器列表不同，{whose, select, member {{members} } other {{members} 中任意一个}}故障时写入{known, select, yes {就可能} other {或许会}}停止',
    notInEnsemble: '连接字符串已过时：{member} 不在集群的配置中',
    restartStopped:
      '滚动重启已停止，{against} 个成员中完成了 {value} 个{missing, select, no {} other {，{missing} 尚未恢复}}',
    identityUnknown:
      '控制台无法判断这是否就是已知的某个集群{paused, select, yes {，为该集群设置的备份和记录已暂停} other {}}',
    loginFailed:
      '{method, select, kerberos {控制台的 Kerberos 登录失败} other {控制台登录成员失败}}{reason, select, no {} other {：{reason}}}',
    strangers:
      '{alone, select, yes {{members} 以单机模式运行，与其他成员不是同一个集群} several {这些成员各自以单机模式运行，不属于同一个集群：{members}} other {这些成员不属于同一个集群：{members}}}',
    dataLost:
      '{how, select, empty {数据已丢失：数据树现在为空} older {部分数据已丢失：zxid 发生了回退} rebuilt {集群已重建：最早的几个节点与之前不同} other {数据已被替换：最早的几个节点与之前不同}}{intended, select, yes {（已确认为有意操作）} other {}}',
    dataDiffers:
      '{member} 的数据与其他成员不一致：{by, select, znodes {它有 {value} 个节点，其他成员有 {against} 个} ephemerals {它有 {value} 个临时节点，其他成员有 {against} 个} dataBytes {它有 {value} 字节，其他成员有 {against} 字节} digest {同一 zxid 的摘要不同} other {每个新事务都出现摘要不匹配}}',
    memberBehind: '{member} 落后其他成员至少 {value}',
    repeatedElections:
      '{stalls, select, no {集群在 {against}内选举了 {value} 次 Leader} other {写入反复停滞，直到选出新的 Leader（{against}内 {stalls} 次，最长 {seconds} 秒）}}',
    duplicateId: '{members} 报告了相同的 ID {own}，因此只算一票',
    noneAnswers: `{how, select, closes {所有成员都关闭了控制台的连接} other {没有成员应答}}{how, select, refused {：它们的端口拒绝连接} hangs {：它们接受连接但不应答} noAddress {：它们的主机名无法解析} noRoute {：没有到它们地址的路由} moved {：它们的主机名解析到的地址已改变} certificate {：它们的 TLS 证书不受信任} ownCertificate {：它们不接受控制台的 TLS 证书} foreign {：在它们端口应答的是其他程序} other {}}`,
    noLeader:
      '{writes, select, no {无法写入：{lost, select, yes {{against} 个投票成员中{bound, select, yes {最多有} other {只有}} {value} 个正常} other {各成员没有 Leader}}} other {有应答的成员都没有 Leader}}{some, select, yes {。缺少：{members}} other {}}',
    writesStalled: '{members} 上的请求已等待 {value}，期间没有写入完成',
    recurringStalls:
      '{where, select, all {写入} other {{members} 上的请求}}反复停滞{why, select, paused {，期间{self, select, yes {该成员} other { {suspects} }}没有响应} disk {，期间 {suspects} 在等待存储} other {}}{harm, select, expired {，且有会话过期} reconnects {，且客户端连接中断} other {}}（{against}内 {value} 次，最长 {seconds} 秒）',
    recentOutage: '最近五分钟内，客户端有 {value}无法写入',
    clientsGone:
      '{why, select, refused {客户端被拒之门外：它们不断尝试连接，} retrying {客户端似乎被拒之门外：} expired {几乎所有客户端的会话都已过期：} other {几乎所有客户端都已断开：}}数量从 {against} 降至 {value}',
    hostAtLimit:
      '{hasClient, select, yes {{client} } other {某台主机{sure, select, yes {} other {似乎}}}}与 {members} 之间有 {value} 个连接，已达到 maxClientCnxns',
    memberStalled:
      '{of, select, disk {{member} 已有 {value} 未完成事务日志的写入} other {{member} 上的请求已等待 {value}}}',
    crashLoop: '{member} 在 {against}内退出并重新启动了 {value} 次',
    memberDown: `{known, select, no {${unreached}} other {{how, select, noAddress {${unreached}} noRoute {${unreached}} moved {${unreached}} certificate {${unreached}} ownCertificate {${unreached}} foreign {${unreached}} other {{member} 不可用}}}}${how}`,
    outOfReach: `控制台无法连接 {member}{known, select, no {} session {，但它在正常工作} other {，但它仍在多数派中}}${how}`,
    heavyReads:
      '{what, select, value {{path} 大小为 {against}，{who, select, client {{client} } console {本控制台} other {客户端}}每秒读取 {times} 次（{value}/s）} children {{path} 的子节点列表大小为 {against}，{who, select, client {{client} } console {本控制台} other {客户端}}每秒读取 {times} 次（{value}/s）} below {响应过大：{who, select, client {{client} } console {本控制台} other {客户端}}在 {path} 下读取 {value}/s} other {响应过大：{who, select, client {{client} } console {本控制台} other {客户端}}在 {member} 读取 {value}/s}}',
    passingSessions:
      '{who, select, client {{client} } other {客户端}}在 {member} 每秒打开并关闭 {value} 个会话',
    slowDisk:
      '写入缓慢：{member} 写入磁盘需要 {value}{compared, select, yes {（其他成员为 {against}）} other {}}',
    slowConsole: '所有成员对控制台的应答都很慢，需要 {value}',
    slowNetwork:
      '到 {member} 的网络很慢：每次应答需要 {value}{compared, select, yes {（其他成员为 {against}）} other {}}',
    hangs: '请求可能延迟：{member} 的响应耗时 {value}{leads, select, yes {，且它是 Leader} other {}}',
    slowWrites:
      '写入缓慢：{whose, select, member {{member} } other {}}{timed, select, sync {每次 sync 需等待 {value}} other {每次写入需要 {value}}}',
    slowReads: '读取缓慢：{member} 每次读取需要 {value}',
    notJoined:
      '{member} {after, select, start {在 {value}前重启，此后一直没有加入其他成员} other {正在运行，但没有加入其他成员}}',
    notServing:
      '{member} {readOnly, select, yes {已脱离法定人数，只提供读服务} other {不再为客户端提供服务，但仍在运行}}',
    clientsAhead:
      '{sure, select, yes {客户端因见过更新的 zxid 而被拒绝：在 {members} 上共 {value} 次} other {客户端似乎被拒绝：发往 {members} 的 {value} 个请求未得到应答}}',
    noSessions: '{member} 应答四字命令，但不为控制台建立会话',
    refusesClients:
      '{member} 拒绝了 {value} 个连接，因为某台客户端主机达到 maxClientCnxns，或成员自身达到上限',
    breakingConnections:
      '{hasClient, select, yes {{client} 的连接反复中断} probably {{client} 的连接可能在反复中断} other {客户端连接反复中断}}：最近一分钟内 {value} 次',
    largeSession:
      '一个会话{hasClient, select, no {} other {（{client}）}}{hasPath, select, yes {在 {path} 下} other {}}的临时节点路径共 {value}，而 jute.maxbuffer 为 {against}{affected, select, yes {。该会话结束时可能导致集群停止服务} other {}}',
    expiringSessions:
      '会话反复过期{hasClient, select, yes {，其中包括 {client} 的会话} probably {，可能是 {client} 的会话} other {}}{hasPath, select, yes {（临时节点位于 {path} 下）} other {}}：{against}内过期 {value} 个',
    growingWatches: '{member} 上的监听数持续增长：从 {against} 增加到 {value}',
    refusedLogins:
      '{why, select, required {{member} 因客户端未登录而关闭了 {value} 个会话} other {{member} 在最近一分钟内拒绝了 {value} 次登录}}',
    failedHandshakes: '{member} 在最近一分钟内拒绝了 {value} 个 TLS 连接',
    filesNearLimit:
      '{member} {earlier, select, yes {最后一次应答时} other {}}已打开 {value} 个文件和连接，上限为 {against}',
    watchStorm: '{member} 每秒发送 {value} 条通知',
    deadlock: '死锁：{value} 个客户端（{clients}）在 {paths} 互相等待',
    ownerlessLock:
      '没有客户端能获得 {path}：持久节点 {znode} 排在队首，{several, select, yes {{value} 个客户端在等待} other {1 个客户端在等待}}{others, select, no {} other {（另有 {others} 把锁也是如此）}}',
    stuckLock:
      '{known, select, both {{address} 上的 {name}} other {{name}}} 持有 {path}，{several, select, yes {{value} 个客户端在等待} other {1 个客户端在等待}}{others, select, no {} other {（另有 {others} 把锁也是如此）}}',
    stuckQueue:
      '没有客户端消费 {path}{others, select, no {} 1 { 和另外 1 个队列} other { 和另外 {others} 个队列}}：{value} 个条目在等待，每分钟新增 {against} 个，且没有条目被取走',
    ...eachSystem(
      '{named, select, yes {{finding}} root {{finding}（{path}）} other {{system}：{finding}}}{others, select, no {} other {（另有 {others} 个问题）}}',
    ),
    closedSubtree:
      '{who, select, known {ACL 只允许 {readers} 读取 {path}，控制台被拒绝} nobody {ACL 不允许任何人读取 {path}} other {{path} 的 ACL 拒绝了控制台}}',
    drift:
      '{more, select, no {} other {{more} 个已保存的比较发现差异。}}{comparison}：{several, select, yes {{value} 个节点不同} other {1 个节点不同}}',
    notCompared:
      '比较 {comparison} 无法运行{more, select, no {} other {（另有 {more} 个也无法运行）}}：{fault}',
    backupFailing:
      '{why, select, late {备份 {target} 已逾期} gone {备份 {target} 的最新文件不存在} other {备份 {target} 失败}}',
    recorderStopped: '记录器{why, select, crashing {反复退出} lagging {落后超过一分钟} other {未在记录变更}}',
    historyDamaged: '已记录的历史中有文件损坏',
    clusterTaskFailing: task.is,
    databaseDamaged:
      '控制台的数据库 {target} {how, select, damaged {已损坏} removed {在使用中被删除或替换} missing {已丢失，并已被空数据库取代} other {无法打开，新数据仅保存在内存中}}',
    clusterFileLost: '控制台的文件 {target} 丢失、损坏或被替换',
    clustersDisabled:
      '控制台未在监控 {clusters}：{why, select, secretMissing {缺少 zoodeck.yaml 引用的密码或密钥} secretsLost {clusters.key 无法解密已存储的密码或密钥} hostNotAllowed {manage.hosts 不允许该地址} other {另一个集群具有相同的成员}}',
    taskFailing: task.is,
    settingsDiffer:
      '{what, select, value {{member} 的 {setting} 为 {own}，其他成员为 {others}} line {{member} 的 {setting} 行与其他成员不同} other {各成员的 {setting} 不同：{own}}}{more, select, yes {。其他不同之处：{rest}} other {}}',
    growingFolders:
      '{fastest} 的数据目录已超过一天只增不减：当前为 {value}，每天增加 {against}{rest, select, no {} other {。同样在增长的成员：{rest}}}',
    sequenceNearEnd: '顺序节点的编号即将用尽：{against} 个中已用 {value} 个',
    certificateNearEnd:
      '{whose, select, console {控制台的 TLS 证书} other {{member} 的 TLS 证书}}{over, select, yes {已过期} other {将在 {value} 后过期}}',
    answerNearLimit: '有一个响应的大小为 {value}，而客户端默认最多接受 {against}',
    quotaZnodesNearLimit:
      '配额{share, select, more {已超出} all {已用尽} other {即将用尽}}：{against} 个节点中已用 {value} 个',
    quotaDataNearLimit:
      '配额{share, select, more {已超出} all {已用尽} other {即将用尽}}：{against} 中已用 {value}',
    moreConnections: '连接数从 {against} 增加到 {value}',
    moreWatches: '监听数从 {against} 增加到 {value}',
    moreZnodes: '节点数从 {against} 增加到 {value}',
    newZnodes: '节点数快速增长：从 {against} 个增加到 {value} 个',
    moreData: '数据量从 {against} 增加到 {value}',
    moreEphemerals: '临时节点数从 {against} 增加到 {value}',
    consoleDiskFull:
      '控制台的磁盘{cause, select, inodes {已满，inode 已用尽} quota {已达到配额} readOnly {只读或出现故障} other {已满}}，因此变更会被拒绝，指标也无法保存',
    consoleDiskFilling:
      '控制台的磁盘{cause, select, inodes {的 inode 即将用尽} trend {约 {hours} 小时后将写满：剩余 {value}，共 {against}} other {即将写满：剩余 {value}，共 {against}}}',
    consoleOverloaded: '控制台过载，显示的数据可能已过时',
    archiveFailing: '控制台无法保存自身数据的归档',
    archiveShared: '另一个控制台保存了更新的归档，本控制台现为只读',
    archiveSpaceLow:
      '{step, select, restore {恢复控制台的归档约需 {value}，而其所在的卷共 {against}} other {保存控制台的归档约需 {value} 可用空间，目前剩余 {against}}}',
    consoleReplaced:
      '{successor, select, no {另一个控制台} other {{successor} 上的控制台}}已接管，本控制台现为只读',
    consoleRestored: '控制台正在使用从归档恢复的数据，该归档保存于 {savedAt}',
    configurationInvalid: '配置文件{atLine, select, no {} other {第 {atLine} 行}}有误，仍在使用之前的设置',
    alertTargetFailing: `告警目标“{target}”{partly, select, yes {的 {against} 个地址中有 {value} 个} other {}}发送失败：${targetFailure}`,
    heartbeatFailing: `心跳 URL 请求失败：${targetFailure}`,
  },
  origin: {
    changes: '<subject></subject> 每秒变化 {count} 次，有 {watches} 个监听。',
    newZnodes: '<subject></subject> 下新增了约 {count} 个节点。',
    newData: '<subject></subject> 下新增了约 {count} 的数据。',
    at: '位置：<subject></subject>。',
    has: '其中 {count} 个在 <subject></subject> 下。',
    busiestPath: '大部分请求针对 <subject></subject> 及其后代。',
    busiestClient: '大部分请求来自 <subject></subject>。',
    holds: '<subject></subject> 在该成员上有 {count} 个连接。',
    writes: '<subject></subject> 在写入该处。',
    mayWrite: '<subject></subject> 很可能在写入该处。它每秒发送 {count} 个请求，多于其他任何写入的客户端。',
    session: '该会话属于 <subject></subject>。',
    mayWatch:
      '这些监听可能由 <subject></subject> 设置。它每秒发送 {count} 个请求，其他主机的请求量都不足以造成这一增长。',
    owns: '其中 {count} 个属于 <subject></subject>。',
    reads: '<subject></subject> 每秒读取它 {count} 次。',
  },
  next: {
    tunnel: '{advice}',
    check: '{unread, select, yes {请让控制台能够读取这些节点} other {请修正这些节点}}，或修改该检查。',
    unlistedDown: '请在连接字符串中列出所有投票成员，控制台才能指出缺少哪些成员并查找原因。',
    twoQuorums:
      '如果网络把两组隔开，它们会各自选出 Leader 并接受不同的写入。请让所有成员的 server 行保持一致。每次只增减一个投票成员，或使用 reconfig。',
    neededVoter:
      '{known, select, yes {} other {控制台无法确认每个投票成员及其列表。连接字符串未列出所有投票成员，或有成员不应答 conf。}}请完成或撤销这次变更：启动列表中的服务器，并让所有成员的 server 行保持一致。请先重启其他成员。',
    notInEnsemble:
      '{serves, select, yes {它仍在为客户端提供服务，但没有投票权。} other {集群不依赖它。}}除非即将加入该成员，请把控制台和所有客户端的连接字符串改为 {connect}',
    restartStopped: '原因见“成员”页。可在该页继续或结束重启。',
    identityUnknown:
      '{reason, select, noAnswer {新地址上还没有成员应答。请检查地址，或} mayBeCopy {它也可能是恢复出来的副本。请} other {它的根节点为空或不可读。请}}在“设置”中回答该问题（需要 settings 权限）。在此之前，两者的脱敏和审批规则都会生效。',
    loginFailed:
      '登录成功之前，控制台无法读写节点。{method, select, kerberos {请在“成员”页测试 Kerberos，找出失败的步骤。} other {请检查 zoodeck.yaml 中该集群的凭据。}}',
    strangers:
      '客户端重连到其他成员时可能看到不同的数据。请从连接字符串中移除属于其他集群的成员，或更正它们 zoo.cfg 中的 server 配置行。',
    dataLost:
      '{refuses, select, yes {见过更新 zxid 的客户端在重启之前会被成员拒绝。} other {}}{intended, select, yes {} other {请保留所有旧的数据目录和存储卷。}}此前的计划无法再执行，此前的变更也无法撤销。{how, select, rebuilt {} other {{intended, select, yes {之后再次丢失数据时会重新报告。} other {不要启动已停止的成员：它可能保存着唯一的副本。此问题会显示 24 小时，之后作为提示再保留 6 天。确认为有意操作或用 zkData recover build 恢复后，它会提前结束。}}}}',
    dataDiffers:
      '客户端连接的成员不同，得到的结果也不同。请复制每个成员的数据目录，并运行 zkData recover verify 查看哪些节点不同。如果其他成员的数据正确，请停止该成员，移走它的 version-2 目录后再启动，它会加载 Leader 的数据。仅重启无法修复。{by, select, digest {如果各成员的 locale 不同，非 ASCII 路径的摘要也会不同。} other {}}',
    memberBehind:
      '它的客户端会读到旧数据，Watch 事件也会延迟。请检查它的磁盘、垃圾回收以及到 Leader 的网络。',
    repeatedElections:
      '每次选举都会断开所有客户端并暂停写入。控制台没有发现可以解释这些选举的重启或 reconfig。请查看前任 Leader 在这些时间的日志。',
    duplicateId:
      '集群的实际冗余比成员数量显示的要少。请在每个成员的 myid 文件中写入其 server 配置行的 ID，并重启修改过的成员。',
    noneAnswers:
      '控制台无法判断 ZooKeeper 是否仍在为其他客户端提供服务。{how, select, refused {启动成员之前，请先按恢复向导操作。} other {}}',
    noLeader:
      '{lost, select, yes {多数投票成员恢复后即可写入。} other {{writes, select, no {选举通常只需几秒钟。} other {控制台看不到的投票成员可能仍达到法定人数。}}{some, select, yes {启动成员之前，请先按恢复向导操作。} other {}}}}',
    writesStalled: '请先检查事务日志所在的磁盘。重启成员之前，请先获取线程转储。',
    recurringStalls:
      '{why, select, paused {请检查这些时刻是否有长时间的垃圾回收、内存交换或 CPU 限流。} disk {请检查这些时刻还有哪些程序在使用事务日志所在的存储。} other {请将这些时刻与各成员的垃圾回收和磁盘活动进行对比。}}',
    recentOutage: '时间线显示了事情的经过。',
    clientsGone: '控制台自身的会话不能说明其他客户端的情况。请查看某个应用的日志，并检查当时有哪些变更。',
    hostAtLimit: '成员会拒绝该主机的更多连接。请找出该主机上泄漏连接的程序，或提高 maxClientCnxns。',
    memberStalled:
      '{of, select, disk {该成员不再确认写入，写入只能依靠其他投票成员。请检查其磁盘。} other {其客户端在切换到其他成员之前无法工作。重启之前，请先获取线程转储。}}',
    crashLoop: `请查看每次退出前的日志。${beforeStart}`,
    memberDown: `{known, select, no {控制台无法判断它是否仍在参与集群。} other {它没有在配置的地址上为客户端提供服务。}}${beforeStart}`,
    outOfReach:
      '{known, select, session {控制台在该成员上的会话仍然有效，但无法新建连接。} no {它可能仍在参与集群。} other {其他成员报告它已同步。客户端可能同样无法连接它。}}请检查该成员的地址，以及从控制台到其客户端端口的网络。',
    heavyReads:
      '这会占用所有其他客户端的网络和内存。请让该客户端设置监听，只在变化后重新读取。减小该值或列表也有帮助。',
    passingSessions: '每个会话都会产生两次写入。请让该客户端复用会话。',
    slowDisk:
      '请检查该磁盘以及其他占用它的程序。如果其余投票成员仍能达到法定人数，停止该成员即可让写入恢复正常。',
    slowConsole:
      '{busy, select, yes {控制台所在的主机很忙：{cores} 个 CPU 上的负载为 {load}，控制台自身最多延迟 {loop} ms。其他主机上的客户端可能不受影响。} other {控制台所在的主机并不忙：{cores} 个 CPU 上的负载为 {load}。请检查控制台与各成员之间的网络，以及各成员的 CPU。}}',
    slowNetwork:
      '该成员自身应答很快。请检查它与控制台之间的网络。如果其他成员使用同一网络，{leads, select, yes {每次写入都要等待这么长时间，因为它是 Leader} other {它的客户端每次写入都要等待这么长时间}}。',
    hangs: '{leads, select, yes {它是 Leader，每次写入都要等待它。} other {}}请检查其垃圾回收、内存和 CPU。',
    slowWrites:
      '{why, select, cpu {四字命令同样缓慢，请先检查各成员的 CPU 及其限额。} member {其他成员都很快。请检查该成员的 CPU，以及连接到它的客户端。} other {请先检查事务日志所在的磁盘，再检查成员的网络和 CPU。}}',
    slowReads: '请检查其 CPU，以及读取超大值或超长列表的客户端。',
    notJoined: `加入之前它没有投票权。其日志通常会给出原因。${beforeStart}`,
    notServing: `重新加入之前它没有投票权。其日志通常会给出原因。${beforeStart}`,
    clientsAhead:
      '{sure, select, yes {这发生在数据丢失之后，或客户端来自其他集群时。} other {}}这些客户端会不断重试，无法工作。新的客户端可能照常获得会话。',
    noSessions:
      '其他客户端很可能同样无法在该成员上获得会话。请在另一台主机上用 zkCli.sh 连接该成员，并在它的日志中查找原因。',
    refusesClients: '“客户端”页会显示哪台主机的连接过多。',
    breakingConnections:
      '{why, select, answer {可能的原因是响应超过了客户端的 jute.maxbuffer：客户端随后会关闭连接。} other {常见原因是请求超过了成员的 jute.maxbuffer：成员随后会关闭连接，并在日志中记录其长度。}}如果不是，请检查网络以及该客户端的长时间停顿。',
    largeSession:
      '{affected, select, yes {会话结束时，所有这些路径会写入同一个事务。若该事务超出 jute.maxbuffer 的部分大于 jute.maxbuffer.extrasize，成员将无法读取它，重启也无济于事（ZOOKEEPER-4306）。请让该客户端保持运行，直到它删除了大部分节点，或所有成员都已调大 jute.maxbuffer。} other {当前成员可以正常结束这样的会话，但 Apache ZooKeeper 3.6 及更高版本未必可以。迁移之前，请把这些节点分散到多个会话。}}',
    expiringSessions:
      '每次过期，客户端都会失去其临时节点、锁和监听。Leader 的日志中有“Expiring session”，其中包含会话 ID 和超时时间。',
    growingWatches:
      '客户端加载缓存时属于正常情况。否则，可能有客户端不断监听从不变化或从不出现的节点。每个监听在触发或移除之前都会占用成员的内存。',
    refusedLogins:
      '{why, select, required {这些客户端无法工作。} other {有客户端的用户名、密码或证书有误，并且不断重试。}}',
    failedHandshakes:
      '有客户端未使用 TLS 连接，或其证书不被该成员接受。该成员的日志中有原因。只打开连接的健康检查也会计入。',
    filesNearLimit: '请提高打开文件数上限（ulimit -n），或关闭一些连接。',
    watchStorm: '很多会话在监听同一个频繁变化的节点。“客户端”页会列出被监听最多的节点。',
    deadlock:
      '它们都无法自行获得锁。请停止其中一个客户端，其余的就会继续。之后请让所有程序按相同的顺序获取这些锁。',
    ownerlessLock:
      '该节点不属于任何会话，因此 ZooKeeper 不会删除它。如果没有程序在使用这把锁，请在“客户端 > 锁”中释放它。',
    stuckLock:
      '请检查持有者在做什么：查看其日志或线程转储。如果它已卡住，请停止它，其会话结束后，下一个客户端就会获得锁。如果这些客户端只是在等待成为 Leader，则无需处理。',
    stuckQueue:
      '请检查消费者是否在运行，并查看其日志。如果它们定时运行，或者这是只增不减的列表，则无需处理。',
    ...eachSystem('{advice}'),
    closedSubtree:
      '{who, select, known {没有该用户的应用在该处也会收到 NoAuth。请为它们以及控制台配置该用户的密码。} other {没有相应用户的应用在该处也会收到 NoAuth。成员只向有权读取或管理该节点的用户显示 ACL。}}如果没有人知道密码，超级用户（zookeeper.DigestAuthenticationProvider.superDigest）可以修改该 ACL。',
    drift: '请立即比较，并同步应当相同的内容。预期内的差异可添加忽略规则。',
    notCompared: '请打开该比较，修正其两侧，然后重新运行。',
    backupFailing:
      '{reason, select, no {} other {{reason} }}{why, select, late {请查看控制台日志，或立即备份。} gone {请确认磁盘已挂载，并立即备份。} other {请排除原因后重新备份。控制台也会自动重试。}}{some, select, no {尚无成功的备份。} other {上次成功的备份在 {value}前。}}',
    recorderStopped:
      '{reason, select, no {} other {最近的错误：{reason}。}}{why, select, tls {请在 history.tls 中设置证书。} refused {Leader 可能要求认证（history.sasl）。} closed {请为控制台开放 Leader 的仲裁端口。} unnamed {请在 history.quorum 中设置仲裁地址。} tooLarge {请选择要记录的子树。} denied {请选择控制台可以读取的子树。} noWatches {这些成员不支持递归监听。} other {请检查控制台的磁盘、内存以及到 Leader 的链路。}}历史中可能缺少部分变更。',
    historyDamaged:
      '{how, select, setAside {记录器已将其改名为 {file} 并继续记录，因此历史有缺口。删除该文件或等待一天后，此问题即结束。} other {请检查控制台的磁盘，然后停止记录器，删除 {file}，再重新启动记录器。该文件中的变更会丢失。}}',
    clusterTaskFailing: task.next,
    databaseDamaged:
      '{how, select, missing {如果不是有意删除，请停止控制台，然后放回该文件或恢复丢失之前的归档。此问题会在一天后自动结束。} other {{how, select, removed {新数据会在下次启动时丢失。} unopened {具体错误见控制台日志。请排除后重启控制台。} other {请检查磁盘。}}如需替换该文件，请停止控制台并恢复归档；也可以移走该文件，但会失去其中的{what, select, metrics {指标和事件} access {用户、令牌和审计日志} other {变更历史、计划和检查}}。}}',
    clusterFileLost:
      '{what, select, key {下次启动时，带密码或密钥的已添加集群将被停用。请放回该文件，或在设置中逐个重新保存这些集群。} other {下次启动会失败，或丢失已添加的集群。请放回该文件，或在设置中重新保存其中任一集群。}}',
    clustersDisabled:
      '其告警、备份和记录均已停止。{why, select, secretMissing {请提供设置中列出的文件或环境变量。环境变量需要重启才能生效。} secretsLost {请将 console/clusters.key 放回数据目录，或在设置中重新输入密码或密钥。} hostNotAllowed {请在 zoodeck.yaml 中允许这些主机，或在设置中移除该条目。} other {请在设置中修改或移除该条目。}}',
    taskFailing: task.next,
    settingsDiffer: '请让所有成员的 zoo.cfg 保持一致，并逐个重启改动过的成员。',
    growingFolders:
      '磁盘写满后成员会停止运行，而 ZooKeeper 不上报剩余空间。请在 zoo.cfg 中添加 autopurge.purgeInterval=1 和 autopurge.snapRetainCount=3，然后逐个重启成员。如需立即清理，请在每个成员上运行 zkCleanup.sh -n 3。如果已经配置了自动清理，请确认成员在配置后重启过、日志中没有清理错误，且清理间隔（小时）和保留数量没有设得过大。',
    sequenceNearEnd: '编号用尽后，多个客户端可能同时持有同一把锁。请在此之前把锁和队列移到新的父节点。',
    certificateNearEnd: '请更新证书。过期后，TLS 连接会失败。',
    answerNearLimit: '请减小该值或子节点列表，或在所有成员和客户端上调大 jute.maxbuffer。',
    quotaZnodesNearLimit: '请删除不再需要的节点，或在“数据树”页提高配额。',
    quotaDataNearLimit: '请删除不再需要的数据，或在“数据树”页提高配额。',
    moreConnections: '可能有客户端不断打开会话而不关闭。“客户端”页会显示各主机的连接数。',
    moreWatches: '可能有客户端反复设置监听。“客户端”页会列出被监听最多的节点。',
    moreZnodes: '可能有客户端只创建节点而不删除。请在“数据树”页查找子节点过多的位置。',
    newZnodes: '批量导入时属于正常情况。如果没有导入，可能有客户端只创建节点而不删除。',
    moreData: '请在“数据树”页查找较大的值。ZooKeeper 把所有数据都保存在内存中。',
    moreEphemerals: '可能有客户端反复注册。“客户端”页会显示它们属于哪个会话。',
    consoleDiskFull:
      '{cause, select, inodes {请删除该卷上的一些文件} quota {请释放该卷的空间或提高配额} readOnly {请修复并重新挂载该卷} other {请释放该卷的空间或为其扩容}}{folder, select, no {} other {（{folder}）}}。之后控制台无需重启即可恢复。登录、读取和告警仍然可用。{heldLines, select, 0 {} other {有 {heldLines} 条审计日志暂存在内存中，重启会使其丢失。}}',
    consoleDiskFilling:
      '{cause, select, inodes {请删除该卷上的一些文件} other {请释放该卷的空间、为其扩容，或设置更低的 diskBudgetMegabytes}}{folder, select, no {} other {（{folder}）}}。磁盘写满后，控制台会拒绝变更。',
    consoleOverloaded:
      '控制台读不到成员时，成员仍可能是正常的。恢复之前，缺失的读数既不会触发告警，也不会解除告警。{cause, select, resources {请提高控制台的打开文件数上限} other {请为控制台增加 CPU}}，或将集群分给多个控制台。',
    archiveFailing:
      '{reason, select, no {原因见控制台日志；拥有 settings 权限的用户也可以在“设置”中查看。} other {{reason} }}控制台会自动重试。',
    archiveShared:
      '本控制台的数据较旧，例如磁盘曾被回滚。请将其停止，或使用空的数据目录重启以恢复更新的归档。如需保留其数据，请在“设置”中选择“接管”。',
    archiveSpaceLow: '请为该卷扩容、将备份移到别处，或用 diskBudgetMegabytes 限制历史的大小。',
    consoleReplaced:
      '本控制台不再运行定时任务，也不再发送告警，请停止本控制台。如果这次接管是误操作，请在“设置”中选择“接管”。',
    consoleRestored:
      '控制台启动时数据目录为空{hasAge, select, yes {，恢复时距归档保存已过去 {value}} other {}}。{skipped, select, 0 {} other {已跳过 {skipped} 个无法使用的较新归档。}}控制台自身数据在此之后的变更已丢失。请重新删除此后删除过的用户和令牌，并确保原控制台保持停止。',
    configurationInvalid:
      '{errors, select, no {拥有 settings 权限的用户可以查看具体错误。} other {{errors} }}修正文件后，控制台会在 10 秒内应用。',
    alertTargetFailing:
      '控制台会保留未送达的告警并重试。请检查该目标及其在 zoodeck.yaml 中的配置，然后发送测试告警。',
    heartbeatFailing: '接收心跳的系统可能会误报控制台已停止，或无法发现控制台停止。请检查该系统和心跳 URL。',
  },
};
