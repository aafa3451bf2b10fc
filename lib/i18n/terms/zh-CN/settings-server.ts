import type { SettingTexts } from '../text';

export const basics: SettingTexts['basics'] = {
  title: '基本配置',
  about: ['服务器只在启动时读取 `zoo.cfg`，修改后需要重启。'],
  entries: {
    dataDir: [
      '存放快照和 `myid` 文件的目录；未配置 `dataLogDir` 时，也存放事务日志。',
      '如果误指向空目录，服务器会以空数据启动。配置 `datadir.autocreate=false` 后，目录不存在时会拒绝启动。',
    ],
    dataLogDir: ['存放事务日志的目录。', '每次写入都要等日志落盘。使用独立的磁盘，写入更快、更稳定。'],
    clientPort: [
      '供客户端连接的端口，通常是 2181。',
      '此端口的连接不加密。TLS 端口由 `secureClientPort` 配置。',
    ],
    clientPortAddress: [
      '客户端端口绑定的地址，不配置则绑定本机所有地址。',
      '例如：设为 `127.0.0.1`，就只有本机的程序能连接。',
    ],
    tickTime: [
      '一个 tick 的毫秒数，其他时限大多以 tick 为单位。',
      '会话超时默认是 2 到 20 个 tick，`initLimit` 和 `syncLimit` 的单位也是 tick，所以修改此值会同时影响这些时限。',
      '例如：ZooKeeper 的示例配置是 `tickTime=2000`，会话超时的范围就是 4 到 40 秒。',
    ],
    '4lw.commands.whitelist': [
      '四字命令白名单，用逗号分隔，`*` 表示全部开放。',
      '控制台会用到 `mntr`、`conf`、`cons`、`dump` 等命令，开放后能显示更多信息。',
      '能连上客户端端口的人都可以执行这些命令。会话很多时，`cons`、`dump`、`wchc` 和 `wchp` 比较耗时。',
    ],
    'autopurge.purgeInterval': [
      '自动清理旧快照和日志的间隔，单位小时，0 表示不清理。',
      '默认为 0，长期运行会占满磁盘。例如：`autopurge.purgeInterval=24`。',
    ],
    'autopurge.snapRetainCount': ['自动清理时保留的快照数，对应的日志也会保留。', '最小值为 3。'],
  },
};

export const disk: SettingTexts['disk'] = {
  title: '日志与快照',
  about: ['服务器把每条变更写入日志，并不时把全量数据写入快照。重启时两者都会读取。'],
  entries: {
    snapCount: [
      '每处理多少个事务生成一次快照。',
      '各服务器在此值的一半到此值之间随机取值，避免同时生成快照。',
    ],
    snapSizeLimitInKb: ['日志量达到此值就生成快照，即使还没到 `snapCount`，单位 KiB。'],
    txnLogSizeLimitInKb: [
      '单个日志文件的大小上限，达到后滚动到新文件，单位 KiB，−1 表示不限。',
      '请至少设为 `preAllocSize` 的两倍，否则日志文件会频繁滚动。',
    ],
    preAllocSize: [
      '日志文件每次预分配的空间，单位 KiB。',
      '所以默认情况下，新的日志文件也会占用 64 MiB。磁盘很小时请调小。',
    ],
    forceSync: [
      '每条变更都等真正落盘后再继续。',
      '设为 `no` 写入更快，但断电可能丢失已确认的变更。重要数据切勿这样配置。',
    ],
    'fsync.warningthresholdms': [
      '日志刷盘耗时超过此值就记录警告，单位毫秒。',
      '出现这类警告，说明磁盘太慢或太忙。',
    ],
    flushDelay: ['批量刷盘前积攒变更的时间，单位毫秒。'],
    maxWriteQueuePollTime: ['开启 `flushDelay` 后，等待后续变更的时间，单位毫秒。'],
    maxBatchSize: ['每批刷盘的变更条数上限。'],
    'snapshot.compression.method': [
      '快照的压缩方式：`gz` 或 `snappy`，不配置则不压缩。',
      '3.6 之前的版本无法读取压缩的快照。',
    ],
    'snapshot.trust.empty': [
      '允许服务器在只有日志、没有快照时启动。',
      '加载 ZooKeeper 3.4 的某些数据目录时需要开启一次。之后请删除此配置项，否则快照丢失也发现不了。',
    ],
    'datadir.autocreate': [
      '数据目录不存在时，是否自动创建。',
      '设为 `false` 后，如果 `dataDir` 写错，服务器会退出，而不是以空数据启动。',
    ],
    'db.autocreate': [
      '数据目录为空的服务器是否可以投票。',
      '设为 `false` 后，服务器要先从 Leader 同步数据，或目录中有 `initialize` 文件，才能投票。多台服务器的磁盘被清空时，这样可以保护集群。',
    ],
    'db.initializeWhenAllEmpty': [
      '即使 `db.autocreate` 为 `false`，新集群也能自行启动。',
      '所有投票服务器都报告没有数据后，没有数据的服务器才会以空的数据树启动。仅内置服务器支持此配置项。',
    ],
    'digest.enabled': [
      '计算全量数据的 digest（校验和），用于发现服务器之间数据不一致。',
      'digest 可用 `hash` 查看。',
    ],
    'closeSessionTxn.enabled': [
      '在日志中记录随会话删除的临时节点。',
      '3.6 之前的服务器无法读取这类日志。请等所有服务器都升级后再开启。',
    ],
    'serializeLastProcessedZxid.enabled': [
      '在快照中记录最后一条变更的 zxid。',
      'AdminServer 的快照命令依赖此配置项。',
    ],
  },
};

