import type { SettingTexts } from '../text';

export const basics: SettingTexts['basics'] = {
  title: '基本设置',
  about: ['成员只在启动时读取 `zoo.cfg`，修改后请重启。'],
  entries: {
    dataDir: [
      '存放快照和 `myid` 文件的目录；没有设置 `dataLogDir` 时也存放事务日志。',
      '如果误指向一个空目录，服务器会在没有数据的情况下启动。`datadir.autocreate=false` 可以防止这种情况。',
    ],
    dataLogDir: [
      '存放事务日志的目录。',
      '每次写入都要等这块磁盘保存完毕。使用专用的磁盘，写入会更快、更稳定。',
    ],
    clientPort: [
      '客户端连接的端口，通常是 2181。',
      '这个端口上的连接不加密。TLS 的端口是 `secureClientPort`。',
    ],
    clientPortAddress: [
      '客户端连接的地址；不设置则为本机的所有地址。',
      '例如：`127.0.0.1` 只允许同一台机器上的程序连接。',
    ],
    tickTime: [
      '一个 tick 的长度，以毫秒计，是大多数其他时限的单位。',
      '会话超时默认为 2 至 20 个 tick，`initLimit` 和 `syncLimit` 也以 tick 计。因此修改它会改变所有这些时限。',
      '例如：ZooKeeper 示例配置中的 `tickTime=2000` 允许 4 至 40 秒的会话超时。',
    ],
    '4lw.commands.whitelist': [
      '服务器应答的四字命令，用逗号分隔；`*` 表示全部。',
      '本控制台使用 `mntr`、`conf`、`cons`、`dump` 等。允许它们，就能显示更多内容。',
      '任何能连上客户端端口的人都可以使用这些命令。会话很多时，`cons`、`dump`、`wchc` 和 `wchp` 会耗费时间。',
    ],
    'autopurge.purgeInterval': [
      '每隔多少小时清理一次旧快照和日志，0 表示从不清理。',
      '默认为 0，因此磁盘最终会被占满。例如：`autopurge.purgeInterval=24`。',
    ],
    'autopurge.snapRetainCount': ['清理时保留的快照数量，及其对应的日志。', '最小值为 3。'],
  },
};

export const disk: SettingTexts['disk'] = {
  title: '日志与快照',
  about: ['服务器把每次更改写入日志，并不时把全部数据写入快照。重启后它会读取这两者。'],
  entries: {
    snapCount: ['每隔多少个事务写一次快照。', '每个成员在该值的一半与全值之间随机取一个数，以免同时写入。'],
    snapSizeLimitInKb: ['日志达到多大（KiB）时写快照，即使还没达到 `snapCount`。'],
    txnLogSizeLimitInKb: [
      '日志文件达到多大（KiB）时开始新文件，−1 表示不限。',
      '请至少设为 `preAllocSize` 的两倍，否则服务器会不停地开始新文件。',
    ],
    preAllocSize: [
      '日志文件每次增长的大小，以 KiB 计。',
      '因此新的日志默认就占 64 MiB。磁盘很小时可以调小。',
    ],
    forceSync: [
      '让服务器等到每次更改真正写入磁盘。',
      '设为 `no` 写入更快，但断电可能丢失已确认的更改。重要的数据绝不要这样设置。',
    ],
    'fsync.warningthresholdms': ['写日志慢到多少毫秒时发出警告。', '这样的警告说明磁盘太慢或太忙。'],
    flushDelay: ['服务器积攒更改、一起写入磁盘的时间，以毫秒计。'],
    maxWriteQueuePollTime: ['启用 `flushDelay` 时，服务器等待更多更改的时间，以毫秒计。'],
    maxBatchSize: ['服务器一次写入磁盘的更改数量上限。'],
    'snapshot.compression.method': [
      '用 `gz` 或 `snappy` 压缩快照；不设置则不压缩。',
      '3.6 之前的版本无法读取压缩的快照。',
    ],
    'snapshot.trust.empty': [
      '允许服务器在有日志但没有任何快照时启动。',
      'ZooKeeper 3.4 的某些数据目录需要它一次。之后请删除，因为它会掩盖快照的丢失。',
    ],
    'datadir.autocreate': [
      '规定数据目录不存在时服务器是否创建它。',
      '设为 `false` 时，`dataDir` 写错会使服务器停止，而不是在没有数据的情况下启动。',
    ],
    'db.autocreate': [
      '规定数据目录为空的成员是否可以投票。',
      '设为 `false` 时，它要先从 Leader 加载数据，或目录中有名为 `initialize` 的文件，才能投票。如果多个成员的磁盘被清空，这可以保护集群。',
    ],
    'db.initializeWhenAllEmpty': [
      '让新集群在 `db.autocreate` 为 `false` 时也能自行启动。',
      '只有当每个投票成员都报告自己没有数据后，空成员才会从空的数据树开始。只有内置服务器有此设置。',
    ],
    'digest.enabled': ['让服务器计算全部数据的校验值，以发现成员之间的差异。', '`hash` 显示这些校验值。'],
    'closeSessionTxn.enabled': [
      '让日志列出随会话消失的临时节点。',
      '3.6 之前的成员无法读取这样的条目。请等所有成员都更新后再启用。',
    ],
    'serializeLastProcessedZxid.enabled': [
      '让快照包含其最后一次更改的 zxid。',
      'AdminServer 的快照命令需要它。',
    ],
  },
};

