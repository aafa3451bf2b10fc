import type { evidence as source } from '../../en/server/evidence';
import type { Translation } from '../../shape';
import { figures } from './figures';

export const evidence: Translation<typeof source> = {
  seen: {
    serves:
      '{member} {role, select, leader {是 Leader，正在提供服务} follower {是 Follower，正在提供服务} observer {是 Observer，正在提供服务} other {以单机模式提供服务}}',
    readOnly: '{member} 以只读模式提供服务',
    notServing: '{member} 回复当前不处理请求',
    hidesRole: '{member} 有响应，但没有上报角色',
    closes: '{member} 接受控制台的连接后直接关闭，没有任何响应',
    silent:
      '{how, select, refused {{member} 的端口拒绝连接} hangs {{member} 能建立连接，但无响应} noAddress {{member} 的主机名无法解析} noRoute {没有到 {member} 的路由} moved {{member} 的主机名解析到了新地址，新地址无响应} certificate {控制台不信任 {member} 的证书} ownCertificate {{member} 不接受控制台的证书} weakTls {{member} 的 TLS 密钥或签名强度不足} handshake {与 {member} 的 TLS 握手失败} foreign {{member} 上响应的是其他程序} other {连接 {member} 超时}}',
    unread:
      '{member} 状态未知：{why, select, hop {跳板机或代理故障} overloaded {控制台繁忙，来不及读取} other {尚未读取}}',
    session: '控制台在 {member} 上的会话仍然可用',
    syncedFollowers: 'Leader {member} 显示有 {count, plural, other {#}} 台 Follower 已同步',
    syncedObservers: 'Leader {member} 显示有 {count, plural, other {#}} 台 Observer 已同步',
    serverId: '{member} 上报的 ID 为 {id}',
    voters: '集群有 {count, plural, other {#}} 台投票服务器',
    ownVoters: '{member} 配置的投票服务器：{voters}',
    zxidAdvanced: '{member} 的 zxid 从 {from} 增长到 {to}',
    zxidStill: '{member} 的 zxid 已有 {seconds, number} 秒没有变化',
    outstanding: '{member} 有 {count, plural, other {#}} 个请求在排队',
    probeWaits: '控制台对 {member} 的延迟探测已有 {seconds, number} 秒无响应',
    noLogWrites: '{member} 在 {seconds, number} 秒内一直在处理写入，却一次 fsync 都没有完成',
    zxidBack: 'zxid 从 {from} 回退到 {to}',
    emptied: '节点数从 {from, number} 降至 {to, number}，相当于空树',
    differsAtZxid:
      '在 zxid {zxid} 上，{by, select, digest {{member} 与 {other} 的 digest 不同} other {{member} 有 {own, number} {by, select, znodes {个节点} ephemerals {个临时节点} other {字节}}，而 {other} 为 {others, number}}}',
    digestMismatches: '{member} 已累计 {count, number} 次 digest 不匹配，且随 Leader 的每个事务继续增加',
    elected: '经过 {count, plural, other {# 次选举}}，进入 epoch {epoch}',
    otherZnodes: '最早的几个节点，创建时间与之前不同',
    started: '{member} 已启动',
    stoppedServing: '{member} 停止了服务，但控制台未发现重启',
    flaps: '{member} 时而关闭连接，时而回复不处理请求',
    otherProcess: '{member} 和 {other} 不是同一个进程：角色、配置或运行时长不同',
    otherServers: '{member} 和 {other} 配置的服务器列表不同，没有一个地址相同',
    openFiles: '{member} 当时打开了 {open, number} 个文件，上限为 {max, number}',
    connectionLimit: '{member} 限制每台主机最多 {limit, number} 个连接（maxClientCnxns）',
    probeTimes:
      '最近 {count, plural, other {#}} 次探测 {member}，耗时 {fastest, number} 到 {slowest, number} ms',
    probeLatency:
      '最近 3 次采样中，控制台有 {count, number} 次{what, select, sync { sync } other {写探测}}较慢，耗时中位数为 {ms, number} ms（不含网络往返）',
    meanTime:
      '{member} 的 {count, number} 次{what, select, fsync {日志写入} update {写入} other {读取}}平均耗时 {ms, number} ms',
    rate: '{member} 每秒{what, select, bytes {发送 {count, number} 字节} other {建立 {count, number} 个短会话}}',
    grew: '{what, select, connections {连接数} watches {监听数} ephemerals {临时节点数} znodes {节点数} other {数据量（字节）}}从 {from, number} 增加到 {to, number}',
    expiredSessions: '过期会话数增加了 {count, number}',
    sessionsEnded:
      '过期会话数增加期间，{host} 有 {count, number} 个会话结束{silent, select, yes {，结束前已无响应} other {}}',
    ephemeralPaths: '某个会话有 {count, number} 个临时节点，路径总长 {bytes, number} 字节',
    reconnects: '最近 1 分钟内，现有会话重连了 {count, plural, other {#}} 次',
    sameSession:
      '{seen, select, yes {{client} 的同一个会话先后使用了多个连接} other {{client} 的会话一直存活，但每次采样时都没有连接}}',
    largestResponse: '有服务器发出过 {bytes, number} 字节的响应',
    unanswered: '{member} 的计数器显示，最近 1 分钟内至少有 {count, number} 个请求没有得到响应',
    noSession: '控制台尝试在 {member} 上建立会话，但没有成功',
    stalled: '{where, select, all {所有写入} other {{member} 上的请求}}等待了 {seconds, number} 秒',
    duringStalls:
      '有 {count, plural, other {#}} 次卡顿期间，{what, select, paused {{member} 不响应四字命令} fsync {{member} 写盘缓慢} reconnects {大量客户端重连} other {大量会话过期}}',
    clientsFell: '客户端数从 {from, number} 降至 {to, number}',
    hostConnections: '{host} 与 {member} 建立了 {count, number} 个连接',
    logLine: '{member} 的日志中有这一行',
  },
  figures,
  causes: {
    stopped: {
      name: '进程已停止',
      check: '登录所在主机，确认 ZooKeeper 进程是否在运行。如果不在，请查看日志末尾。',
      fix: '启动前，请先查看日志末尾。',
    },
    hostOff: {
      name: '主机关机或断网',
      check: '尝试登录这台主机，或从其他服务器 ping 它。',
      fix: '请启动主机，或恢复主机的网络。',
    },
    paused: {
      name: '进程暂停或卡住',
      check: '在所在主机上用 jstack 导出线程栈，查看是否有长时间 GC 或磁盘 I/O 阻塞。',
      fix: '请检查 GC、内存和磁盘。',
    },
    openFiles: {
      name: '打开文件数达到上限',
      check: '在服务器日志中搜索“Too many open files”。',
      fix: '请关闭部分连接，或调大打开文件数上限（ulimit -n）。',
    },
    consoleLink: {
      name: '防火墙、代理或网络阻断了控制台的连接',
      check: '在服务器所在主机上执行“echo srvr | nc HOST PORT”。如果有响应，说明是中间链路不通。',
      fix: '请放通控制台到服务器客户端端口的连接。',
    },
    connectionLimit: {
      name: '控制台所在主机的连接数达到 maxClientCnxns',
      check: '在服务器日志中搜索“Too many connections”，这一行会给出主机地址。',
      fix: '请找出这台主机上（或同一 NAT 后）一直占用连接的程序，或调大 maxClientCnxns。',
    },
    tlsPort: {
      name: '端口与控制台的 TLS 配置不匹配',
      check: '对照 zoo.cfg 中的 clientPort 和 secureClientPort，核对所用的端口。',
      fix: '此集群启用 tls 时请使用 secureClientPort，否则使用 clientPort。',
    },
    cannotJoin: {
      name: '反复加入集群失败',
      check: '在服务器日志中搜索反复出现的“LOOKING”，查看每次之前的报错。',
      fix: '请解决日志中每次选举前的报错。',
    },
    wrongAddress: {
      name: '连接地址有误',
      check: '对照服务器的主机地址和 clientPort，核对连接地址。',
      fix: '请检查连接地址中的端口，它必须是服务器的 clientPort。',
    },
    dns: {
      name: '主机名没有解析到可用的地址',
      check: '在控制台所在主机上解析这个主机名。',
      fix: '请检查 DNS，核对解析结果、服务器的实际地址和连接地址中的主机名。',
    },
    memberCertificate: {
      name: '控制台不信任服务器的证书',
      check: '用“openssl s_client”查看服务器的证书。',
      fix: '请检查证书的有效期和主机名，以及 zoodeck.yaml 中此集群的 tls.ca。',
    },
    consoleCertificate: {
      name: '服务器不接受控制台的证书',
      check: '在服务器日志中搜索“SSLHandshakeException”。',
      fix: '请检查 zoodeck.yaml 中此集群的 tls.cert 和 tls.key，以及证书的有效期。',
    },
    weakTls: {
      name: '服务器的 TLS 密钥或签名强度不足',
      check: '用“openssl s_client”查看密钥长度和签名算法。',
      fix: '请为服务器及其 CA 换用至少 2048 位的密钥和 SHA-256 签名的证书。更换之前，可设置 NODE_OPTIONS=--tls-cipher-list=DEFAULT@SECLEVEL=1，让控制台接受 1024 位密钥；此设置对控制台的所有连接生效。',
    },
    tlsHandshake: {
      name: '与服务器的 TLS 握手失败',
      check: '在服务器日志中搜索“SSLHandshakeException”。',
      fix: '请检查服务器的 ssl.enabledProtocols 和 ssl.ciphersuites。控制台要求 TLS 1.2 或更高版本。',
    },
    peerLink: {
      name: '服务器之间的防火墙或网络问题',
      check: '从所在主机连接其他服务器的集群通信端口和选举端口（通常是 2888 和 3888）。',
      fix: '请在所有服务器之间放通集群通信端口和选举端口。',
    },
    peerDns: {
      name: '服务器之间无法解析对方的主机名',
      check: '在服务器所在主机上，解析 zoo.cfg 中各 server.N 的主机名。',
      fix: '请修正 DNS 或 server.N 配置。如果部署在 Kubernetes 中，请为 Headless Service 设置 publishNotReadyAddresses。',
    },
    diskHangs: {
      name: '事务日志所在的磁盘无响应',
      check:
        '在主机上执行“iostat -x”和 dmesg。如果是这个原因，线程栈中的 SyncThread 会停在 FileChannel.force。',
      fix: '请修复 dataLogDir 所在的磁盘或存储卷。',
    },
    stuckThread: {
      name: '请求处理线程卡住',
      check: '用 jstack 导出线程栈，查看 ProcessThread、SyncThread 和 CommitProcessor。',
      fix: '请保存线程栈，再重启服务器。',
    },
    slowStorage: {
      name: '多数服务器的磁盘较慢',
      check: '在这些服务器的主机上执行“iostat -x”，并确认是否共用存储。',
      fix: '请把 dataLogDir 迁移到更快的磁盘，或停止争用存储的其他程序。',
    },
    diskFull: {
      name: '磁盘已满',
      check: '用 df 查看 dataDir 和 dataLogDir。',
      fix: '请为 dataDir 和 dataLogDir 腾出空间，再重启服务器。',
    },
    foreignData: {
      name: 'dataDir 中是其他集群的数据',
      check: '在服务器日志中搜索“accepted epoch”。',
      fix: '这份数据可能是唯一的副本。请备份数据目录，并与其他服务器对比。如需替换数据，务必按恢复向导操作。',
    },
    serverLines: {
      name: 'zoo.cfg 的 server.N 配置或 myid 有误',
      check: '对比所有服务器 zoo.cfg 中的 server.N 配置，并核对各自的 myid 是否与之对应。',
      fix: '请修正 zoo.cfg 的 server.N 配置或 myid，再重启改过的服务器。',
    },
    noServerLines: {
      name: 'zoo.cfg 中没有 server.N 配置',
      check: '查看启动时所用的 zoo.cfg 中是否有 server.N 或 dynamicConfigFile。',
      fix: '请停止这台服务器，保存它单独运行期间写入的数据，再补回 zoo.cfg 中的 server.N 配置。',
    },
    slowSync: {
      name: '从 Leader 同步数据的耗时超过 initLimit',
      check: '在日志中搜索“Getting a snapshot from leader”，查看随后是否超时。',
      fix: '请在所有服务器上调大 initLimit，或减少数据量。',
    },
    peerAuth: {
      name: '服务器之间的 TLS 或 SASL 失败',
      check: '在日志中搜索“SSLHandshakeException”或“SaslException”。',
      fix: '请修正服务器之间通信所用的证书或认证信息。',
    },
    sameId: {
      name: '两台服务器的 myid 相同',
      check: '查看每台服务器 dataDir 中的 myid 文件。',
      fix: '请把每台服务器的 myid 改为各自 server.N 中的 N，再重启改过的服务器。',
    },
    listedTwice: {
      name: '两个地址指向同一台服务器',
      check: '解析这两个地址，如果前面有代理，也一并检查。',
      fix: '每台服务器在连接地址中只列一次。',
    },
    largePacket: {
      name: '事务大小超过 jute.maxbuffer',
      check: '在日志中搜索“Unreasonable length”。',
      fix: '请在所有服务器上调大 jute.maxbuffer，使它大于日志中的长度。',
    },
    damagedData: {
      name: '快照、事务日志或 epoch 文件损坏',
      check: '在日志中搜索“Unable to load database”。',
      fix: '请备份数据目录。如需替换数据，务必按恢复向导操作。',
    },
    outOfMemory: {
      name: '内存不足',
      check: '在日志中搜索“OutOfMemoryError”或“heap out of memory”。',
      fix: '请调大堆内存（-Xmx），或减少数据量。',
    },
    killed: {
      name: '被进程管理器、存活探针或内核终止',
      check: '查看系统服务或 Pod 的事件（journalctl、kubectl describe pod）。',
      fix: '请调整导致进程终止的探针或内存限制。',
    },
    portInUse: {
      name: '端口被其他进程占用',
      check: '在服务器日志中搜索“Address already in use”。',
      fix: '请释放端口，或在 zoo.cfg 中换用其他端口。',
    },
    hostMemory: {
      name: '主机或容器内存不足',
      check: '对比堆内存（-Xmx）与空闲内存、内存限制，并在 dmesg 中搜索“Killed process”。',
      fix: '请调大内存限制，或把堆内存（-Xmx 和 -Xms）降到可用内存的三分之二左右。',
    },
    threadLimit: {
      name: '线程数达到上限',
      check: '对比线程数与 ulimit -u、TasksMax 和容器的 PID 上限。',
      fix: '请调大运行用户、系统服务或容器的进程数上限。',
    },
    javaCrash: {
      name: 'JVM 崩溃',
      check: '查看工作目录中的 hs_err_pid*.log。',
      fix: '请保留 hs_err_pid*.log，其中记录了出错的代码位置。升级 Java，并检查主机的内存和磁盘。',
    },
    wrongJava: {
      name: '缺少 Java 或版本过低',
      check: '用运行 ZooKeeper 的用户执行“java -version”，并检查系统服务中的 JAVA_HOME。',
      fix: '请安装当前 ZooKeeper 支持的 Java 版本，并为系统服务设置 JAVA_HOME。',
    },
    javaOptions: {
      name: 'JVM 参数无效',
      check: '确认已安装的 Java 版本是否支持 JVMFLAGS 和 SERVER_JVMFLAGS 中的参数。',
      fix: '请修正或删除日志中提到的参数，通常在 JVMFLAGS 或 SERVER_JVMFLAGS 中。',
    },
    installation: {
      name: '安装不完整',
      check: '确认 classpath 包含 ZooKeeper 自身的 jar 包和 lib 目录下的全部 jar 包。',
      fix: '请安装 ZooKeeper 的二进制包（名称以 -bin 结尾），或修正 classpath。',
    },
    noAccess: {
      name: '文件或目录不存在或不可写',
      check: '检查日志中提到的路径、dataDir 和 dataLogDir 的属主与挂载情况。',
      fix: '请以可写方式挂载日志中提到的路径，并把属主改为运行 ZooKeeper 的用户。',
    },
    diskError: {
      name: '磁盘故障',
      check: '在所在主机的 dmesg 中搜索 I/O 错误。',
      fix: '请先备份数据目录，再修复或更换磁盘。如需替换数据，务必按恢复向导操作。',
    },
    invalidConfig: {
      name: 'zoo.cfg 不存在或有误',
      check: '查看服务器日志中“Invalid config”之后的异常，其中会指出是哪个文件或配置项。',
      fix: '请修正日志中提到的配置项。',
    },
    credentials: {
      name: '无法加载 JAAS 文件或密钥库',
      check: '检查 JAAS 文件、keytab 和密钥库的路径、权限与密码。',
      fix: '请修正日志中提到的文件或密码。',
    },
    containerSettings: {
      name: '容器的环境变量缺失或无效',
      check: '查看容器日志的开头几行。',
      fix: '请设置容器日志中提到的环境变量。',
    },
    serviceUnit: {
      name: 'systemd 服务配置有误',
      check: '用“systemctl cat”检查 ExecStart、User、WorkingDirectory、EnvironmentFile 和 PIDFile。',
      fix: '请修正 journal 日志中提到的路径或用户，再执行“systemctl daemon-reload”。',
    },
    alreadyRunning: {
      name: 'PID 文件中的进程仍在运行',
      check: '确认 zookeeper_server.pid 中的进程是不是 ZooKeeper。',
      fix: '请停止这个进程。如果它是其他程序，则改为删除 PID 文件。',
    },
    stopRequested: {
      name: '收到停止请求后退出',
      check: '确认是否有人手动停止，或因发布、主机关机而停止。',
      fix: '启动前，请先查明停止的原因。',
    },
    exitsWithError: {
      name: '进程报错退出',
      check: '在 ZooKeeper 自身的日志和 .out 文件中，查看退出前的几行。',
      fix: '请解决日志中退出前的报错。',
    },
    electionPort: {
      name: '选举端口已停止监听',
      check: '确认这台服务器 server.N 配置中的地址能在所在主机上解析，且端口未被占用。',
      fix: '请修正地址或释放端口，再重启服务器。',
    },
    clientPort: {
      name: '服务器未在这个地址监听客户端连接',
      check:
        '检查这台服务器 zoo.cfg 中的 clientPort、clientPortAddress，以及它的 server.N 配置中“;”之后的部分。在所在主机上执行“ss -ltn”，可列出正在监听的端口。',
      fix: '请修正 zoo.cfg 中的 clientPort 和 clientPortAddress，再重启服务器。',
    },
    hostLimit: {
      name: '某台客户端主机的连接数达到 maxClientCnxns',
      check: '在服务器日志中搜索“Too many connections from”，这一行会给出主机地址。',
      fix: '请找出这台主机上（或同一 NAT 后）一直占用连接的程序，或调大 maxClientCnxns。',
    },
    clientsStopped: {
      name: '应用已停止，或已迁移到其他集群',
      check: '向应用负责人确认，并查看当时是否有发布。',
      fix: '请启动这些应用，或修正应用的连接地址。',
    },
    totalLimit: {
      name: '总连接数达到 maxCnxns',
      check: '对比服务器的连接数与 zookeeper.maxCnxns。',
      fix: '请关闭部分连接，或调大 zookeeper.maxCnxns。',
    },
    throttled: {
      name: '服务器对新会话限流',
      check: '在服务器日志中搜索“Connection throttle rejected”。',
      fix: '请调大 zookeeper.connection_throttle_tokens 或令牌补充速率，或降低客户端的重连频率。',
    },
    clientAhead: {
      name: '客户端见过的 zxid 比服务器的大',
      check: '在服务器日志中搜索“Refusing session”，这一行会给出客户端和双方的 zxid。',
      fix: '请先确认集群是否丢失了数据，并保留所有旧的数据目录。如果当前数据无误，请重启这些客户端。',
    },
    loginRequired: {
      name: '服务器要求认证，但客户端没有登录',
      check: '检查服务器的 sessionRequireClientSASLAuth 和 enforce.auth.schemes，以及客户端的 JAAS 文件。',
      fix: '请为这些客户端配置认证信息，或在配好之前暂时关闭强制认证。',
    },
    wrongCredentials: {
      name: '客户端的认证信息有误或已过期',
      check: '在客户端日志中搜索 AuthFailed。',
      fix: '请修正这些客户端的认证信息。',
    },
    loginDiffers: {
      name: '认证配置与其他服务器不一致',
      check: '与其他服务器对比 JAAS 文件、sessionRequireClientSASLAuth 和 enforce.auth.schemes。',
      fix: '请统一所有服务器的认证配置。',
    },
    cpuStarved: {
      name: '主机的 CPU 或内存不足',
      check: '检查主机或容器的负载、swap 和 CPU 限流情况。',
      fix: '请增加 CPU 或内存。',
    },
    packetLoss: {
      name: '服务器与控制台之间网络丢包',
      check: '在服务器所在主机上多次执行“echo srvr | nc HOST PORT”。如果响应很快，问题多半在网络。',
      fix: '请排除网络故障。',
    },
    clientPauses: {
      name: '客户端停顿过久（如 GC）',
      check: '对比客户端 GC 日志中的停顿时长与会话超时时间。',
      fix: '请缩短停顿，或调大会话超时时间。',
    },
    clientExits: {
      name: '客户端退出时没有关闭会话',
      check: '确认客户端进程是否在重启，或是不是很快就结束的脚本。',
      fix: '请让客户端在退出前关闭会话。',
    },
    clientNetwork: {
      name: '网络问题导致客户端连接中断',
      check: '在客户端日志中搜索超时和连接重置，并检查链路上的代理和防火墙。',
      fix: '请排除网络故障，或调整代理的空闲超时时间。',
    },
    largeRequest: {
      name: '请求大小超过服务器的 jute.maxbuffer',
      check: '在服务器日志中搜索“Len error”，这一行会给出请求大小。',
      fix: '请缩小请求，或在所有服务器和客户端上调大 jute.maxbuffer。',
    },
    largeResponse: {
      name: '响应大小超过客户端的 jute.maxbuffer',
      check: '在客户端日志中搜索“Packet len”和“out of range”。',
      fix: '请缩小节点数据或子节点列表，或调大客户端的 jute.maxbuffer。',
    },
    election: { name: '正在选举', check: '请稍等几秒。', fix: '请稍等几秒。' },
    tooFewVoters: {
      name: '运行中的投票服务器不足',
      check: '确认无响应的投票服务器，以及不在连接地址中的投票服务器上，ZooKeeper 是否在运行。',
      fix: '请按恢复向导启动已停止的投票服务器。如果启动顺序不对，丢失了数据的服务器可能当选 Leader。',
    },
    emptyStart: {
      name: '服务器启动时数据目录为空',
      check: '确认 dataDir 是否在持久卷上，旧快照是否还在。',
      fix: '请把 dataDir 放到持久卷上，再恢复旧数据或备份。',
    },
    olderCopy: {
      name: '服务器用较早的数据副本启动',
      check: '对比 dataDir 和 dataLogDir 中最新文件的时间与数据丢失的时间。',
      fix: '如果不是有意恢复，请停止这些服务器，放回较新的数据。',
    },
    otherEnsemble: {
      name: '这些地址现在指向另一个集群',
      check: '确认 DNS、代理和连接地址最近是否有改动。',
      fix: '请把这些地址改回指向原集群。',
    },
    deletedByClient: {
      name: '有客户端在选举前后删除了所有节点',
      check: '在“变更”页查找删除记录。',
      fix: '请从变更历史或备份中恢复节点。',
    },
  },
};