export const znodes: SettingTexts['znodes'] = {
  title: '节点与限制',
  about: ['各服务器请保持一致，否则一台服务器接受的变更，可能导致另一台出问题。'],
  entries: {
    'jute.maxbuffer': [
      '单个请求或响应的最大字节数，也决定了节点数据的大小上限。',
      '默认略小于 1 MiB。客户端也有此限制，需要配置相同的值。',
      '调大之前，请先考虑能否把数据存到别处。大节点会拖慢所有服务器。',
    ],
    'jute.maxbuffer.extrasize': ['单条日志可以超出 `jute.maxbuffer` 的字节数。'],
    extendedTypesEnabled: [
      '允许创建带存活时间（TTL）的节点。',
      '创建第一个 TTL 节点之前，请在所有服务器上开启。开启后，服务器 ID 最大为 254。',
    ],
    emulate353TTLNodes: ['兼容 ZooKeeper 3.5.3 写入的 TTL 节点。'],
    enforceQuota: ['拒绝超过配额硬限制的写入。', '不开启时，超过配额只会在日志中记录警告。'],
    'znode.container.checkIntervalMs': ['检查容器节点和 TTL 节点能否删除的间隔，单位毫秒。'],
    'znode.container.maxPerMinute': ['每分钟最多删除多少个容器节点和 TTL 节点。'],
    'znode.container.maxNeverUsedIntervalMs': [
      '从未有过子节点的容器节点多久后删除，单位毫秒，0 表示不删除。',
    ],
  },
};

export const clients: SettingTexts['clients'] = {
  title: '会话与连接',
  about: ['会话属于整个集群，连接只属于一台服务器。这些限制用于防止会话或连接过多，压垮服务器。'],
  entries: {
    minSessionTimeout: ['会话超时的下限，单位毫秒，默认为 2 个 tick。'],
    maxSessionTimeout: [
      '会话超时的上限，单位毫秒，默认为 20 个 tick。',
      '例如：`tickTime=2000` 时，程序申请 90 秒，实际只得到 40 秒。需要更长的超时，请调大此值。',
    ],
    localSessionsEnabled: [
      '把新会话建为本地会话，只存在于客户端所连的服务器上。',
      '每个会话可省去一次写入，适合有大量只读客户端的场景。',
    ],
    localSessionsUpgradingEnabled: [
      '客户端创建临时节点时，把本地会话升级为普通会话。',
      '不开启时，本地会话创建临时节点会失败。',
    ],
    'readonlymode.enabled': ['不足多数派时，仍为能接受旧数据的客户端处理读请求。'],
    maxClientCnxns: [
      '单个 IP 地址的最大连接数，0 表示不限。',
      '同一 NAT 之后或同一 Kubernetes Node 上的客户端可能共用一个地址。如果客户端连接被拒绝，请调大此值。',
    ],
    maxCnxns: ['所有客户端的连接总数上限，0 表示不限。'],
    clientPortListenBacklog: ['等待服务器接受的新连接数上限（backlog），−1 表示由操作系统决定。'],
    clientTcpKeepAlive: ['让服务器发现客户端已消失、却没有关闭的连接。'],
    'nio.sessionlessCnxnTimeout': ['没有会话的连接多久后关闭，单位毫秒。'],
  },
};

