import type { SettingTexts } from '../text';

export const members: SettingTexts['members'] = {
  title: '集群的服务器',
  about: ['各服务器的 server.N 配置、时限和 tick 必须一致，否则可能找不到对方，或互不接受。'],
  entries: {
    'server.N': [
      '定义集群中的一台服务器：地址、两个集群内部端口和角色。',
      'N 是服务器 ID，与这台服务器的 `myid` 文件一致。第一个端口供 Follower 连接 Leader，第二个用于选举投票。',
      '例如：`server.1=zoo1:2888:3888:participant;2181`。分号之后是客户端端口。',
    ],
    'group.N': [
      '把服务器分组，过半的组同意才形成多数派。',
      '在这些组内，同意的服务器权重之和都要过半。每台投票服务器必须属于且只属于一个组。',
      '例如：三个机房各配置一行，如 `group.1=1:2:3`，集群就能容忍一个机房整体故障。',
    ],
    'weight.N': ['服务器在组内的投票权重。', '权重为 0 的服务器不计入多数派，也不会成为 Leader。'],
    version: [
      '服务器列表的版本，每次动态重配置后都会变化。',
      '各服务器的版本应当一致。版本较旧，说明这台服务器错过了变更。',
    ],
    initLimit: [
      '服务器连接 Leader 并同步数据的时限，单位 tick。',
      '如果数据量大导致服务器无法加入集群，请调大此值。例如：`tickTime=2000`、`initLimit=10` 时，时限为 20 秒。',
    ],
    syncLimit: [
      'Follower 与 Leader 之间等待响应的时限，超时即断开，单位 tick。',
      '调大可以容忍较慢的网络，但发现 Leader 宕机也更晚。例如：`tickTime=2000`、`syncLimit=5` 时，最长需要 10 秒。',
    ],
    connectToLearnerMasterLimit: [
      '选举结束后，服务器连上 Leader 的时限，单位 tick。',
      '0 表示与 `initLimit` 相同。如果 `initLimit` 只是因为数据量大才调高的，可以把此值设小一些。',
    ],
    peerType: [
      '本服务器是否参与投票：`participant` 参与，`observer` 不参与。',
      '与 server.N 配置中的角色不一致时，以 server.N 配置为准。',
    ],
    safeResizeEnabled: [
      '防止修改 zoo.cfg 中的服务器列表时丢失写入。',
      '新 Leader 还必须得到原列表中足够多服务器的投票。仅内置服务器支持此配置项。',
    ],
    standaloneEnabled: [
      '只有一个 server.N 配置时，是否允许以单机模式运行。',
      '设为 `false` 时，以只有一台服务器的集群运行，之后无需重启就能添加服务器。',
    ],
    reconfigEnabled: [
      '允许在集群运行期间调整服务器列表。',
      '实际以 Leader 的配置为准，所以各服务器请保持一致。只有对 `/zookeeper/config` 有写权限的用户才能调整。',
    ],
    dynamicConfigFile: [
      '开启 `reconfigEnabled` 后，保存 server.N 配置的文件。',
      '每次动态重配置后，ZooKeeper 会自动写入此文件。服务器运行期间请勿手动编辑。',
    ],
    leaderServes: [
      'Leader 是否也为客户端提供服务。',
      '设为 `no` 时，Leader 只负责协调写入。写入量大，且其他服务器能承载所有客户端时，可能有帮助。',
    ],
    oraclePath: [
      '仲裁文件，用于决定两台服务器中哪一台可以单独继续运行。',
      '仅用于恰好有两台投票服务器的集群，三台时不需要。',
    ],
    quorumListenOnAllIPs: [
      '在本机所有地址上接受其他服务器的连接，而不限于 server.N 配置中的地址。',
      '适合容器环境，因为 server.N 配置中的地址在容器内可能不存在。',
    ],
    'multiAddress.enabled': [
      '允许一台服务器配置多个地址，用 `|` 分隔。',
      '一个网络故障时，服务器会改用另一个。例如：`server.1=zoo1-a:2888:3888|zoo1-b:2888:3888`。',
    ],
    'multiAddress.reachabilityCheckEnabled': ['对方服务器有多个地址时，检查哪些地址可达。'],
    'multiAddress.reachabilityCheckTimeoutMs': ['地址可达性检查的时限，单位毫秒。'],
  },
};

export const elections: SettingTexts['elections'] = {
  title: '选举',
  about: ['这些配置项作用于 Leader 选举。默认值适合绝大多数集群。'],
  entries: {
    electionAlg: ['Leader 选举算法，目前只支持 3。', '如果旧的 `zoo.cfg` 配置了其他值，请删除这一行。'],
    electionPortBindRetry: [
      '绑定选举端口的最大尝试次数。',
      '0 表示无限重试。适合 Kubernetes：服务器启动时，自己的主机名可能还无法解析。',
    ],
    cnxTimeout: ['选举时连接其他服务器的超时时间，单位毫秒。'],
    tcpKeepAlive: [
      '为空闲的选举连接保活。',
      '如果服务器之间的防火墙会断开空闲连接，请开启。否则要到下次选举，才会发现连接已断。',
    ],
    'fastleader.minNotificationInterval': ['等待选票的初始时间，超时后重新询问，单位毫秒。'],
    'fastleader.maxNotificationInterval': ['选举持续较久时，两次询问选票的最大间隔，单位毫秒。'],
    leaderConnectDelayDuringRetryMs: ['重试连接新 Leader 之前的等待时间，单位毫秒。'],
    quorumCnxnTimeoutMs: ['选举连接多久收不到消息就关闭，单位毫秒。', '−1 表示 `syncLimit` 个 tick。'],
    'leader.maxTimeToWaitForEpoch': [
      '新 Leader 等待多数派的时限，超时后重新选举，单位毫秒。',
      '−1 表示只受 `initLimit` 限制。',
    ],
  },
};

