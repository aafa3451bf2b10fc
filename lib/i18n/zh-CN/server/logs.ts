import type { logs as source } from '../../en/server/logs';
import type { Translation } from '../../shape';

export const logs: Translation<typeof source> = {
  faults: {
    file: '无法读取或执行 {file}（{why}）。',
    exit: '命令异常退出（{exit}）：{line}',
    timeout: '{seconds} 秒内未能读完日志。命令必须能自行结束，不要使用 --follow。',
    tooLong: '命令输出超过 {mebibytes} MiB。请用 --tail、--lines 等参数限制输出。',
    placeholder: '无法确定这台服务器的 {name}。',
  },
  messages: {
    diskFull: { title: '磁盘已满', meaning: '服务器无法写入事务日志或快照。' },
    outOfMemory: { title: '内存溢出', meaning: '堆内存太小，承载不了当前的数据量或负载。' },
    openFiles: { title: '打开的文件过多', meaning: '服务器无法接受连接或打开文件。请检查 ulimit -n。' },
    portInUse: { title: '端口被占用', meaning: '所需端口被其他进程占用，可能是这台服务器的旧进程。' },
    foreignAddress: {
      title: '无法绑定自身地址',
      meaning: '这台服务器的 server.N 地址不是本机地址，或无法解析。',
    },
    notInServerLines: {
      title: '缺少 myid，或没有对应的 server.N',
      meaning: 'myid 文件的内容必须是某个 server.N 中的 N。',
    },
    sameId: {
      title: '有 ID 相同的服务器连入',
      meaning: '两台服务器的 myid 相同，或某个 server.N 指向了错误的主机。',
    },
    unknownPeer: {
      title: '有未知服务器连入',
      meaning: '各服务器的 server.N 配置不一致，或有其他程序在使用选举端口。',
    },
    newerEpoch: {
      title: 'epoch 比 Leader 的大',
      meaning: '数据目录来自其他集群，或其他服务器丢失了数据。',
    },
    followerAhead: {
      title: '有 Follower 领先于这台 Leader',
      meaning: 'Follower 的数据或配置比 Leader 新，因此会重新选举。',
    },
    largeTransaction: {
      title: '事务大小超过 jute.maxbuffer',
      meaning: '服务器无法读取这个事务。关闭有大量临时节点的会话时，可能产生这样的事务。',
    },
    epochFiles: {
      title: 'epoch 文件与数据不符',
      meaning: 'currentEpoch 或 acceptedEpoch 落后于最新的事务。',
    },
    noSnapshot: {
      title: '有事务日志但没有快照',
      meaning: '快照丢失，或数据来自 3.4 版本，当时可能从未生成过快照。',
    },
    noAccess: {
      title: '无法访问文件或目录',
      meaning: '请检查 dataDir 和 dataLogDir 的属主，以及是否挂载成了只读。',
    },
    damagedData: {
      title: '快照或事务日志已损坏',
      meaning: '服务器无法加载数据。可用“zkData verify”找出损坏的文件。',
    },
    notLoaded: { title: '无法加载数据', meaning: '原因见异常信息。' },
    invalidConfig: { title: '配置无效', meaning: '具体配置项见异常信息。' },
    adminPort: {
      title: 'AdminServer 无法启动',
      meaning: '通常是端口（默认 8080）被占用，服务器随后会退出。',
    },
    standalone: { title: '以单机模式启动', meaning: 'zoo.cfg 中的 server.N 配置不足两行。' },
    listenerStopped: { title: '选举端口已停止监听', meaning: '重启前，这台服务器不会再参与选举。' },
    peerAuth: { title: '服务器之间认证失败', meaning: '请检查服务器之间通信所用的证书或 SASL 认证信息。' },
    unknownHost: { title: '主机名无法解析', meaning: '在 Kubernetes 中，对方 Pod 未运行时属于正常现象。' },
    peerRefuses: {
      title: '其他服务器拒绝连接',
      meaning: '对方没有运行，或防火墙拒绝了到对方选举端口的连接。',
    },
    peerUnreachable: { title: '无法连接其他服务器', meaning: '对方主机宕机，或到对方选举端口的网络不通。' },
    fullSync: {
      title: '开始从 Leader 加载快照',
      meaning: '新加入或落后较多的服务器都会这样，属于正常现象。加载必须在 initLimit 内完成。',
    },
    diffSync: {
      title: '开始从 Leader 增量同步',
      meaning: '服务器在补齐缺少的事务。启动或选举之后都会这样，属于正常现象。',
    },
    truncated: {
      title: '丢弃了 Leader 上没有的事务',
      meaning: '上一任 Leader 没来得及提交最后的写入就发生故障时会这样，属于正常现象。',
    },
    learnerSync: {
      title: '开始同步其他服务器',
      meaning: '每有服务器加入，Leader 都会为它同步数据。如果反复出现，说明那台服务器的连接不断中断。',
    },
    sentDiff: {
      title: '对其他服务器做了增量同步',
      meaning: 'DIFF 只发送对方缺少的事务，TRUNC 会先让对方丢弃未提交的事务。',
    },
    sentSnapshot: {
      title: '开始向其他服务器发送快照',
      meaning: '对方刚加入或落后较多时属于正常现象。如果反复出现，可能是 initLimit 太短。',
    },
    purge: {
      title: '开始清理旧快照和旧日志',
      meaning: '设置 autopurge.purgeInterval 后会定期清理，属于正常现象。',
    },
    purgedFile: { title: '删除了旧快照或旧日志', meaning: '清理时，每删除一个文件就会输出一行。' },
    purgeCompleted: {
      title: '完成了清理',
      meaning: '如果只有开始而没有完成的记录，说明清理被中断或仍在进行。',
    },
    linesLeftOut: {
      title: '日志不完整',
      meaning: '同类日志过多，或日志一度无法写入。这一行会给出缺少的行数。',
    },
    syncTimeout: {
      title: 'Follower 未能及时加入',
      meaning: '在 initLimit 内完成连接并加载数据的服务器太少。',
    },
    lostFollowers: { title: '担任 Leader 时失去多数派', meaning: '在 syncLimit 内响应的 Follower 太少。' },
    lostLeader: { title: '与 Leader 失去连接', meaning: '每次选举都会出现。原因可能在 Leader 的日志中。' },
    slowFollower: {
      title: '断开了响应慢的 Follower',
      meaning: '这台 Follower 没有在 syncLimit 内确认事务。',
    },
    lostLearner: {
      title: '一个 Follower 或 Observer 断开了连接',
      meaning: '如果那台服务器刚重启过，这属于正常现象；否则请查看它在同一时间的日志。',
    },
    zxidRollover: {
      title: 'zxid 计数器溢出',
      meaning: 'Leader 处理约 40 亿个事务后会发起选举，无需处理。',
    },
    digestMismatch: {
      title: 'digest 不匹配',
      meaning: '数据可能与 Leader 不一致。某些版本在重启后也会误报。',
    },
    slowDisk: { title: '写盘缓慢', meaning: '每次写入都要等待写盘。请为 dataLogDir 单独分配磁盘。' },
    jvmPause: { title: '进程发生停顿', meaning: 'GC、耗时任务或主机导致进程暂停。' },
    connectionLimit: {
      title: '某台主机的连接过多',
      meaning: '服务器会拒绝这台主机的新连接（maxClientCnxns）。',
    },
    largeRequest: {
      title: '请求过大',
      meaning: '请求超过 jute.maxbuffer，或客户端使用的不是 ZooKeeper 协议。',
    },
    clientAhead: {
      title: '客户端见过较新的数据',
      meaning: '这台服务器落后了，或集群丢失了数据。如果是后者，必须重启客户端。',
    },
    clientTls: { title: '客户端 TLS 握手失败', meaning: '客户端没有使用 TLS，或证书未通过校验。' },
    sessionExpired: { title: '会话已过期', meaning: '客户端在会话超时时间内没有响应。' },
    quota: { title: '超出配额', meaning: '软配额只发出警告，硬配额会拒绝写入。' },
    fatal: { title: '致命错误导致线程终止', meaning: '服务器会退出或停止服务，原因见异常信息。' },
    oomKill: { title: '因内存不足被终止', meaning: '主机内存耗尽，或进程达到了容器或系统服务的内存限制。' },
    nativeMemory: {
      title: 'JVM 申请不到足够的内存',
      meaning: 'JVM 申请的堆内存超出了主机或容器能提供的大小。',
    },
    noThreads: { title: 'JVM 无法创建线程', meaning: '进程数达到上限，或内存耗尽。' },
    javaCrash: { title: 'JVM 崩溃', meaning: '详情见 hs_err_pid*.log 文件。' },
    noJava: { title: '找不到 Java', meaning: '未安装 Java，或 JAVA_HOME、PATH 有误。' },
    oldJava: { title: 'Java 版本过低', meaning: '当前 ZooKeeper 或它的依赖库需要更高版本的 Java。' },
    missingClass: { title: '缺少 Java 类', meaning: 'classpath 不完整，或误装了源码包，而不是二进制包。' },
    javaOptions: { title: 'JVM 参数导致启动失败', meaning: '某个参数有误，或当前 Java 版本已不再支持。' },
    alreadyRunning: {
      title: 'zkServer.sh 发现进程已在运行',
      meaning: '只要 PID 文件中的进程还在，脚本就不会启动新进程。',
    },
    containerSettings: {
      title: '容器配置校验失败',
      meaning: '有环境变量缺失或无效，ZooKeeper 没有启动。',
    },
    serviceUnit: {
      title: 'systemd 无法启动服务',
      meaning: '服务配置中的命令、用户、目录、环境变量文件或 PID 文件有误。',
    },
    serviceTimeout: {
      title: 'systemd 等待超时，终止了进程',
      meaning: '进程没有及时通知 systemd 已启动。服务的 Type 可能与启动命令不匹配。',
    },
    stopRequested: { title: '收到停止请求', meaning: '有人手动停止，或因发布、主机关机而停止。' },
    killed: { title: '进程被终止', meaning: '用户、进程管理器或内核发送信号终止了进程。' },
    exited: { title: '进程报错退出', meaning: '原因见前面几行，或 ZooKeeper 自身的日志。' },
    diskError: { title: '磁盘报错', meaning: '磁盘、文件系统或网络存储出现故障。' },
    clientAddress: {
      title: '无法绑定客户端端口',
      meaning: 'clientPortAddress 不是本机地址，或运行用户无权绑定 clientPort。',
    },
    credentials: { title: '无法加载 JAAS 文件或密钥库', meaning: '文件不存在，或内容、密码有误。' },
    totalLimit: { title: '总连接数过多', meaning: '服务器会拒绝所有主机的新连接（maxCnxns）。' },
    throttled: {
      title: '新会话被限流',
      meaning: '客户端建立连接的速率超过了 zookeeper.connection_throttle_tokens 的限制。',
    },
    loginRequired: { title: '客户端未登录', meaning: '服务器要求认证，因此关闭了会话。' },
    loginRefused: { title: '客户端登录失败', meaning: '用户名、密码或票据未通过校验。' },
    otherError: { title: '其他错误', meaning: '控制台无法识别这些错误。' },
  },
};