export const load: SettingTexts['load'] = {
  title: '请求限流',
  about: ['客户端发送请求的速度可能超过服务器的处理能力。这些配置项用于控制服务器的内存占用。'],
  entries: {
    globalOutstandingLimit: ['未完成的请求达到此数量后，服务器暂停读取新请求。'],
    request_throttle_max_requests: ['同时处理的请求数上限，0 表示不限。', '超出的请求要等其他请求处理完。'],
    request_throttle_stall_time: ['等待中的请求再次检查能否继续的最长间隔，单位毫秒。'],
    request_throttle_drop_stale: ['丢弃等待中已失效的请求。'],
    request_stale_connection_check: ['连接已关闭的请求视为失效。'],
    request_stale_latency_check: ['等待时间超过会话超时的请求视为失效。'],
    throttled_op_wait_time: ['请求等待超过此时间就直接失败，不再处理，单位毫秒，0 表示不限。'],
    'request_throttler.shutdownTimeout': ['服务器停止时，等待剩余请求的时间，单位毫秒。'],
    largeRequestThreshold: ['大请求的判定阈值，单位字节，−1 表示不区分大请求。'],
    largeRequestMaxBytes: [
      '所有大请求的总字节数上限。',
      '客户端的大请求会导致超限时，服务器将关闭它的连接。',
    ],
    'multiRead.maxOps': [
      '单个请求最多包含多少个读操作，0 表示不限。',
      'Apache ZooKeeper 默认允许 1000 个，内置服务器默认不限。',
    ],
    'multiRead.maxResponseBytes': ['批量读请求的响应大小上限，单位字节。'],
    unreadEventsLimitInKb: [
      '客户端未读取的事件达到此大小，服务器就关闭连接，单位 KiB。',
      '仅内置服务器支持此配置项。客户端的会话仍然有效。',
    ],
    unreadLimitInKb: [
      '所有客户端未读取的响应和事件的总大小上限，单位 KiB。',
      '仅内置服务器支持此配置项。超限后，会关闭未读数据最多的连接。',
    ],
  },
};

export const newSessions: SettingTexts['newSessions'] = {
  title: '新会话限流',
  about: [
    '网络故障恢复后，所有客户端会同时重连。这些配置项用于把重连分散到更长的时间内。',
    '原理是令牌桶：每个新会话取走一个令牌，令牌按固定速率补充。取不到令牌时连接被拒绝，客户端会重试。',
  ],
  entries: {
    connection_throttle_tokens: ['令牌桶的容量，0 表示关闭限流。'],
    connection_throttle_fill_time: ['补充令牌的间隔，单位毫秒。'],
    connection_throttle_fill_count: ['每次补充的令牌数。'],
    connection_throttle_freeze_time: ['调整随机拒绝连接比例的间隔，单位毫秒，−1 表示关闭。'],
    connection_throttle_drop_increase: ['令牌耗尽时，拒绝比例每次的增量。'],
    connection_throttle_drop_decrease: ['令牌充足时，拒绝比例每次的减量。'],
    connection_throttle_decrease_ratio: ['令牌数达到桶容量的多大比例（0 到 1），才开始降低拒绝比例。'],
    connection_throttle_weight_enabled: ['不同类型的会话消耗不同数量的令牌。'],
    connection_throttle_global_session_weight: ['新建普通会话消耗的令牌数。'],
    connection_throttle_local_session_weight: ['新建本地会话消耗的令牌数。'],
    connection_throttle_renew_session_weight: ['客户端重连原会话消耗的令牌数。'],
  },
};