export const znodes: SettingTexts['znodes'] = {
  title: '节点与限制',
  about: ['请在所有成员上设置相同的值，否则一个成员接受的更改可能给另一个成员带来问题。'],
  entries: {
    'jute.maxbuffer': [
      '请求或应答的最大字节数，也限制了值的大小。',
      '默认略小于 1 MiB。客户端有同样的限制，需要设置相同的值。',
      '调大之前，请先考虑能否把数据存到别处。大的值会拖慢所有成员。',
    ],
    'jute.maxbuffer.extrasize': ['日志条目可以比 `jute.maxbuffer` 长多少字节。'],
    extendedTypesEnabled: [
      '允许创建有存活时间（TTL）的节点。',
      '请在创建第一个 TTL 节点之前，在所有成员上启用。之后服务器编号最大为 254。',
    ],
    emulate353TTLNodes: ['让服务器能读取 ZooKeeper 3.5.3 写入的 TTL 节点。'],
    enforceQuota: ['让服务器拒绝超过配额硬限制的写入。', '不启用时，配额只会在日志中产生警告。'],
    'znode.container.checkIntervalMs': ['每隔多少毫秒查找一次可以删除的容器节点和 TTL 节点。'],
    'znode.container.maxPerMinute': ['服务器每分钟最多删除的容器节点和 TTL 节点数量。'],
    'znode.container.maxNeverUsedIntervalMs': ['从未有过子节点的容器节点在多少毫秒后删除，0 表示从不删除。'],
  },
};

export const clients: SettingTexts['clients'] = {
  title: '会话与连接',
  about: ['会话属于整个集群，连接属于一个成员。这些限制保护成员，避免会话或连接过多。'],
  entries: {
    minSessionTimeout: ['客户端能得到的最短会话超时，以毫秒计；默认为 2 个 tick。'],
    maxSessionTimeout: [
      '客户端能得到的最长会话超时，以毫秒计；默认为 20 个 tick。',
      '例如：程序要求 90 秒，但 `tickTime=2000` 时只能得到 40 秒。调大此值可以允许更长的超时。',
    ],
    localSessionsEnabled: [
      '让新会话成为本地会话：只有客户端所连接的成员知道它。',
      '每个会话可以省去一次写入，适合大量只读的客户端。',
    ],
    localSessionsUpgradingEnabled: [
      '客户端创建临时节点时，把本地会话变为普通会话。',
      '不启用时，这样的创建会失败。',
    ],
    'readonlymode.enabled': ['让失去法定人数的成员为接受旧数据的客户端应答读取。'],
    maxClientCnxns: [
      '来自同一地址的最大连接数，0 表示不限。',
      '同一 NAT 后面或同一 Kubernetes 节点上的客户端可能共用一个地址。如果它们被拒绝，请调大此值。',
    ],
    maxCnxns: ['所有客户端的最大连接总数，0 表示不限。'],
    clientPortListenBacklog: ['等待服务器接受的新连接的最大数量，−1 表示由系统决定。'],
    clientTcpKeepAlive: ['让服务器发现客户端已消失却没有关闭的连接。'],
    'nio.sessionlessCnxnTimeout': ['没有会话的连接在多少毫秒后关闭。'],
  },
};

