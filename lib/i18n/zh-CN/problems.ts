import { eachSystem } from '../each-system';
import type { problems as source } from '../en/problems';
import type { Translation } from '../shape';

const how =
  '{how, select, refused {：端口拒绝连接} unreachable {：连接超时} hangs {：能建立连接，但收不到回复} noAddress {：主机名无法解析} noRoute {：没有到这个地址的路由} moved {：{host} 的解析结果从 {from} 变成了 {to}，新地址无响应} certificate {：TLS 证书不受信任} ownCertificate {：服务器不接受控制台的 TLS 证书} weakTls {：TLS 密钥或签名强度不足，需要至少 2048 位的密钥和 SHA-256 签名} handshake {：TLS 握手失败} foreign {：端口上响应的是其他程序} closes {：服务器直接关闭连接，没有任何响应} other {}}';
const more = (text: string) => `{brief, select, yes {} other {${text}}}`;

const unknownAuthority =
  'TLS 证书的签发机构不受信任；如需信任，请将 NODE_EXTRA_CA_CERTS 指向该机构的证书文件';
const tlsFailure = `{code, select, DEPTH_ZERO_SELF_SIGNED_CERT {TLS 证书是自签名证书；如需信任，请将 NODE_EXTRA_CA_CERTS 指向该证书文件} SELF_SIGNED_CERT_IN_CHAIN {${unknownAuthority}} UNABLE_TO_VERIFY_LEAF_SIGNATURE {${unknownAuthority}} UNABLE_TO_GET_ISSUER_CERT_LOCALLY {${unknownAuthority}} CERT_HAS_EXPIRED {TLS 证书已过期} CERT_NOT_YET_VALID {TLS 证书尚未生效} ERR_TLS_CERT_ALTNAME_INVALID {TLS 证书与主机名不匹配} TLS_TOO_WEAK {TLS 密钥或签名强度不足，需要至少 2048 位的密钥和 SHA-256 签名} ETLS {邮件服务器未启用 TLS；如需不加密发送，请设置 requireTls: false} other {TLS 连接失败（{code}）}}`;
export const targetFailure = `{why, select, status {返回 HTTP 状态码 {code}} refused {端口拒绝连接} noAddress {主机名无法解析} timeout {响应超时} tls {${tlsFailure}} login {邮件服务器拒绝登录} rejected {邮件服务器拒收（{code}）} proxyFailed {无法使用代理 {proxy}（{code}）} proxyRefused {代理 {proxy} 拒绝了请求，HTTP 状态码 {code}} proxyOrTarget {目标或代理 {proxy} 返回 HTTP 状态码 {code}} other {连接失败（{code}）}}`;

const beforeStart =
  '{start, select, compare {这台服务器上可能有写入尚未同步到正在提供服务的服务器。启动或修复前，请按恢复向导备份它的数据目录并做对比。} rebuild {不要启动或修复这台服务器：正在提供服务的服务器已丢失数据，它可能存有唯一的副本。} inspect {启动或修复前，请按恢复向导备份并检查所有服务器的数据目录。} other {}}';

const task = {
  is: '后台任务 {target} {how, select, hanging {已卡住} other {持续失败{cause, select, stored {：无法读取已存储的数据（{what}）} code {（{what}）} other {}}}}',
  next: '{how, select, hanging {请确认控制台的磁盘能正常响应，再重启控制台。} other {{cause, select, stored {请改用写入这些数据的版本，或从归档恢复控制台。} other {请在控制台日志中搜索 {target}Failed，排查并解决。如果问题依旧，请重启控制台。}}}}',
};

