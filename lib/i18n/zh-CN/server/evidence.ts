import type { evidence as source } from '../../en/server/evidence';
import type { Translation } from '../../shape';
import { figures } from './figures';

export const evidence: Translation<typeof source> = {
  seen: {
    serves:
      '{member} {role, select, leader {作为 Leader 提供服务} follower {作为 Follower 提供服务} observer {作为 Observer 提供服务} other {以单机模式提供服务}}',
    readOnly: '{member} 以只读模式提供服务',
    notServing: '{member} 回复称当前不处理请求',
    hidesRole: '{member} 有应答，但未报告角色',
    closes: '{member} 接受控制台的连接后，未作应答就将其关闭',
    silent:
      '{how, select, refused {{member} 的端口拒绝连接} hangs {{member} 接受连接但不应答} noAddress {{member} 的主机名无法解析} noRoute {没有到 {member} 的路由} moved {{member} 的主机名解析到了新地址，而该地址没有应答} certificate {控制台不信任 {member} 的证书} ownCertificate {{member} 拒绝控制台的证书} foreign {在 {member} 应答的是其他程序} other {连接 {member} 超时}}',
    unread:
      '{member} 的状态未知：{why, select, hop {跳板机或代理故障} overloaded {控制台过于繁忙，无法读取} other {尚未读取}}',
    session: '控制台在 {member} 上的会话仍然有效',
    syncedFollowers: 'Leader {member} 报告有 {count, plural, other {#}} 个已同步的 Follower',
    syncedObservers: 'Leader {member} 报告有 {count, plural, other {#}} 个已同步的 Observer',
    syncing: 'Leader {member} 报告有 {count, plural, other {#}} 个成员仍在同步',
    serverId: '{member} 报告的 ID 为 {id}',
    voters: '集群有 {count, plural, other {#}} 个投票成员',
    ownVoters: '{member} 列出的投票成员：{voters}',
    zxidAdvanced: '{member} 的 zxid 从 {from} 增长到 {to}',
    zxidStill: '{member} 的 zxid 已有 {seconds, number} 秒没有变化',
    outstanding: '{member} 报告有 {count, plural, other {#}} 个未完成的请求',
    probeWaits: '控制台对 {member} 的延迟探测已有 {seconds, number} 秒没有应答',
    noLogWrites: '{member} 在 {seconds, number} 秒内持续应用写入，但没有完成任何 fsync',
    zxidBack: 'zxid 从 {from} 回退到 {to}',
    emptied: '节点数从 {from, number} 降到 {to, number}，即数据树为空',
    differsAtZxid:
      '在 zxid {zxid}，{by, select, digest {{member} 与 {other} 的摘要不同} other {{member} 有 {own, number} {by, select, znodes {个节点} ephemerals {个临时节点} other {字节}}，而 {other} 为 {others, number}}}',
    digestMismatches: '{member} 已记录 {count, number} 次摘要不匹配，且随 Leader 的每个事务继续增加',
    elected: '经过 {count, plural, other {# 次选举}}后进入 epoch {epoch}',
    otherZnodes: '最早的几个节点的创建时间与之前不同',
    servedAs: '{member} 此前是 {role, select, leader {Leader} observer {Observer} other {Follower}}',
    neverAnswered: '控制台启动以来，{member} 从未应答',
    started: '{member} 已启动',
    stoppedServing: '{member} 停止了服务，控制台未发现它重启',
    flaps: '{member} 时而关闭连接，时而回复称不处理请求',
    otherProcess: '{member} 和 {other} 是不同的进程：它们的角色、设置或运行时间不同',
    otherServers: '{member} 和 {other} 列出的服务器不同，没有任何相同的地址',
    openFiles: '{member} 当时打开了 {open, number} 个文件，上限为 {max, number}',
    connectionLimit: '{member} 允许每台主机建立 {limit, number} 个连接（maxClientCnxns）',
    probeTimes:
      '对 {member} 最近 {count, plural, other {#}} 次探测的耗时为 {fastest, number} 至 {slowest, number} ms',
    probeLatency:
      '最近三次采样中，控制台 {count, number} 次缓慢的{what, select, sync { sync } other {写探测}}的耗时中位数为 {ms, number} ms（不含网络往返）',
    meanTime:
      '{member} 的 {count, number} 次{what, select, fsync {日志写入} update {写入} other {读取}}平均耗时 {ms, number} ms',
    rate: '{member} 每秒{what, select, bytes {发送 {count, number} 字节} other {打开 {count, number} 个短会话}}',
    grew: '{what, select, connections {连接数} watches {监听数} ephemerals {临时节点数} znodes {节点数} other {数据量（字节）}}从 {from, number} 增加到 {to, number}',
    expiredSessions: '过期会话的计数增加了 {count, number}',
    sessionsEnded:
      '该计数增加期间，{host} 有 {count, number} 个会话结束{silent, select, yes {，结束前已停止响应} other {}}',
    ephemeralPaths: '一个会话拥有 {count, number} 个临时节点，其路径共 {bytes, number} 字节',
    reconnects: '最近一分钟内，已有会话重连了 {count, plural, other {#}} 次',
    sameSession:
      '{seen, select, yes {{client} 的一个会话先后使用了多个连接} other {{client} 的会话一直存活，但每次读取时都没有连接}}',
    largestResponse: '有成员发送过 {bytes, number} 字节的响应',
    unanswered: '{member} 的计数器显示，最近一分钟内至少有 {count, number} 个请求未得到应答',
    noSession: '控制台在 {member} 上建立会话的尝试均告失败',
    stalled: '{where, select, all {所有写入} other {{member} 上的请求}}等待了 {seconds, number} 秒',
    duringStalls:
      '有 {count, plural, other {#}} 次停滞期间，{what, select, paused {{member} 未应答四字命令} fsync {{member} 写盘缓慢} reconnects {大量客户端重连} other {大量会话过期}}',
    clientsFell: '客户端数量从 {from, number} 降至 {to, number}',
    clientsTry: '客户端不断尝试连接，但无法保持连接',
    hostConnections: '{host} 与 {member} 之间有 {count, number} 个连接',
    logLine: '{member} 的日志中有这一行',
  },
  figures,
  causes: {
    stopped: {
      name: '进程已停止',
      check: '请在其主机上检查 ZooKeeper 进程是否在运行。如果没有运行，请查看其日志末尾。',
      fix: '启动它之前，请先查看其日志末尾。',
    },
    hostOff: {
      name: '主机已关机或断网',
      check: '请登录该主机，或从其他成员 ping 它。',
      fix: '请启动该主机或恢复其网络。',
    },
    paused: {
      name: '进程暂停或卡住',
      check: '请在其主机上用 jstack 获取线程转储，查看是否有长时间的垃圾回收或阻塞的磁盘 I/O。',
      fix: '请检查其垃圾回收、内存和磁盘。',
    },
    openFiles: {
      name: '打开文件数达到上限',
      check: '请在其日志中查找“Too many open files”。',
      fix: '请关闭一些连接，或提高其打开文件数上限（ulimit -n）。',
    },
    consoleLink: {
      name: '防火墙、代理或网络阻断了控制台',
      check: '请在该成员的主机上运行“echo srvr | nc HOST PORT”。如果有应答，说明中间链路被阻断。',
      fix: '请允许控制台连接其客户端端口。',
    },
    connectionLimit: {
      name: '控制台所在主机达到 maxClientCnxns',
      check: '请在其日志中查找“Too many connections”，该行会给出主机地址。',
      fix: '请找出该主机上（或同一 NAT 之后）占用连接的程序，或提高 maxClientCnxns。',
    },
    tlsPort: {
      name: '端口与控制台的 TLS 设置不一致',
      check: '请将该端口与其 zoo.cfg 中的 clientPort 和 secureClientPort 对照。',
      fix: '该集群启用 tls 时请使用 secureClientPort，否则使用 clientPort。',
    },
    cannotJoin: {
      name: '反复尝试加入其他成员但均失败',
      check: '请在其日志中查找反复出现的“LOOKING”，并查看它之前的错误。',
      fix: '请解决其日志中每次选举之前的错误。',
    },
    wrongAddress: {
      name: '连接字符串中的地址有误',
      check: '请将该地址与成员的主机和 clientPort 对照。',
      fix: '请检查连接字符串中的端口。它必须是成员的 clientPort。',
    },
    dns: {
      name: '主机名未解析到可用的地址',
      check: '请在控制台所在主机上解析其主机名。',
      fix: '请检查 DNS，并将结果与成员的地址及连接字符串中的名称对照。',
    },
    memberCertificate: {
      name: '控制台不信任其证书',
      check: '请用“openssl s_client”查看其证书。',
      fix: '请检查其证书的到期时间和所含名称，以及 zoodeck.yaml 中该集群的 tls.ca。',
    },
    consoleCertificate: {
      name: '它拒绝控制台的证书',
      check: '请在其日志中查找“SSLHandshakeException”。',
      fix: '请检查 zoodeck.yaml 中该集群的 tls.cert 和 tls.key，以及证书的到期时间。',
    },
    peerLink: {
      name: '成员之间的防火墙或网络',
      check: '请从其主机连接其他成员的法定人数端口和选举端口（通常是 2888 和 3888）。',
      fix: '请允许所有成员之间通过法定人数端口和选举端口互相连接。',
    },
    peerDns: {
      name: '成员之间无法解析彼此的主机名',
      check: '请在成员的主机上解析 zoo.cfg 中 server 行的主机名。',
      fix: '请更正 DNS 或 server 行。在 Kubernetes 中，请为 Headless Service 设置 publishNotReadyAddresses。',
    },
    diskHangs: {
      name: '事务日志所在的磁盘没有响应',
      check: '请在主机上运行“iostat -x”和 dmesg。在线程转储中，SyncThread 会停在 FileChannel.force。',
      fix: '请修复 dataLogDir 所在的磁盘或卷。',
    },
    stuckThread: {
      name: '处理请求的线程卡住',
      check: '请用 jstack 获取线程转储，并查看 ProcessThread、SyncThread 和 CommitProcessor。',
      fix: '请保留线程转储，然后重启该成员。',
    },
    slowStorage: {
      name: '多数成员的磁盘缓慢',
      check: '请在这些成员的主机上运行“iostat -x”，并检查它们是否共用存储。',
      fix: '请将 dataLogDir 移到更快的磁盘，或停止占用其存储的其他程序。',
    },
    diskFull: {
      name: '磁盘已满',
      check: '请对 dataDir 和 dataLogDir 运行 df。',
      fix: '请在 dataDir 和 dataLogDir 中腾出空间，然后重启该成员。',
    },
    foreignData: {
      name: 'dataDir 中是另一个集群的数据',
      check: '请在其日志中查找“accepted epoch”。',
      fix: '它的数据可能是唯一的副本。请复制它的目录，并与其他成员比较。请仅按恢复向导替换它的数据。',
    },
    serverLines: {
      name: 'zoo.cfg 的 server 行或 myid 有误',
      check: '请比较所有成员 zoo.cfg 中的 server 行，并核对各自的 myid。',
      fix: '请更正 zoo.cfg 的 server 行或 myid，然后重启修改过的成员。',
    },
    noServerLines: {
      name: 'zoo.cfg 中没有 server 行',
      check: '请在它启动时使用的 zoo.cfg 中查找 server.N 行或 dynamicConfigFile。',
      fix: '请停止它，保存它单独接受的写入，然后恢复 zoo.cfg 中的 server 行。',
    },
    slowSync: {
      name: '加载 Leader 数据的时间超过 initLimit',
      check: '请在日志中查找“Getting a snapshot from leader”及其后的超时。',
      fix: '请在所有成员上提高 initLimit，或减少数据量。',
    },
    peerAuth: {
      name: '成员之间的 TLS 或 SASL 失败',
      check: '请在日志中查找“SSLHandshakeException”或“SaslException”。',
      fix: '请更正成员之间使用的证书或凭据。',
    },
    sameId: {
      name: '两个成员的 myid 相同',
      check: '请查看每个成员 dataDir 中的 myid 文件。',
      fix: '请将每个成员的 myid 设为其 server 行的编号，然后重启修改过的成员。',
    },
    listedTwice: {
      name: '两个地址指向同一个成员',
      check: '请解析这两个地址，并检查它们前面的代理。',
      fix: '每个成员在连接字符串中只需列出一次。',
    },
    largePacket: {
      name: '某个事务超过 jute.maxbuffer',
      check: '请在日志中查找“Unreasonable length”。',
      fix: '请在所有成员上将 jute.maxbuffer 提高到日志所示长度以上。',
    },
    damagedData: {
      name: '快照、事务日志或 epoch 文件损坏',
      check: '请在日志中查找“Unable to load database”。',
      fix: '请复制它的目录，并仅按恢复向导替换它的数据。',
    },
    outOfMemory: {
      name: '内存不足',
      check: '请在日志中查找“OutOfMemoryError”。',
      fix: '请增大其堆内存（-Xmx），或减少数据量。',
    },
    killed: {
      name: '被进程管理器、存活探针或内核终止',
      check: '请查看其服务或 Pod 的事件（journalctl、kubectl describe pod）。',
      fix: '请更正导致进程终止的探针或内存限制。',
    },
    portInUse: {
      name: '端口被其他进程占用',
      check: '请在其日志中查找“Address already in use”。',
      fix: '请释放该端口，或在 zoo.cfg 中更换端口。',
    },
    hostMemory: {
      name: '主机或容器内存不足',
      check: '请将其堆内存（-Xmx）与空闲内存和内存限制比较，并在 dmesg 中查找“Killed process”。',
      fix: '请提高内存限制，或将堆内存（-Xmx 和 -Xms）降到可用内存的三分之二左右。',
    },
    threadLimit: {
      name: '线程数达到上限',
      check: '请将其线程数与 ulimit -u、TasksMax 和容器的 PID 限制比较。',
      fix: '请提高其用户、服务或容器的进程数限制。',
    },
    javaCrash: {
      name: 'Java 运行时崩溃',
      check: '请查看其工作目录中的 hs_err_pid*.log 文件。',
      fix: '请保留 hs_err_pid*.log 文件，其中指出了出错的代码。请更新 Java，并检查主机的内存和磁盘。',
    },
    wrongJava: {
      name: 'Java 缺失或版本过旧',
      check: '请以其用户身份运行“java -version”，并检查其服务中的 JAVA_HOME。',
      fix: '请安装此 ZooKeeper 版本支持的 Java，并为其服务设置 JAVA_HOME。',
    },
    javaOptions: {
      name: 'Java 拒绝了某个选项',
      check: '请对照已安装的 Java 版本检查 JVMFLAGS 和 SERVER_JVMFLAGS。',
      fix: '请更正或删除日志中指出的选项，它通常在 JVMFLAGS 或 SERVER_JVMFLAGS 中。',
    },
    installation: {
      name: '安装不完整',
      check: '请检查类路径是否包含 ZooKeeper 的 jar 包及其 lib 目录中的全部 jar 包。',
      fix: '请安装名称以 -bin 结尾的 ZooKeeper 二进制包，或更正类路径。',
    },
    noAccess: {
      name: '文件或目录缺失或不可写',
      check: '请检查日志中的路径以及 dataDir 和 dataLogDir 的属主和挂载情况。',
      fix: '请以可写方式挂载日志中的路径，并将其属主设为 ZooKeeper 的用户。',
    },
    diskError: {
      name: '磁盘故障',
      check: '请在其主机的 dmesg 中查找 I/O 错误。',
      fix: '请修复或更换磁盘。请先复制它的目录，并仅按恢复向导替换它的数据。',
    },
    invalidConfig: {
      name: 'zoo.cfg 缺失或无效',
      check: '请查看其日志中“Invalid config”之后的异常，其中指出了文件或配置项。',
      fix: '请更正其日志中指出的配置项。',
    },
    credentials: {
      name: '无法加载 JAAS 文件或密钥库',
      check: '请检查其 JAAS 文件、keytab 和密钥库的路径、权限和密码。',
      fix: '请更正其日志中指出的文件或密码。',
    },
    containerSettings: {
      name: '容器的某个环境变量缺失或无效',
      check: '请查看容器日志的开头几行。',
      fix: '请设置容器日志中指出的变量。',
    },
    serviceUnit: {
      name: 'systemd 单元有误',
      check: '请用“systemctl cat”检查 ExecStart、User、WorkingDirectory、EnvironmentFile 和 PIDFile。',
      fix: '请更正日志中指出的路径或用户，然后运行“systemctl daemon-reload”。',
    },
    alreadyRunning: {
      name: 'PID 文件中的进程仍在运行',
      check: '请检查 zookeeper_server.pid 中的进程是否为 ZooKeeper。',
      fix: '请停止该进程；如果它是其他程序，请删除 PID 文件。',
    },
    stopRequested: {
      name: '它按请求停止',
      check: '请检查是否有用户、部署或主机关机停止了它。',
      fix: '启动之前，请先查明它被停止的原因。',
    },
    exitsWithError: {
      name: '它因错误而退出',
      check: '请在 ZooKeeper 自己的日志及其 .out 文件中查看退出前的几行。',
      fix: '请修复其日志在退出前显示的错误。',
    },
    electionPort: {
      name: '它不再监听选举端口',
      check: '请检查其 server 行中的地址能否在其主机上解析，以及端口是否空闲。',
      fix: '请更正地址或释放端口，然后重启该成员。',
    },
    clientPort: {
      name: '它未在此地址监听客户端',
      check:
        '请在它自己的 zoo.cfg 中检查 clientPort、clientPortAddress 及其 server 行中“;”之后的部分。在其主机上运行“ss -ltn”可列出已打开的端口。',
      fix: '请更正其 zoo.cfg 中的 clientPort 和 clientPortAddress，然后重启该成员。',
    },
    hostLimit: {
      name: '某台客户端主机达到了 maxClientCnxns',
      check: '请在其日志中查找“Too many connections from”，该行指出了主机。',
      fix: '请找出该主机上或同一 NAT 之后一直占用连接的程序，或提高 maxClientCnxns。',
    },
    clientsStopped: {
      name: '应用已停止，或已迁移到另一个集群',
      check: '请询问应用的负责人，并查看当时是否有部署。',
      fix: '请启动这些应用，或更正它们的连接字符串。',
    },
    totalLimit: {
      name: '它达到了所有主机合计的上限 maxCnxns',
      check: '请将其连接数与 zookeeper.maxCnxns 比较。',
      fix: '请关闭一些连接，或提高 zookeeper.maxCnxns。',
    },
    throttled: {
      name: '它对新会话限流',
      check: '请在其日志中查找“Connection throttle rejected”。',
      fix: '请提高 zookeeper.connection_throttle_tokens 或其补充速率，或降低客户端的重连频率。',
    },
    clientAhead: {
      name: '客户端见过比该成员更新的 zxid',
      check: '请在其日志中查找“Refusing session”，该行指出了客户端和两个 zxid。',
      fix: '请先检查集群是否丢失了数据，并保留所有旧的数据目录。如果当前数据正确，请重启这些客户端。',
    },
    loginRequired: {
      name: '客户端未登录，而该成员要求登录',
      check: '请检查该成员的 sessionRequireClientSASLAuth 和 enforce.auth.schemes，以及客户端的 JAAS 文件。',
      fix: '请为这些客户端配置凭据，或在配置完成前暂不要求身份验证。',
    },
    wrongCredentials: {
      name: '客户端使用了错误或过期的凭据',
      check: '请在客户端的日志中查找 AuthFailed。',
      fix: '请更正这些客户端的凭据。',
    },
    loginDiffers: {
      name: '它的身份验证设置与其他成员不同',
      check: '请将其 JAAS 文件、sessionRequireClientSASLAuth 和 enforce.auth.schemes 与其他成员比较。',
      fix: '请让所有成员使用相同的身份验证设置。',
    },
    cpuStarved: {
      name: '其主机的 CPU 或内存不足',
      check: '请检查其主机或容器的负载、内存交换和 CPU 限流。',
      fix: '请为它分配更多 CPU 或内存。',
    },
    packetLoss: {
      name: '它与控制台之间的网络丢包',
      check: '请在其主机上多次运行“echo srvr | nc HOST PORT”。若应答很快，则问题在网络。',
      fix: '请修复网络。',
    },
    clientPauses: {
      name: '客户端停顿过久，例如垃圾回收',
      check: '请对比客户端 GC 日志中的停顿时间与其会话超时时间。',
      fix: '请缩短停顿，或调大会话超时时间。',
    },
    clientExits: {
      name: '客户端未关闭会话就退出',
      check: '请检查其进程是否反复重启，或是否为短时脚本。',
      fix: '请让它在退出前关闭会话。',
    },
    clientNetwork: {
      name: '网络中断了客户端的连接',
      check: '请在客户端日志中查找超时和连接重置，并检查途经的代理和防火墙。',
      fix: '请修复网络，或调整代理的空闲超时。',
    },
    largeRequest: {
      name: '其请求超过了成员的 jute.maxbuffer',
      check: '请在成员日志中查找“Len error”，该行包含请求大小。',
      fix: '请减小请求，或在所有成员和客户端上调大 jute.maxbuffer。',
    },
    largeResponse: {
      name: '响应超过了客户端的 jute.maxbuffer',
      check: '请在客户端日志中查找“Packet len”和“out of range”。',
      fix: '请减小值或子节点列表，或在客户端上调大 jute.maxbuffer。',
    },
    election: { name: '正在选举', check: '请等待几秒钟。', fix: '请等待几秒钟。' },
    tooFewVoters: {
      name: '运行中的投票成员不足',
      check: '请检查无应答的投票成员，以及连接字符串未列出的投票成员上 ZooKeeper 是否在运行。',
      fix: '请按恢复向导启动已停止的投票成员。如果顺序不对，丢失数据的成员可能赢得选举。',
    },
    emptyStart: {
      name: '成员以空的数据目录启动',
      check: '请检查 dataDir 是否位于持久卷上，以及旧快照是否还在。',
      fix: '请将 dataDir 放到持久卷上，并恢复旧数据或备份。',
    },
    olderCopy: {
      name: '成员从较早的数据副本启动',
      check: '请将 dataDir 和 dataLogDir 中最新文件的时间与数据丢失的时间对照。',
      fix: '如果这次恢复并非有意为之，请停止成员并放回较新的数据。',
    },
    otherEnsemble: {
      name: '这些地址现在指向另一个集群',
      check: '请检查 DNS、代理和连接字符串最近是否有改动。',
      fix: '请让这些地址重新指向原来的集群。',
    },
    deletedByClient: {
      name: '有客户端在选举前后删除了所有节点',
      check: '请在“变更”页查找这些删除操作。',
      fix: '请从历史记录或备份中恢复这些节点。',
    },
  },
};
