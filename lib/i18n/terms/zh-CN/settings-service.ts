import type { SettingTexts } from '../text';

export const admin: SettingTexts['admin'] = {
  title: 'AdminServer',
  about: [
    'AdminServer 通过 HTTP 提供四字命令的全部信息，以及更多内容。能连上端口的人都可以读取，请限制绑定地址或使用防火墙。',
  ],
  entries: {
    'admin.enableServer': [
      '是否启动 AdminServer。',
      'Apache ZooKeeper 3.9 及更早版本默认开启。内置服务器默认关闭，设为 `true` 才开启。',
    ],
    'admin.serverPort': [
      'AdminServer 的端口。',
      '8080 端口常被其他程序占用。一台机器上运行多个 ZooKeeper 时，端口不能相同。',
    ],
    'admin.serverAddress': ['AdminServer 绑定的地址，设为 `127.0.0.1` 则只允许本机访问。'],
    'admin.commandURL': ['AdminServer 列出和执行命令的 URL 路径。'],
    'admin.idleTimeout': ['空闲连接多久后关闭，单位毫秒。'],
    'admin.httpVersion': ['AdminServer 使用的 HTTP 版本，11 表示 1.1。'],
    'admin.portUnification': ['让 AdminServer 同时接受 HTTP 和 HTTPS。'],
    'admin.forceHttps': ['让 AdminServer 只接受 HTTPS。'],
    'admin.needClientAuth': ['让 AdminServer 只接受持有可信证书的调用方。'],
    'admin.snapshot.enabled': [
      '开放 `snapshot` 命令，用于导出服务器的全部数据。',
      '调用方必须有根节点的全部权限。默认的 ACL 下，所有人都有这些权限。',
    ],
    'admin.restore.enabled': [
      '开放 `restore` 命令，用于替换服务器的全部数据。',
      '调用方必须有根节点的全部权限。默认的 ACL 下，所有人都有这些权限。',
    ],
    'admin.rateLimiterIntervalInMS': ['两次执行 snapshot、restore 这类命令的最小间隔，单位毫秒。'],
    'IPAuthenticationProvider.usexforwardedfor': [
      '让 AdminServer 从 `X-Forwarded-For` 请求头获取调用方的地址。',
      '仅在前面有代理设置此请求头时使用，否则调用方可以伪造任意地址。',
    ],
  },
};

export const metrics: SettingTexts['metrics'] = {
  title: 'Prometheus 指标',
  about: ['服务器可以在独立的端口暴露指标，供 Prometheus 抓取。`mntr` 不依赖这些配置项。'],
  entries: {
    'metricsProvider.className': [
      '提供指标的 Java 类。',
      '对接 Prometheus 时，设为 `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider`，即可从 7000 端口的 `/metrics` 获取指标。',
    ],
    'metricsProvider.httpHost': ['供 Prometheus 抓取指标的地址。'],
    'metricsProvider.httpPort': ['供 Prometheus 抓取指标的端口。'],
    'metricsProvider.httpsPort': ['供 Prometheus 抓取指标的 HTTPS 端口。'],
    'metricsProvider.ssl.need.client.auth': ['是否要求 Prometheus 必须出示证书。'],
    'metricsProvider.ssl.want.client.auth': ['是否向 Prometheus 索取证书，但允许不出示。'],
    'metricsProvider.exportJvmInfo': ['同时暴露 JVM 指标，例如内存和 GC。'],
    'metricsProvider.numWorkerThreads': ['记录指标的线程数。'],
    'metricsProvider.maxQueueSize': ['等待记录的采样值数量上限。'],
    'metricsProvider.workerShutdownTimeoutMs': ['服务器停止时，等待指标线程结束的时间，单位毫秒。'],
    'metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds': ['新的采样值多久后计入分位数，单位秒。'],
    'jvm.pause.monitor': ['进程出现较长停顿时，记录到日志。', '内置服务器默认开启，设为 `false` 才关闭。'],
    'jvm.pause.warn-threshold.ms': ['停顿达到此时长，记录 WARN 日志，单位毫秒。'],
    'jvm.pause.info-threshold.ms': ['停顿达到此时长，记录 INFO 日志，单位毫秒。'],
    'jvm.pause.sleep.time.ms': ['检测 JVM 停顿的间隔，单位毫秒。'],
  },
};

export const inside: SettingTexts['inside'] = {
  title: 'Apache ZooKeeper 内部调优',
  about: ['这些配置项用于调整 Apache ZooKeeper 的线程、队列和缓存。默认值适合绝大多数场景，请先实测再修改。'],
  entries: {
    serverCnxnFactory: [
      '处理客户端连接的 Java 类。',
      '使用 TLS 时，必须设为 `org.apache.zookeeper.server.NettyServerCnxnFactory`。',
    ],
    'nio.numSelectorThreads': ['在连接上等待请求的 Selector 线程数。'],
    'nio.numWorkerThreads': ['读取请求、写出响应的工作线程数。'],
    'nio.directBufferBytes': ['每个工作线程的响应缓冲区大小，单位字节。'],
    'nio.workerShutdownTimeoutMS': ['服务器停止时，等待工作线程结束的时间，单位毫秒。'],
    'netty.advancedFlowControl.enabled': ['服务器处理不过来时，暂停读取客户端的请求，以节省内存。'],
    'netty.server.earlyDropSecureConnectionHandshakes': ['服务器启动完成之前，直接关闭 TLS 连接。'],
    'commitProcessor.numWorkerThreads': ['变更提交后处理请求的线程数。'],
    'commitProcessor.maxReadBatchSize': [
      '处理下一条已提交的变更之前，先处理多少个读请求，−1 表示由服务器决定。',
    ],
    'commitProcessor.maxCommitBatchSize': ['处理下一批读请求之前，先处理多少条已提交的变更。'],
    'commitProcessor.shutdownTimeout': ['服务器停止时，等待 CommitProcessor 线程结束的时间，单位毫秒。'],
    maxResponseCacheSize: ['响应缓存可保存多少份节点数据，0 表示关闭。'],
    maxGetChildrenResponseCacheSize: ['响应缓存可保存多少份子节点列表，0 表示关闭。'],
    intBufferStartingSizeBytes: ['响应缓冲区的初始大小，单位字节。'],
    watchManagerName: [
      '服务器保存监听的方式：`WatchManager` 或 `WatchManagerOptimized`。',
      '监听非常多时，后者更省内存。以 `watcherClean` 开头的配置项都属于后者。',
    ],
    watcherCleanThreadsNum: ['清理已关闭连接的监听所用的线程数。'],
    watcherCleanThreshold: ['已关闭的连接达到此数量，就清理它们的监听。'],
    watcherCleanIntervalInSeconds: ['最长隔多久清理一次已关闭连接的监听，单位秒。'],
    maxInProcessingDeadWatchers: ['已关闭的连接积压到此数量，服务器就会降速，直到监听清理完毕。'],
    bitHashCacheSize: ['用于加速按路径查找监听的缓存的大小。'],
    'pathStats.enabled': ['按路径统计请求，并把访问最多的路径写入日志。'],
    'messageTracker.Enabled': ['保留服务器之间最近的消息，在连接断开时写入日志。'],
    'messageTracker.BufferSize': ['保留多少条服务器之间的消息。'],
  },
};