export const problems: Translation<typeof source> = {
  uncertain: '仅凭这些指标还无法确定原因。',
  unchecked: '自 <time></time> 起无法确认是否恢复：{why}',
  causes: {
    confirmed: '原因',
    possible: '可能的原因（不分先后）',
    line: '原因：{causes}。',
    excluded: '已排除',
    others: '尚未排除',
    evidence: '依据',
    sources: {
      adminServer: 'AdminServer',
      prometheus: '指标端点',
      connection: '连接尝试',
      session: '控制台会话',
      console: '控制台',
      log: '日志',
    },
  },
  makers: '查看变更',
  acknowledgeLoss: '确认符合预期',
  reopenLoss: '撤销确认',
  is: {
    tunnel: '{finding}',
    check:
      '{hasZnode, select, yes {{finding}，检查“{check}”未通过} other {检查“{check}”{unread, select, yes {无法执行} other {未通过}}{compared, select, yes {（{value}/{against} 个节点）} other {}}：{finding}}}',
    unlistedDown:
      '{shared, select, yes {{against} 台投票服务器中有 {value} 台未与 Leader 同步} other {不在连接地址中的投票服务器未与 Leader 同步：{against} 台投票服务器中有 {value} 台}}',
    twoQuorums: '按各服务器配置的服务器列表，可能形成两个独立的多数派：一方是 {own}，另一方是 {others}',
    neededVoter:
      '各服务器配置的服务器列表不一致，{whose, select, member {{members} } other {{members} 中任意一台}}一旦故障，{known, select, yes {就可能} other {不排除会}}导致无法写入',
    notInEnsemble: '连接地址已过时：集群配置中没有 {member}',
    restartStopped:
      '滚动重启中途停止，已完成 {value}/{against} 台{missing, select, no {} other {，{missing} 尚未恢复}}',
    identityUnknown:
      '控制台无法判断这是不是某个已知的集群{paused, select, yes {，已暂停为那个集群配置的备份和记录} other {}}',
    loginFailed:
      '{method, select, kerberos {控制台的 Kerberos 登录失败} other {控制台登录 ZooKeeper 失败}}{reason, select, no {} other {：{reason}}}',
    strangers:
      '{alone, select, yes {{members} 以单机模式运行，没有和其他服务器组成集群} shared {{members} 后面既有单机模式的服务器，也有集群模式的服务器} several {以下服务器各自以单机模式运行，没有组成集群：{members}} other {以下服务器不属于同一集群：{members}}}',
    dataLost:
      '{how, select, empty {数据全部丢失：数据树已为空} older {数据丢失：zxid 发生回退} rebuilt {集群已重建：最早创建的节点与之前不同} other {数据被替换：最早创建的节点与之前不同}}{intended, select, yes {（已确认符合预期）} other {}}',
    dataDiffers:
      '{member} 的数据与其他服务器不一致：{by, select, znodes {有 {value} 个节点，其他服务器为 {against} 个} ephemerals {有 {value} 个临时节点，其他服务器为 {against} 个} dataBytes {有 {value} 字节，其他服务器为 {against} 字节} digest {同一 zxid 上的 digest 不同} other {每个新事务都出现 digest 不匹配}}',
    memberBehind: '{member} 比其他服务器至少落后 {value}',
    repeatedElections:
      '{stalls, select, no {集群在 {against}内选举了 {value} 次 Leader} other {写入反复卡顿，每次都要选出新 Leader 才恢复（{against}内 {stalls} 次，最长 {seconds} 秒）}}',
    duplicateId: '{members} 的 ID 都是 {own}，合起来只算一票',
    noneAnswers: `所有服务器均未响应控制台${more('{how, select, closes {：服务器直接关闭连接} refused {：端口拒绝连接} hangs {：能建立连接，但收不到回复} noAddress {：主机名无法解析} noRoute {：没有到这些地址的路由} moved {：主机名解析到的地址变了} certificate {：TLS 证书不受信任} ownCertificate {：服务器不接受控制台的 TLS 证书} weakTls {：TLS 密钥或签名强度不足，需要至少 2048 位的密钥和 SHA-256 签名} handshake {：TLS 握手失败} foreign {：端口上运行的是其他程序} other {}}')}`,
    noLeader:
      '{writes, select, no {无法写入：{lost, select, yes {{against} 台投票服务器中{bound, select, yes {最多} other {只有}} {value} 台在线} other {集群没有 Leader}}} other {有响应的服务器都没有 Leader}}{some, select, yes {。缺少：{members}} other {}}',
    writesStalled: '写入无法完成。{members} 上的请求已等待 {value}',
    recurringStalls: `{where, select, all {写入} other {{members} 上的请求}}反复卡顿${more('{why, select, paused {，期间{self, select, yes {这台服务器} other { {suspects} }}无响应} disk {，卡在 {suspects} 的存储上} other {}}{harm, select, expired {，并出现会话过期} reconnects {，并出现客户端断连} other {}}')}（{against}内 {value} 次，最长 {seconds} 秒）`,
    recentOutage: '最近 5 分钟内写入中断 {value}',
    clientsGone: `连接数{time, select, no {} other {在 {time} }}从 {against} 降至 {value}${more('{why, select, expired {，其中多数会话已过期} other {}}')}`,
    hostAtLimit:
      '{sure, select, yes {{hasClient, select, yes {{client} } other {某台主机}}与 {members} 建立了 {value} 个连接，已达 maxClientCnxns 上限} other {{members} 的连接数增加了 {value}，正好是 maxClientCnxns 对单台主机的上限}}',
    memberStalled:
      '{of, select, disk {{member} 已有 {value}没有完成事务日志写入} other {{member} 上的请求已等待 {value}}}',
    crashLoop: `{whose, select, member {{member} } other {服务器}}在 {against}内重启了 {value} 次${more('{whose, select, member {} other {：{members}}}')}`,
    memberDown: `{member} 无响应${more(how)}`,
    outOfReach: `{member} {known, select, no {无响应} other {未响应控制台}}${more(`{known, select, no {} session {，但仍在正常工作} other {，但仍在多数派中}}${how}`)}`,
    heavyReads:
      '{what, select, value {{path} 的数据达 {against}，{who, select, client {{client} } console {本控制台} other {客户端}}每秒读取 {times} 次（{value}/s）} children {{path} 的子节点列表达 {against}，{who, select, client {{client} } console {本控制台} other {客户端}}每秒读取 {times} 次（{value}/s）} below {响应较大：{who, select, client {{client} } console {本控制台} other {客户端}}每秒从 {path} 下读取 {value}} other {响应较大：{who, select, client {{client} } console {本控制台} other {客户端}}每秒从 {member} 读取 {value}}}',
    passingSessions:
      '{who, select, client {{client} } other {客户端}}每秒在 {member} 上建立并关闭 {value} 个会话',
    slowDisk: `写入缓慢：{member} 写盘耗时 {value}${more('{compared, select, yes {（其他服务器为 {against}）} other {}}')}`,
    slowConsole: '所有服务器对控制台的响应都很慢（{value}）',
    slowNetwork: `{member} 响应控制台耗时 {value}${more('{compared, select, yes {（其他服务器为 {against}）} other {}}，但自身的延迟很低')}`,
    hangs: `{member} 响应耗时 {value}${more('{leads, select, yes {，而且它是 Leader} other {}}')}`,
    slowWrites: `{whose, select, member {{member} } other {}}写入缓慢：{value}${more('{timed, select, sync {（按 sync 的等待时间测得）} other {}}')}`,
    slowReads: '{member} 读取缓慢：{value}',
    notJoined:
      '{member} {brief, select, yes {在运行，但没有提供服务} other {{after, select, start {在 {value}前重启，至今未加入集群} other {正在运行，但未加入集群}}}}',
    notServing:
      '{member} {readOnly, select, yes {已脱离多数派，只提供读服务} other {在运行，但没有提供服务}}',
    clientsAhead:
      '{sure, select, yes {客户端见过更大的 zxid，连接被拒绝：{members} 上共 {value} 次} other {发往 {members} 的 {value} 个请求没有得到响应}}',
    noSessions: '{member} 能响应四字命令，但控制台无法建立会话',
    refusesClients: `{member} 拒绝了 {value} 个连接${more('：某台客户端主机达到 maxClientCnxns 上限，或服务器达到自身的上限')}`,
    breakingConnections:
      '{hasClient, select, yes {{client} 的连接反复中断} probably {{brief, select, yes {客户端连接反复中断} other {连接反复中断，很可能是 {client}}}} other {客户端连接反复中断}}：最近 1 分钟内 {value} 次',
    largeSession: `某个会话${more('{hasClient, select, no {} other {（{client}）}}{hasPath, select, yes {在 {path} 下} other {}}')}的临时节点路径总长达 {value}，而 jute.maxbuffer 为 {against}{affected, select, yes {。这个会话结束时，集群可能停止服务} other {}}`,
    expiringSessions: `会话频繁过期${more('{hasClient, select, yes {，包括 {client} 的会话} probably {，很可能是 {client} 的会话} other {}}{hasPath, select, yes {（临时节点在 {path} 下）} other {}}')}：{against}内过期 {value} 个`,
    growingWatches: '{member} 上的监听数持续增长：从 {against} 增加到 {value}',
    refusedLogins:
      '{why, select, required {{member} 关闭了 {value} 个会话，因为客户端没有登录} other {{member} 最近 1 分钟内拒绝了 {value} 次登录}}',
    failedHandshakes: '{member} 最近 1 分钟内拒绝了 {value} 个 TLS 连接',
    filesNearLimit:
      '{member} {earlier, select, yes {最后一次响应时，打开文件数已接近上限} other {的打开文件数接近上限}}：已用 {value}，上限 {against}',
    watchStorm: '{member} 每秒发出 {value} 条监听通知',
    deadlock: '死锁：{value} 个客户端（{clients}）在 {paths} 上互相等待',
    ownerlessLock:
      '所有客户端都拿不到锁 {path}：持久节点 {znode} 排在队首，{several, select, yes {{value} 个客户端在等待} other {1 个客户端在等待}}{others, select, no {} other {（另有 {others} 把锁也是如此）}}',
    stuckLock:
      '{known, select, both {{address} 上的 {name}} other {{name}}} 持有锁 {path}，{several, select, yes {{value} 个客户端在等待} other {1 个客户端在等待}}{others, select, no {} other {（另有 {others} 把锁也是如此）}}',
    stuckQueue:
      '{path} {others, select, no {} other {和另外 {others} 个队列}}没有客户端消费：已积压 {value} 条，每分钟新增 {against} 条',
    ...eachSystem(
      '{named, select, yes {{finding}} root {{finding}（{path}）} other {{system}：{finding}}}{others, select, no {} other {（另有 {others} 个问题）}}',
    ),
    closedSubtree:
      '{who, select, known {控制台无法读取 {path}：ACL 只允许 {readers} 读取} nobody {{path} 的 ACL 不允许任何人读取} other {控制台无法读取 {path}：ACL 不允许访问}}',
    drift:
      '{more, select, no {} other {{more} 个已保存的对比发现了差异。}}{comparison}：{several, select, yes {{value} 个节点不一致} other {1 个节点不一致}}',
    notCompared:
      '对比“{comparison}”无法执行{more, select, no {} other {（另有 {more} 个也无法执行）}}：{fault}',
    backupFailing:
      '{why, select, late {备份 {target} 未按时完成} gone {备份 {target} 的最新文件已丢失} incomplete {备份 {target} 不完整} other {备份 {target} 失败}}',
    recorderStopped:
      '记录器{why, select, crashing {反复退出} lagging {落后超过 1 分钟} other {没有在记录变更}}',
    historyDamaged: '变更历史中有文件损坏',
    clusterTaskFailing: task.is,
    databaseDamaged:
      '控制台的数据库 {target} {how, select, damaged {已损坏} removed {在使用中被删除或替换} missing {丢失，已换成空数据库} other {无法打开，新数据只保存在内存中}}',
    clusterFileLost:
      '{what, select, secret {密钥文件 {target} 缺失、为空或无法读取} secrets {密钥文件 {target} 缺失、为空或无法读取} unnamed {控制台有密钥文件缺失、为空或无法读取} other {控制台的文件 {target} 丢失、损坏或被替换}}',
    clustersDisabled:
      '控制台没有监控 {clusters}：{why, select, secretMissing {缺少 zoodeck.yaml 引用的密码或密钥} secretsLost {clusters.key 无法解密已保存的密码或密钥} hostNotAllowed {地址不在 manage.hosts 允许的范围内} other {另一个集群使用了相同的服务器}}',
    taskFailing: task.is,
    settingsDiffer: `{what, select, value {{member} 的 {setting} 为 {own}，其他服务器为 {others}} line {{member} 的 {setting} 配置与其他服务器不一致} other {各服务器的 {setting} 不一致：{own}}}${more('{more, select, yes {。其他不一致项：{rest}} other {}}')}`,
    growingFolders: `{fastest} 的数据目录只增不减，已超过 1 天：当前 {value}，每天增加 {against}${more('{rest, select, no {} other {。同样在增长的还有：{rest}}}')}`,
    sequenceNearEnd: '顺序节点的序号即将用尽：已用 {value}，上限 {against}',
    certificateNearEnd:
      '{whose, select, console {控制台的 TLS 证书} other {{member} 的 TLS 证书}}{over, select, yes {已过期} other {将在 {value}后过期}}',
    answerNearLimit:
      '{why, select, value {{path} 的数据} children {{path} 的子节点列表} other {{hasPath, select, yes {读取 {path} 的响应} other {某次响应的大小}}}}达 {value}，而客户端默认最多接收 {against}',
    quotaZnodesNearLimit:
      '{share, select, more {已超出配额} all {配额已用尽} other {配额即将用尽}}：已有 {value} 个节点，上限 {against} 个',
    quotaDataNearLimit:
      '{share, select, more {已超出配额} all {配额已用尽} other {配额即将用尽}}：已用 {value}，上限 {against}',
    moreConnections: '连接数从 {against} 增加到 {value}',
    moreWatches: '监听数从 {against} 增加到 {value}',
    moreZnodes: '节点数从 {against} 增加到 {value}',
    newZnodes: '节点数从 {against} 快速增加到 {value}',
    moreData: '数据量从 {against} 增加到 {value}',
    moreEphemerals: '临时节点数从 {against} 增加到 {value}',
    consoleDiskFull:
      '控制台的磁盘{cause, select, inodes {已满，inode 已用尽} quota {已用满配额} readOnly {只读或出现故障} other {已满}}，无法执行变更，也无法保存指标',
    consoleDiskFilling:
      '控制台的磁盘{cause, select, inodes {的 inode 即将用尽} trend {约 {hours} 小时后将写满：剩余 {value}，共 {against}} other {即将写满：剩余 {value}，共 {against}}}',
    consoleOverloaded: '控制台过载，显示的数据可能不是最新的',
    archiveFailing: '控制台无法保存自身数据的归档',
    archiveShared: '另一个控制台保存了较新的归档或可能仍在运行，本控制台已转为只读',
    archiveSpaceLow:
      '{step, select, restore {恢复控制台归档约需 {value}，而存储卷总共只有 {against}} other {保存控制台归档约需 {value} 可用空间，目前剩余 {against}}}',
    consoleReplaced:
      '{successor, select, no {另一个控制台} other {{successor} 上的控制台}}已接管，本控制台已转为只读',
    consoleRestored: '控制台当前的数据恢复自 {savedAt} 的归档',
    configurationInvalid: '配置文件{atLine, select, no {} other {第 {atLine} 行}}有误，仍沿用之前的配置',
    alertTargetFailing: `告警目标“{target}”{partly, select, yes {的 {against} 个地址中有 {value} 个} other {}}发送失败：${targetFailure}`,
    heartbeatFailing: `心跳 URL 请求失败：${targetFailure}`,
  },
  noClient: '无法定位客户端：{why}。',
  origin: {
    changes: '<subject></subject> 每秒变更 {count} 次，有 {watches} 个监听。',
    newZnodes: '<subject></subject> 下新增了约 {count} 个节点。',
    newData: '<subject></subject> 下新增了约 {count} 数据。',
    at: '相关节点：<subject></subject>。',
    has: '其中 {count} 个在 <subject></subject> 下。',
    busiestPath: '请求大多集中在 <subject></subject> 及其子树。',
    busiestClient: '请求大多来自 <subject></subject>。',
    holds: '<subject></subject> 与这台服务器有 {count} 个连接。',
    writes: '写入来自 <subject></subject>。',
    mayWrite: '写入很可能来自 <subject></subject>：它每秒发送 {count} 个请求，在有写入的客户端中最多。',
    session: '这个会话属于 <subject></subject>。',
    mayWatch:
      '这些监听很可能是 <subject></subject> 注册的：它每秒发送 {count} 个请求，其他主机的请求量都不足以产生这么多监听。',
    owns: '其中 {count} 个属于 <subject></subject>。',
    reads: '<subject></subject> 每秒读取 {count} 次。',
  },
  next: {
    tunnel: '{advice}',
    check:
      '{unread, select, yes {请授予控制台访问这些节点的权限} other {请修正{hasZnode, select, yes {该} other {这些}}节点}}，或修改这项检查。',
    unlistedDown:
      '{shared, select, yes {请检查这个地址后面的哪台服务器没有运行。把各服务器自己的地址} other {请把所有投票服务器}}加入连接地址，控制台才能指出是哪几台，并分析原因。',
    twoQuorums:
      '一旦发生网络分区，双方可能各自选出 Leader，接受不同的写入。请统一所有服务器的 server.N 配置。每次只增减一台投票服务器，或使用 reconfig。',
    neededVoter:
      '{known, select, yes {} other {控制台无法逐一确认投票服务器及其服务器列表：有服务器不在连接地址中，或不响应 conf。}}请完成或回退这次变更：启动列表中的服务器，并统一所有服务器的 server.N 配置。重启时先从其他服务器开始。',
    notInEnsemble:
      '{serves, select, yes {这台服务器仍在为客户端提供服务，但没有投票权。} other {集群不依赖这台服务器。}}如果不打算让它加入集群，请把控制台和所有客户端的连接地址改为 {connect}',
    restartStopped: '请到“服务器”页查看原因，并继续或结束重启。',
    identityUnknown:
      '{reason, select, noAnswer {新地址上还没有服务器响应。请检查地址，或} mayBeCopy {也可能是恢复出来的副本。请} other {根节点为空或无权读取。请}}到“设置”中确认（需要 settings 权限）。确认之前，两个集群的脱敏和审批规则同时生效。',
    loginFailed:
      '登录成功前，控制台无法读写节点。{method, select, kerberos {请在“服务器”页点击“测试 Kerberos”，找出失败的步骤。} other {请检查 zoodeck.yaml 中此集群的认证信息。}}',
    strangers:
      '客户端重连到另一台服务器后，可能读到不同的数据。请从连接地址中移除其他集群的服务器，或修正它们 zoo.cfg 中的 server.N 配置。',
    dataLost:
      '{refuses, select, yes {服务器会拒绝见过更大 zxid 的客户端，直到这些客户端重启。} other {}}{intended, select, yes {} other {请保留所有旧的数据目录和存储卷。}}此前的计划无法再执行，此前的变更也无法撤销。{how, select, rebuilt {} other {{intended, select, yes {如果再次丢失数据，会重新报告。} other {不要启动已停止的服务器，它可能存有唯一的副本。此问题会显示 24 小时，之后降为提示，再保留 6 天。确认符合预期，或用 zkData recover build 恢复后，会提前结束。}}}}',
    dataDiffers:
      '客户端连到不同的服务器，会读到不同的结果。请备份每台服务器的数据目录，再执行 zkData recover verify，查看哪些节点不一致。如果其他服务器的数据正确，请停止这台服务器，移走它的 version-2 目录后再启动，它会从 Leader 同步数据。只重启无法修复。{by, select, digest {服务器的 locale 不同时，非 ASCII 路径的 digest 也会不一致。} other {}}',
    memberBehind:
      '连到这台服务器的客户端会读到旧数据，监听事件也会延迟。请检查它的磁盘、GC 和到 Leader 的网络。',
    repeatedElections:
      '每次选举都会断开所有客户端，并中断写入。控制台未发现能解释这些选举的重启或 reconfig。请查看当时的 Leader 在这些时间点的日志。',
    duplicateId:
      '集群的实际冗余比按服务器台数算的要少。请把每台服务器的 myid 改为各自 server.N 中的 N，并重启改过的服务器。',
    noneAnswers:
      '控制台无法判断 ZooKeeper 是否还在为其他客户端提供服务。{how, select, refused {启动服务器前，请先按恢复向导操作。} other {}}',
    noLeader:
      '{lost, select, yes {过半的投票服务器在线后，写入即可恢复。} other {{writes, select, no {选举通常只需几秒。} other {控制台看不到的投票服务器可能仍构成多数派。}}{some, select, yes {启动服务器前，请先按恢复向导操作。} other {}}}}',
    writesStalled: '请先检查事务日志所在的磁盘。重启服务器前，先导出线程栈。',
    recurringStalls:
      '{why, select, paused {请排查这些时间点是否有长时间 GC、swap 或 CPU 限流。} disk {请排查这些时间点还有哪些程序在使用事务日志所在的存储。} other {请对照这些时间点，排查各服务器的 GC 和磁盘 I/O。}}',
    recentOutage: '详细经过见“时间线”。',
    clientsGone: '如果应用正在发布，这属于正常现象。否则请查看任一应用的日志，并排查当时有什么变更。',
    hostAtLimit: '服务器会拒绝这台主机的新连接。请找出主机上泄漏连接的程序，或调大 maxClientCnxns。',
    memberStalled:
      '{of, select, disk {这台服务器不再返回 ACK，写入只能依靠其他投票服务器。请检查它的磁盘。} other {连到这台服务器的客户端要切换到其他服务器才能恢复。重启前，请先导出线程栈。}}',
    crashLoop: `{whose, select, member {请查看每次重启前的日志。} other {请排查是什么在重启这些服务器（如存活探针），并查看日志。}}${beforeStart}`,
    memberDown: `{known, select, no {控制台无法判断这台服务器是否还在为其他客户端提供服务。} other {请确认进程是否在运行，并查看日志。}}${beforeStart}`,
    outOfReach:
      '{known, select, session {控制台已有的会话仍然可用，但无法建立新连接。} no {这台服务器可能还在集群中工作。} other {其他服务器显示它处于同步状态。客户端可能也连不上它。}}{how, select, weakTls {请更换强度不足的密钥或证书。} certificate {请检查服务器证书，以及控制台信任的 CA。} ownCertificate {请为控制台配置受服务器信任的证书。} handshake {请在服务器日志中查找 TLS 握手失败的原因。} other {请检查服务器地址，以及控制台到其客户端端口的网络。}}',
    heavyReads:
      '这会挤占其他客户端需要的带宽和内存。请让客户端改用监听，有变更时再读取。缩小节点数据或子节点列表也有帮助。',
    passingSessions: '每个会话都会产生两次写入。请让客户端复用会话。',
    slowDisk:
      '请检查这块磁盘，以及还有哪些程序在使用它。如果其余投票服务器仍能形成多数派，停止这台服务器即可恢复写入速度。',
    slowConsole:
      '{busy, select, yes {控制台所在主机繁忙：{cores} 个 CPU，负载 {load}，控制台自身最多延迟 {loop} ms。其他主机上的客户端可能不受影响。} other {控制台所在主机并不繁忙：{cores} 个 CPU，负载 {load}。请检查控制台到各服务器的网络，以及服务器的 CPU。}}',
    slowNetwork:
      '服务器本身响应很快，请检查它与控制台之间的网络。如果其他服务器也走同一网络，{leads, select, yes {由于它是 Leader，所有写入都会有同样的延迟} other {连到它的客户端每次写入都会有同样的延迟}}。',
    hangs:
      '{leads, select, yes {这台服务器是 Leader，所有写入都要等它。} other {}}请检查它的 GC、内存和 CPU。',
    slowWrites:
      '{why, select, cpu {四字命令也很慢，请先检查服务器的 CPU 和 CPU 限额。} member {其他服务器都很快。请检查这台服务器的 CPU，以及连到它的客户端。} other {请先检查事务日志所在的磁盘，再检查服务器的网络和 CPU。}}',
    slowReads: '请检查这台服务器的 CPU，以及是否有客户端在读取很大的节点数据或子节点列表。',
    notJoined: `加入集群前，这台服务器无法参与投票。原因通常能在它的日志中找到。${beforeStart}`,
    notServing: `{standalone, select, yes {数据加载完成前，服务器不会提供服务。如果一直如此，请查看日志。} other {重新加入集群前，这台服务器无法参与投票。原因通常能在它的日志中找到。}}${beforeStart}`,
    clientsAhead:
      '{sure, select, yes {集群丢失了数据，或客户端原先连的是其他集群时，会出现这种情况。} other {}}这些客户端会不断重试，无法正常工作。新客户端可能仍能正常建立会话。',
    noSessions:
      '其他客户端很可能也无法在这台服务器上建立会话。请从另一台主机用 zkCli.sh 连接它，并在服务器日志中查找原因。',
    refusesClients: '可在“客户端”页查看哪台主机的连接过多。',
    breakingConnections:
      '{why, select, answer {请检查客户端的 jute.maxbuffer：有服务器发出过超过默认值的响应，客户端收到这样的响应会关闭连接。} other {常见原因是请求超过了服务器的 jute.maxbuffer，这时服务器会关闭连接，并在日志中记录请求长度。}}如果不是，请检查网络，以及客户端是否有长时间停顿。',
    largeSession:
      '{affected, select, yes {会话结束时，这些路径会全部写入同一个事务。事务大小一旦超过 jute.maxbuffer 与 jute.maxbuffer.extrasize 之和，服务器就无法读取，重启也没有用（ZOOKEEPER-4306）。请让这个客户端保持运行，直到它删掉其中大部分节点，或所有服务器都调大了 jute.maxbuffer。} other {当前的服务器能正常结束这样的会话，但 Apache ZooKeeper 3.6 及以上版本不一定能。迁移前，请把这些节点分散到多个会话。}}',
    expiringSessions:
      '每次过期，客户端都会丢失临时节点、锁和监听。Leader 会在日志中输出“Expiring session”，并附上会话 ID 和超时时间。',
    growingWatches:
      '如果客户端正在加载缓存，这是正常现象。否则，可能有客户端在不断监听从不变更或始终不存在的节点。监听在触发或移除前，会一直占用服务器内存。',
    refusedLogins:
      '{why, select, required {这些客户端无法正常工作。} other {有客户端在用错误的用户名、密码或证书不断重试。}}',
    failedHandshakes:
      '有客户端没有使用 TLS，或服务器不接受它的证书，原因见服务器日志。只建立连接的健康检查也会计算在内。',
    filesNearLimit: '请调大打开文件数上限（ulimit -n），或关闭部分连接。',
    watchStorm: '大量会话在监听同一个频繁变更的节点。可在“客户端”页查看监听最多的节点。',
    deadlock: '死锁不会自行解除。请停止其中一个客户端，让其余客户端继续执行，再让所有客户端按相同顺序加锁。',
    ownerlessLock:
      '这个节点不属于任何会话，ZooKeeper 不会自动删除。如果没有客户端依赖这把锁，请在“客户端 > 锁”中释放。',
    stuckLock:
      '请通过日志或线程栈确认持有者在做什么，如果已卡住，就停止它。持有者的会话结束后，下一个客户端会拿到锁。如果等待的客户端只是 Leader 的备用实例，则无需处理。',
    stuckQueue:
      '请确认消费者是否在运行，并查看消费者日志。如果消费者是定时运行的，或这个列表本来就会不断增长，则无需处理。',
    ...eachSystem('{advice}'),
    closedSubtree:
      '{who, select, known {应用如果没有使用这个用户，访问时也会收到 NoAuth。请为这些应用和控制台配置此用户的认证信息。} other {应用如果没有使用所需的用户，访问时也会收到 NoAuth。只有对节点有读取或管理权限，才能查看它的 ACL。}}如果没人知道密码，可以用超级用户（zookeeper.DigestAuthenticationProvider.superDigest）修改 ACL。',
    drift: '请执行对比，并同步应当一致的节点。预期内的差异可以添加忽略规则。',
    notCompared: '请打开这个对比，修正数据来源后重新执行。',
    backupFailing:
      '{reason, select, no {} other {{reason} }}{why, select, late {请查看控制台日志，或立即备份。} gone {请确认备份所在的磁盘已挂载，并立即备份。} incomplete {控制台无法读取部分节点或其 ACL 中的 digest。请为控制台配置有 READ 和 ADMIN 权限的认证信息，或排除这些子树，然后重新备份。} other {请排除故障后重新备份，控制台也会自动重试。}}{some, select, no {目前还没有完整的备份。} other {上次完整备份是在 {value}前。}}',
    recorderStopped:
      '{reason, select, no {} other {最近一次错误：{reason}。}}{why, select, tls {请在 history.tls 中配置证书。} refused {Leader 可能要求认证，需在 history.sasl 中配置。} closed {请向控制台开放 Leader 的集群通信端口。} unnamed {请在 history.quorum 中配置集群通信地址。} tooLarge {请选择要记录的子树。} denied {请选择控制台有权读取的子树。} noWatches {这些服务器不支持递归监听。} other {请检查控制台的磁盘、内存和到 Leader 的网络。}}变更历史可能有遗漏。',
    historyDamaged:
      '{how, select, setAside {记录器已把损坏的文件改名为 {file} 并继续记录，历史中会缺少一段。删除这个文件或等待 1 天，此问题就会结束。} other {请检查控制台的磁盘，然后停止记录器，删除 {file}，再开启变更记录。这个文件中的变更会丢失。}}',
    clusterTaskFailing: task.next,
    databaseDamaged:
      '{how, select, missing {如果不是有意删除，请停止控制台，再放回原文件，或恢复丢失前的归档。此问题会在 1 天后自动结束。} other {{how, select, removed {新数据会在下次启动时丢失。} unopened {具体错误见控制台日志，请解决后重启控制台。} other {请检查磁盘。}}如需替换这个文件，请停止控制台并恢复归档；也可以移走文件再启动，但会丢失其中的{what, select, metrics {指标和事件} access {用户、令牌和审计日志} other {变更历史、定时任务和检查}}。}}',
    clusterFileLost:
      '{what, select, key {下次启动时，已添加的集群中带密码或密钥的会被停用。请放回原文件，或在“设置”中把这些集群逐个重新保存。} list {下次启动会失败，或丢失已添加的集群。请放回原文件，或在“设置”中重新保存其中任一集群。} other {控制台仍沿用上次读到的内容，但下次启动会失败，或停用相应的集群。请放回文件；如果不想再使用，请从 zoodeck.yaml 中删除对应配置。}}',
    clustersDisabled:
      '相应的告警、备份和记录都已停止。{why, select, secretMissing {请提供“设置”中列出的文件或环境变量，环境变量要重启后才生效。} secretsLost {请把 console/clusters.key 放回数据目录，或在“设置”中重新输入密码或密钥。} hostNotAllowed {请在 zoodeck.yaml 中允许这些主机，或在“设置”中移除这一项。} other {请在“设置”中修改或移除这一项。}}',
    taskFailing: task.next,
    settingsDiffer: '请统一所有服务器的 zoo.cfg，再逐台重启改过的服务器。',
    growingFolders:
      '磁盘写满后服务器会停止运行，而 ZooKeeper 不上报剩余空间。请在 zoo.cfg 中添加 autopurge.purgeInterval=1 和 autopurge.snapRetainCount=3，再逐台重启服务器。如需立即清理，请在每台服务器上执行 zkCleanup.sh -n 3。如果已配置自动清理，请确认配置后重启过服务器、日志中没有清理报错，且清理间隔（单位为小时）和保留数量没有设得过大。',
    sequenceNearEnd: '序号用尽后，多个客户端可能同时拿到同一把锁。请提前把锁和队列迁移到新的父节点下。',
    certificateNearEnd: '请更新证书。证书过期后，TLS 连接会失败。',
    answerNearLimit: '请缩小节点数据或子节点列表，或在所有服务器和客户端上调大 jute.maxbuffer。',
    quotaZnodesNearLimit: '请删除不再需要的节点，或在“数据树”页调大配额。',
    quotaDataNearLimit: '请删除不再需要的数据，或在“数据树”页调大配额。',
    moreConnections: '可能有客户端存在会话泄漏。可在“客户端”页查看各主机的连接数。',
    moreWatches: '可能有客户端存在监听泄漏。可在“客户端”页查看监听最多的节点。',
    moreZnodes: '可能有客户端只创建节点、不删除。请在“数据树”页查找子节点很多的节点。',
    newZnodes: '如果正在导入数据，这是正常现象。否则，可能有客户端只创建节点、不删除。',
    moreData: '请在“数据树”页查找数据较大的节点。ZooKeeper 的所有数据都保存在内存中。',
    moreEphemerals: '可能有客户端在重复注册。可在“客户端”页查看这些节点属于谁。',
    consoleDiskFull:
      '{cause, select, inodes {请删除存储卷上的部分文件} quota {请清理存储卷或调大配额} readOnly {请修复并重新挂载存储卷} other {请清理或扩容存储卷}}{folder, select, no {} other {（{folder}）}}。处理后控制台会自动恢复，无需重启。登录、读取和告警不受影响。{heldLines, select, 0 {} other {有 {heldLines} 条审计日志暂存在内存中，重启会丢失。}}',
    consoleDiskFilling:
      '{cause, select, inodes {请删除存储卷上的部分文件} other {请调小 diskBudgetMegabytes，或清理、扩容存储卷}}{folder, select, no {} other {（{folder}）}}。磁盘写满后，控制台会拒绝变更。',
    consoleOverloaded:
      '控制台读不到状态，不代表服务器有故障。恢复之前，缺失的采样既不会触发告警，也不会解除告警。{cause, select, resources {请调大控制台的打开文件数上限} other {请为控制台增加 CPU}}，或把集群分摊到多个控制台。',
    archiveFailing:
      '{reason, select, no {原因见控制台日志，有 settings 权限的用户也可以在“设置”中查看。} other {{reason} }}控制台会自动重试。',
    archiveShared:
      '本控制台的数据较旧，恢复归档或磁盘回滚后就会出现这种情况。请停止本控制台，或用空的数据目录重启，恢复较新的归档。如需保留本控制台的数据，请在“设置”中点击“接管”。',
    archiveSpaceLow: '请扩容存储卷、把备份移到别处，或用 diskBudgetMegabytes 限制历史记录的大小。',
    consoleReplaced:
      '监控和告警照常运行，备份已停止。如果另一个控制台正在使用，请停止本控制台；否则请在“设置”中点击“接管”。',
    consoleRestored:
      '控制台启动时数据目录为空{hasAge, select, yes {，当时距归档保存已过去 {value}} other {}}。{skipped, select, 0 {} other {有 {skipped} 个较新的归档无法使用，已跳过。}}归档之后对控制台自身数据的修改已丢失。此后删除过的用户和令牌请重新删除，并确保原控制台不再启动。在“备份”页面点击“应用保留策略”之前，旧备份不会删除。',
    configurationInvalid:
      '{errors, select, no {有 settings 权限的用户可以查看具体错误。} other {{errors} }}改正后，配置会在 10 秒内生效。',
    alertTargetFailing:
      '控制台会保留未送达的告警并重试。请检查告警目标及 zoodeck.yaml 中的相关配置，再发送测试告警。',
    heartbeatFailing:
      '接收心跳的系统可能误报控制台宕机，也可能在真正宕机时发现不了。请检查这个系统和心跳 URL。',
  },
};
