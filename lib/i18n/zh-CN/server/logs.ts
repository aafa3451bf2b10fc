import type { logs as source } from '../../en/server/logs';
import type { Translation } from '../../shape';

export const logs: Translation<typeof source> = {
  faults: {
    file: '无法读取或运行 {file}（{why}）。',
    exit: '命令以 {exit} 结束：{line}',
    timeout: '未能在 {seconds} 秒内读完日志。命令必须自行结束，请勿使用 --follow。',
    tooLong: '命令输出超过 {mebibytes} MiB。请用 --tail 或 --lines 等参数加以限制。',
    placeholder: '该成员的 {name} 取值未知。',
  },
  messages: {
    diskFull: { title: '磁盘已满', meaning: '该成员无法写入事务日志或快照。' },
    outOfMemory: { title: '内存不足', meaning: '堆内存不足以容纳当前的数据或负载。' },
    openFiles: { title: '打开的文件过多', meaning: '该成员无法接受连接或打开文件。请检查 ulimit -n。' },
    portInUse: { title: '端口被占用', meaning: '另一个进程占用了它的某个端口，可能是该成员先前的实例。' },
    foreignAddress: {
      title: '无法绑定自身地址',
      meaning: '它的 server 行中的地址不属于本主机，或无法解析。',
    },
    notInServerLines: {
      title: 'myid 缺失或没有对应的 server 行',
      meaning: 'myid 文件中必须是某一 server 行的编号。',
    },
    sameId: {
      title: '有相同 id 的成员发起了连接',
      meaning: '两个成员的 myid 相同，或某一 server 行指向了错误的主机。',
    },
    unknownPeer: {
      title: '未知成员发起了连接',
      meaning: '各成员的 server 行不一致，或有其他程序连接了选举端口。',
    },
    newerEpoch: {
      title: '它的 epoch 比 Leader 的更新',
      meaning: '它的数据目录来自另一个集群，或其他成员丢失了数据。',
    },
    followerAhead: {
      title: '有 Follower 领先于该 Leader',
      meaning: '该 Follower 的数据或配置更新，因此会重新选举。',
    },
    largeTransaction: {
      title: '事务超过 jute.maxbuffer',
      meaning: '该成员无法读取此事务。关闭拥有大量临时节点的会话可能产生这类事务。',
    },
    epochFiles: { title: 'epoch 文件与数据不符', meaning: 'currentEpoch 或 acceptedEpoch 早于最新的事务。' },
    noSnapshot: {
      title: '有事务日志但没有快照',
      meaning: '快照已丢失，或数据来自可能从未写过快照的 3.4 版本。',
    },
    noAccess: {
      title: '无法访问文件或目录',
      meaning: '请检查 dataDir 和 dataLogDir 的属主，以及它们是否以只读方式挂载。',
    },
    damagedData: {
      title: '快照或事务日志已损坏',
      meaning: '该成员无法加载数据。“zkData verify” 可以指出具体文件。',
    },
    notLoaded: { title: '无法加载数据', meaning: '原因见异常信息。' },
    invalidConfig: { title: '配置无效', meaning: '异常信息中指出了相应的配置项。' },
    adminPort: {
      title: 'AdminServer 无法启动',
      meaning: '通常是其端口（默认 8080）被占用，随后该成员会退出。',
    },
    standalone: { title: '以单机模式启动', meaning: '它的 zoo.cfg 中 server 行少于两行。' },
    listenerStopped: { title: '已停止接收选举连接', meaning: '在重启之前，它不会再参与任何选举。' },
    peerAuth: { title: '成员之间认证失败', meaning: '请检查成员间的证书或 SASL 凭据。' },
    unknownHost: { title: '主机名无法解析', meaning: '在 Kubernetes 中，对方 Pod 未运行时属于正常现象。' },
    peerRefuses: { title: '另一个成员拒绝连接', meaning: '该成员未运行，或防火墙拒绝了对其选举端口的连接。' },
    peerUnreachable: { title: '无法连接另一个成员', meaning: '其主机已宕机，或网络阻断了其选举端口。' },
    fullSync: {
      title: '开始从 Leader 加载快照',
      meaning: '对于新成员或落后较多的成员，这是正常现象。加载必须在 initLimit 内完成。',
    },
    syncTimeout: { title: 'Follower 未能及时加入', meaning: '在 initLimit 内完成连接并加载数据的成员太少。' },
    lostFollowers: { title: '作为 Leader 失去了多数派', meaning: '在 syncLimit 内响应的 Follower 太少。' },
    lostLeader: { title: '与 Leader 失去连接', meaning: '每次选举都会出现。Leader 的日志中可能有原因。' },
    slowFollower: { title: '断开了一个缓慢的 Follower', meaning: '该 Follower 未在 syncLimit 内确认事务。' },
    zxidRollover: {
      title: 'zxid 计数器已用尽',
      meaning: 'Leader 每处理约 40 亿个事务后会发起一次选举，无需处理。',
    },
    digestMismatch: {
      title: '摘要不匹配',
      meaning: '它的数据可能与 Leader 不一致。某些版本在重启后也会误报。',
    },
    slowDisk: { title: '写盘缓慢', meaning: '每次写入都要等待写盘。建议为 dataLogDir 单独分配磁盘。' },
    jvmPause: { title: '进程曾被暂停', meaning: '垃圾回收或主机使其停顿。' },
    connectionLimit: {
      title: '某主机的连接过多',
      meaning: '该成员拒绝来自此主机的更多连接（maxClientCnxns）。',
    },
    largeRequest: {
      title: '请求过大',
      meaning: '请求超过了 jute.maxbuffer，或该客户端使用的不是 ZooKeeper 协议。',
    },
    clientAhead: {
      title: '客户端见过更新的数据',
      meaning: '该成员落后，或集群丢失了数据。若是后者，客户端必须重启。',
    },
    clientTls: { title: '客户端的 TLS 握手失败', meaning: '该客户端未使用 TLS，或证书未被接受。' },
    sessionExpired: { title: '会话已过期', meaning: '其客户端未在会话超时时间内响应。' },
    quota: { title: '超出配额', meaning: '软配额只发出警告，硬配额会拒绝写入。' },
    fatal: { title: '致命错误导致线程终止', meaning: '该成员会退出或停止服务。原因见异常信息。' },
    oomKill: { title: '因内存不足被终止', meaning: '主机内存耗尽，或该进程达到了其容器或服务的内存限制。' },
    nativeMemory: {
      title: 'Java 无法获得足够的内存',
      meaning: 'Java 申请的堆内存超过了主机或容器所能提供的容量。',
    },
    noThreads: { title: 'Java 无法启动线程', meaning: '已达到进程数限制，或内存耗尽。' },
    javaCrash: { title: 'Java 崩溃', meaning: '详情见 hs_err_pid*.log 文件。' },
    noJava: { title: '找不到 Java', meaning: '未安装 Java，或 JAVA_HOME、PATH 有误。' },
    oldJava: { title: 'Java 版本过旧', meaning: '此 ZooKeeper 版本或其依赖库需要更新的 Java。' },
    missingClass: { title: '缺少 Java 类', meaning: '类路径不完整，或安装的是源码包而不是二进制包。' },
    javaOptions: { title: 'Java 无法以当前选项启动', meaning: '某个选项有误，或此 Java 版本已不再支持它。' },
    alreadyRunning: {
      title: 'zkServer.sh 发现进程已在运行',
      meaning: '只要 PID 文件中的进程存在，它就不会启动新进程。',
    },
    containerSettings: {
      title: '容器拒绝了其设置',
      meaning: '某个环境变量缺失或无效，因此 ZooKeeper 未启动。',
    },
    serviceUnit: {
      title: 'systemd 无法运行它',
      meaning: '单元的命令、用户、目录、环境文件或 PID 文件有误。',
    },
    serviceTimeout: {
      title: 'systemd 在超时后终止了它',
      meaning: '它未及时报告已在运行。单元的 Type 可能与其命令不匹配。',
    },
    stopRequested: { title: '它收到了停止请求', meaning: '某个用户、某次部署或主机关机停止了它。' },
    killed: { title: '进程被终止', meaning: '某个用户、进程管理器或内核用信号终止了该进程。' },
    exited: { title: '它因错误而退出', meaning: '原因见此前的几行或 ZooKeeper 自己的日志。' },
    diskError: { title: '磁盘报告了错误', meaning: '磁盘、其文件系统或网络存储出现故障。' },
    clientAddress: {
      title: '无法打开客户端端口',
      meaning: 'clientPortAddress 不是本机地址，或其用户无权打开 clientPort。',
    },
    credentials: { title: '无法加载 JAAS 文件或密钥库', meaning: '文件缺失，或其内容、密码有误。' },
    totalLimit: { title: '连接过多', meaning: '该成员拒绝来自所有主机的更多连接（maxCnxns）。' },
    throttled: {
      title: '新会话被限流',
      meaning: '客户端的连接速度超过了 zookeeper.connection_throttle_tokens 的限制。',
    },
    loginRequired: { title: '客户端未登录', meaning: '该成员要求身份验证，因此关闭了会话。' },
    loginRefused: { title: '客户端登录失败', meaning: '其用户名、密码或票据未被接受。' },
    otherError: { title: '其他错误', meaning: '控制台无法识别这些错误。' },
  },
};