export const load: SettingTexts['load'] = {
  title: '防止请求过多',
  about: ['客户端发送请求的速度可能超过服务器的处理速度。这些设置使服务器的内存保持在限度之内。'],
  entries: {
    globalOutstandingLimit: ['未完成的请求达到多少时，服务器暂时停止读取新请求。'],
    request_throttle_max_requests: ['服务器同时处理的最大请求数，0 表示不限。', '其余请求要等前面的完成。'],
    request_throttle_stall_time: ['等待中的请求最多隔多少毫秒再次检查能否继续。'],
    request_throttle_drop_stale: ['让服务器丢弃已经没有意义的等待中的请求。'],
    request_stale_connection_check: ['连接已关闭的请求视为没有意义。'],
    request_stale_latency_check: ['等待时间超过其会话超时的请求视为没有意义。'],
    throttled_op_wait_time: ['等待超过多少毫秒的请求直接失败而不再处理，0 表示从不。'],
    'request_throttler.shutdownTimeout': ['服务器停止时等待最后的请求的时间，以毫秒计。'],
    largeRequestThreshold: ['从多少字节起算作大请求，−1 表示从不。'],
    largeRequestMaxBytes: [
      '所有大请求合计的最大字节数。',
      '如果客户端的大请求会超过此值，服务器就关闭它的连接。',
    ],
    'multiRead.maxOps': [
      '客户端在一个请求中可以发送的读取数量，0 表示不限制。',
      'Apache 的服务器默认允许 1000 个，内置服务器不限制。',
    ],
    'multiRead.maxResponseBytes': ['对这种请求的应答的最大字节数。'],
    unreadEventsLimitInKb: [
      '客户端未读取的事件达到多大（KiB）时，服务器关闭它的连接。',
      '只有内置服务器有此设置。客户端的会话继续有效。',
    ],
    unreadLimitInKb: [
      '所有客户端未读取的应答和事件合计的上限，以 KiB 计。',
      '只有内置服务器有此设置。超过上限后，它会关闭未读数据最多的连接。',
    ],
    readBatching: [
      '服务器繁忙时，是否每 4 毫秒才读取一次高速流水线客户端的请求，以节省 CPU 时间。',
      '只有内置服务器有此设置。它也会延迟这些客户端的锁和监听。',
    ],
  },
};

export const newSessions: SettingTexts['newSessions'] = {
  title: '防止新会话过多',
  about: [
    '网络故障之后，所有客户端会同时重新连接。这些设置把它们分散到更长的时间内。',
    '原理像一个装令牌的桶：每个新会话取走一个令牌，桶以固定的速度补充。没有令牌时，连接被拒绝，客户端会再次尝试。',
  ],
  entries: {
    connection_throttle_tokens: ['桶中最多可装的令牌数，0 表示关闭此保护。'],
    connection_throttle_fill_time: ['两次补充之间的时间，以毫秒计。'],
    connection_throttle_fill_count: ['每次补充的令牌数。'],
    connection_throttle_freeze_time: ['每隔多少毫秒调整一次随机拒绝连接的比例，−1 表示关闭。'],
    connection_throttle_drop_increase: ['桶空时，该比例每次增加多少。'],
    connection_throttle_drop_decrease: ['令牌足够时，该比例每次减少多少。'],
    connection_throttle_decrease_ratio: ['桶要装到多满（0 至 1），该比例才开始减少。'],
    connection_throttle_weight_enabled: ['让不同种类的会话取走不同数量的令牌。'],
    connection_throttle_global_session_weight: ['新的普通会话所需的令牌数。'],
    connection_throttle_local_session_weight: ['新的本地会话所需的令牌数。'],
    connection_throttle_renew_session_weight: ['客户端继续原有会话所需的令牌数。'],
  },
};