export const observers: SettingTexts['observers'] = {
  title: 'Observer',
  about: ['Observer 同步数据，也为客户端提供服务，但不参与投票。Observer 很多时，可用这些配置项降低负载。'],
  entries: {
    observerMasterPort: [
      'Follower 接受 Observer 连接的端口，0 表示不开启。',
      '配置后，Observer 从 Follower 而不是 Leader 同步数据。所有服务器（包括 Observer）都要配置相同的端口。',
    ],
    'observerMaster.sizeLimit': ['Follower 在内存中为 Observer 缓存的最近变更的大小，单位字节。'],
    'observer.reconnectDelayMs': [
      'Observer 与 Leader 断开后，重连前的最长等待时间，单位毫秒。',
      '各 Observer 的等待时间不同，避免同时重连。',
    ],
    'observer.election.DelayMs': ['Observer 失去 Leader 后，等待多久再向投票服务器询问新 Leader，单位毫秒。'],
    syncEnabled: ['Observer 是否把日志和快照写入磁盘。', '设为 `false` 时，每次重启都要重新同步全量数据。'],
    'observer.syncEnabled': ['`syncEnabled` 对应的 Java 系统属性名，作用相同。'],
  },
};

export const catchingUp: SettingTexts['catchingUp'] = {
  title: '数据同步',
  about: ['服务器离线后重新加入，会从 Leader 补齐数据：优先增量同步缺少的变更，否则用快照全量同步。'],
  entries: {
    commitLogCount: [
      '内存中缓存的最近变更的条数，供其他服务器增量同步。',
      '如果服务器短暂重启后经常需要全量同步，请调大此值。',
    ],
    snapshotSizeFactor: [
      'Leader 发送的日志量与快照大小之比的上限，超过则改发快照。',
      '负值表示从不用磁盘上的日志来同步。',
    ],
    forceSnapshotSync: ['让 Leader 总是发送完整快照，用于测试。'],
    'leader.maxConcurrentSnapSyncs': ['最多允许多少台服务器同时从 Leader 全量同步快照。'],
    'leader.maxConcurrentDiffSyncs': ['最多允许多少台服务器同时从 Leader 增量同步。'],
    'leader.maxConcurrentSnapshots': ['`leader.maxConcurrentSnapSyncs` 在 ZooKeeper 3.6 之前的名称。'],
    'leader.snapPingIntervalInSeconds': ['Leader 每隔多少秒指定下一台生成快照的服务器，−1 表示关闭。'],
    'learner.asyncSending': ['Follower 用独立线程向 Leader 发送消息，避免因网络慢而阻塞。'],
    'learner.closeSocketAsync': ['Follower 异步关闭与 Leader 的连接，以便尽早开始新一轮选举。'],
    'leader.closeSocketAsync': ['Leader 异步关闭与 Follower 的连接，避免因此阻塞。'],
    'leader.nodelay': ['Leader 立即向 Follower 发送小包，不等待合并。'],
    'follower.nodelay': ['Follower 立即向 Leader 发送小包，不等待合并。'],
    'follower.skipLearnerRequestToNextProcessor': ['Follower 大量转发 Observer 的写请求时，可节省内存。'],
    forward_learner_requests_to_commit_processor_disabled: [
      '让来自其他服务器的写请求跳过 Leader 的一个队列，以节省 Leader 的内存。',
    ],
  },
};

export const memberLogin: SettingTexts['memberLogin'] = {
  title: '服务器间认证',
  about: [
    '服务器之间通过 SASL 互相证明自己属于本集群。SASL 和 TLS 都不开启时，能连上端口就能加入集群。',
    '如需不停机开启，请按 enable、learnerRequire、serverRequire 的顺序逐个打开三个开关，每打开一个就把所有服务器重启一轮。',
  ],
  entries: {
    'quorum.auth.enableSasl': ['开启服务器间认证。'],
    'quorum.auth.learnerRequireSasl': ['连接其他服务器时，必须通过对方的认证。'],
    'quorum.auth.serverRequireSasl': ['只接受已通过认证的服务器的连接。'],
    'quorum.auth.learner.saslLoginContext': ['JAAS 文件中的配置段，包含本服务器认证时使用的用户名和密码。'],
    'quorum.auth.server.saslLoginContext': ['JAAS 文件中的配置段，包含本服务器接受的用户。'],
    'quorum.auth.kerberos.servicePrincipal': [
      '服务器的 Kerberos 主体（principal），`_HOST` 代表各自的主机名。',
    ],
    'quorum.cnxn.threads.size': ['处理服务器间认证连接的线程数。'],
  },
};
