import type { SettingTexts } from '../text';

export const admin: SettingTexts['admin'] = {
  title: 'AdminServer',
  about: [
    'AdminServer 通过 HTTP 提供四字命令的内容以及更多信息。任何能连上其端口的人都可以读取，因此请限制地址或使用防火墙。',
  ],
  entries: {
    'admin.enableServer': [
      '规定是否运行 AdminServer。',
      'Apache 的服务器在 ZooKeeper 3.9 及更早版本中默认启用。内置服务器只有设为 `true` 才启用。',
    ],
    'admin.serverPort': [
      'AdminServer 的端口。',
      '8080 端口常被其他程序占用。同一台机器上的多个成员各需一个端口。',
    ],
    'admin.serverAddress': ['AdminServer 的地址；`127.0.0.1` 把它限制在本机。'],
    'admin.commandURL': ['AdminServer 列出和执行命令的路径。'],
    'admin.idleTimeout': ['空闲连接在多少毫秒后关闭。'],
    'admin.httpVersion': ['AdminServer 使用的 HTTP 版本，11 表示 1.1。'],
    'admin.portUnification': ['让 AdminServer 同时接受 HTTP 和 HTTPS。'],
    'admin.forceHttps': ['让 AdminServer 只接受 HTTPS。'],
    'admin.needClientAuth': ['让 AdminServer 只接受持有受信任证书的调用者。'],
    'admin.snapshot.enabled': [
      '允许命令 `snapshot`，它返回服务器的全部数据。',
      '调用者必须对根节点有全部权限。在默认的 ACL 下，所有人都有。',
    ],
    'admin.restore.enabled': [
      '允许命令 `restore`，它替换服务器的全部数据。',
      '调用者必须对根节点有全部权限。在默认的 ACL 下，所有人都有。',
    ],
    'admin.rateLimiterIntervalInMS': ['两次执行这类命令之间的最短间隔，以毫秒计。'],
    'IPAuthenticationProvider.usexforwardedfor': [
      '让 AdminServer 从 `X-Forwarded-For` 请求头获取调用者的地址。',
      '只在由代理设置该请求头时使用，否则调用者可以冒充任何地址。',
    ],
  },
};

export const metrics: SettingTexts['metrics'] = {
  title: '供 Prometheus 读取的指标',
  about: ['服务器可以在单独的端口提供指标，由 Prometheus 读取。`mntr` 不需要这些设置。'],
  entries: {
    'metricsProvider.className': [
      '提供指标的 Java 类。',
      '使用 Prometheus 时设为 `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider`，指标就在 7000 端口的 `/metrics`。',
    ],
    'metricsProvider.httpHost': ['Prometheus 读取指标的地址。'],
    'metricsProvider.httpPort': ['Prometheus 读取指标的端口。'],
    'metricsProvider.httpsPort': ['Prometheus 通过 HTTPS 读取指标的端口。'],
    'metricsProvider.ssl.need.client.auth': ['规定 Prometheus 是否必须出示证书。'],
    'metricsProvider.ssl.want.client.auth': ['规定是否请求 Prometheus 出示证书，但允许没有证书。'],
    'metricsProvider.exportJvmInfo': ['增加 Java 进程的指标，例如内存和垃圾回收。'],
    'metricsProvider.numWorkerThreads': ['记录指标的线程数。'],
    'metricsProvider.maxQueueSize': ['可以等待记录的测量值数量。'],
    'metricsProvider.workerShutdownTimeoutMs': ['服务器停止时等待这些线程的时间，以毫秒计。'],
    'metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds': [
      '新的测量值在多少秒后出现在百分位数中。',
    ],
  },
};

export const inside: SettingTexts['inside'] = {
  title: 'Apache 服务器的内部设置',
  about: ['这些设置改变 Apache 服务器的线程、队列和缓存。默认值几乎适合所有人，请在测量之后再更改。'],
  entries: {
    serverCnxnFactory: [
      '处理客户端连接的 Java 类。',
      'TLS 需要 `org.apache.zookeeper.server.NettyServerCnxnFactory`。',
    ],
    'nio.numSelectorThreads': ['在连接上等待请求的线程数。'],
    'nio.numWorkerThreads': ['读取请求和写出应答的线程数。'],
    'nio.directBufferBytes': ['每个这样的线程用于应答的缓冲区大小，以字节计。'],
    'nio.workerShutdownTimeoutMS': ['服务器停止时等待这些线程的时间，以毫秒计。'],
    'netty.advancedFlowControl.enabled': ['服务器跟不上时停止读取客户端的请求，以节省内存。'],
    'netty.server.earlyDropSecureConnectionHandshakes': ['服务器仍在启动时，立即关闭 TLS 连接。'],
    'commitProcessor.numWorkerThreads': ['更改提交后处理请求的线程数。'],
    'commitProcessor.maxReadBatchSize': ['处理下一个已提交的更改之前处理的读取数量，−1 表示由服务器决定。'],
    'commitProcessor.maxCommitBatchSize': ['处理下一批读取之前处理的已提交更改的数量。'],
    'commitProcessor.shutdownTimeout': ['服务器停止时等待这些线程的时间，以毫秒计。'],
    maxResponseCacheSize: ['预先准备好待发送的值的数量，0 表示关闭。'],
    maxGetChildrenResponseCacheSize: ['预先准备好待发送的子节点列表的数量，0 表示关闭。'],
    intBufferStartingSizeBytes: ['应答缓冲区的初始大小，以字节计。'],
    watchManagerName: [
      '服务器保存监听的方式：`WatchManager` 或 `WatchManagerOptimized`。',
      '监听非常多时，后者占用的内存较少。以 `watcherClean` 开头的设置属于它。',
    ],
    watcherCleanThreadsNum: ['清除已关闭连接的监听的线程数。'],
    watcherCleanThreshold: ['已关闭的连接达到多少时清除它们的监听。'],
    watcherCleanIntervalInSeconds: ['最多隔多少秒清除一次。'],
    maxInProcessingDeadWatchers: ['已关闭的连接达到多少时，服务器放慢速度，直到它们的监听被清除。'],
    bitHashCacheSize: ['一个缓存的大小，它使查找某个路径的监听更快。'],
    'pathStats.enabled': ['统计每个路径的请求，并把最频繁的路径写入日志。'],
    'messageTracker.Enabled': ['保留成员之间最近的消息，并在连接断开时写入日志。'],
    'messageTracker.BufferSize': ['为此保留的消息数量。'],
    'jvm.pause.monitor': ['Java 进程停顿一段时间后，在日志中写入警告。'],
    'jvm.pause.warn-threshold.ms': ['停顿达到多少毫秒时记为警告。'],
    'jvm.pause.info-threshold.ms': ['停顿达到多少毫秒时记为信息。'],
    'jvm.pause.sleep.time.ms': ['每隔多少毫秒检查一次这样的停顿。'],
  },
};
