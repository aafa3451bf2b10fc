import type { SettingTexts } from '../text';

export const members: SettingTexts['members'] = {
  title: '集群成员',
  about: ['所有成员的服务器行、时限和 tick 必须相同，否则它们可能找不到彼此或互不接受。'],
  entries: {
    'server.N': [
      '定义集群的一个成员：地址、供其他成员使用的两个端口，以及角色。',
      'N 是服务器编号，也写在该成员的 `myid` 文件中。Follower 连接 Leader 的第一个端口，选举使用第二个端口。',
      '例如：`server.1=zoo1:2888:3888:participant;2181`。分号之后是客户端端口。',
    ],
    'group.N': [
      '把成员分组，使法定人数要求多数的组同意。',
      '在这些组的每一组中，同意的成员的权重之和必须超过一半。每个投票成员必须恰好属于一个组。',
      '例如：三个数据中心各有一行，如 `group.1=1:2:3`，集群就能承受整个数据中心的损失。',
    ],
    'weight.N': ['规定成员的一票在其组中的权重。', '权重为 0 的成员不计入法定人数，也不会成为 Leader。'],
    version: [
      '成员列表的版本，每次动态重配置都会改变。',
      '所有成员显示的版本应当相同。版本较旧的成员错过了一次更改。',
    ],
    initLimit: [
      '成员连接 Leader 并加载其数据的时限，以 tick 计。',
      '如果数据很多，成员因此无法加入，请调大它。例如：`tickTime=2000` 且 `initLimit=10` 时为 20 秒。',
    ],
    syncLimit: [
      'Follower 与 Leader 之间没有应答多久后放弃对方，以 tick 计。',
      '较大的值能容忍慢速网络，但发现 Leader 失效也更晚。例如：`tickTime=2000` 且 `syncLimit=5` 时最多需要 10 秒。',
    ],
    connectToLearnerMasterLimit: [
      '选举后成员连上 Leader 的时限，以 tick 计。',
      '0 表示与 `initLimit` 相同。如果 `initLimit` 只是因为数据多才设得很大，可以把它设小。',
    ],
    peerType: [
      '规定该成员是否投票：`participant` 投票，`observer` 不投票。',
      '如果与服务器行中的角色不同，以服务器行为准。',
    ],
    safeResizeEnabled: [
      '在 zoo.cfg 中的成员列表变化时防止写入丢失。',
      '新的 Leader 还需要获得上一个列表中足够多成员的投票。只有内置服务器有此设置。',
    ],
    standaloneEnabled: [
      '规定只有一行服务器配置时是否可以作为单机服务器运行。',
      '设为 `false` 时，它作为只有一个成员的集群运行，以后无需重启就能加入成员。',
    ],
    reconfigEnabled: [
      '允许在集群运行时更改成员。',
      '请在所有成员上设置相同的值，因为以 Leader 的值为准。只有有权写入 `/zookeeper/config` 的用户才能更改成员。',
    ],
    dynamicConfigFile: [
      '启用 `reconfigEnabled` 时包含服务器行的文件。',
      '每次动态重配置后，ZooKeeper 会自己改写它。成员运行时不要编辑。',
    ],
    leaderServes: [
      '规定 Leader 是否也为客户端服务。',
      '设为 `no` 时，Leader 只协调写入。写入很多且其他成员能承担所有客户端时，这会有帮助。',
    ],
    oraclePath: [
      '一个文件，由它决定两个成员中的哪一个可以单独继续工作。',
      '它用于恰好有两个投票成员的集群。三个投票成员不需要它。',
    ],
    quorumListenOnAllIPs: [
      '让成员在自己的所有地址上接受其他成员，而不只是服务器行中的地址。',
      '它适合容器，因为服务器行中的地址在容器内可能不存在。',
    ],
    'multiAddress.enabled': [
      '允许一个成员有多个地址，用 `|` 分隔。',
      '一个网络故障时，成员会使用另一个。例如：`server.1=zoo1-a:2888:3888|zoo1-b:2888:3888`。',
    ],
    'multiAddress.reachabilityCheckEnabled': ['让成员检查能连通另一个成员的哪些地址。'],
    'multiAddress.reachabilityCheckTimeoutMs': ['这项检查的时限，以毫秒计。'],
  },
};

export const elections: SettingTexts['elections'] = {
  title: '选举',
  about: ['这些设置在成员寻找 Leader 时起作用。默认值几乎适合所有集群。'],
  entries: {
    electionAlg: [
      '选择成员选举 Leader 的方式，如今只剩 3。',
      '如果旧的 `zoo.cfg` 中是其他值，请删除这一行。',
    ],
    electionPortBindRetry: [
      '规定成员尝试打开选举端口多少次后放弃。',
      '0 表示不断尝试。在 Kubernetes 中有用：成员启动时，它自己的主机名可能还无法解析。',
    ],
    cnxTimeout: ['选举中等待连上另一个成员的时限，以毫秒计。'],
    tcpKeepAlive: [
      '让选举用的连接在空闲时保持有效。',
      '如果成员之间的防火墙会丢弃空闲连接，请启用它。否则成员要到下一次选举才会发现。',
    ],
    'fastleader.minNotificationInterval': ['成员再次询问之前，最初等待选票的时间，以毫秒计。'],
    'fastleader.maxNotificationInterval': ['选举持续较久时，两次询问之间的最长间隔，以毫秒计。'],
    leaderConnectDelayDuringRetryMs: ['成员再次尝试连接新 Leader 之前的停顿，以毫秒计。'],
    quorumCnxnTimeoutMs: ['选举用的连接沉默多久后关闭，以毫秒计。', '−1 表示 `syncLimit` 个 tick。'],
    'leader.maxTimeToWaitForEpoch': [
      '新的 Leader 等待多数成员多久后重新选举，以毫秒计。',
      '−1 表示只受 `initLimit` 限制。',
    ],
  },
};

export const observers: SettingTexts['observers'] = {
  title: 'Observer',
  about: ['Observer 复制数据并为客户端服务，但没有投票权。这些设置可以减轻大量 Observer 带来的负担。'],
  entries: {
    observerMasterPort: [
      'Follower 接受 Observer 的端口，0 表示没有。',
      '设置后，Observer 从 Follower 而不是 Leader 获取数据。请在所有成员上设置相同的端口，包括 Observer。',
    ],
    'observerMaster.sizeLimit': ['Follower 为其 Observer 在内存中保留的最近更改的字节数。'],
    'observer.reconnectDelayMs': [
      'Observer 失去 Leader 后，重新连接之前最多等待的时间，以毫秒计。',
      '每个 Observer 等待的时间不同，以免同时涌回。',
    ],
    'observer.election.DelayMs': ['没有 Leader 的 Observer 向投票成员询问新 Leader 之前的停顿，以毫秒计。'],
    syncEnabled: [
      '规定 Observer 是否把日志和快照写入磁盘。',
      '设为 `false` 时，它每次重启后都要重新加载全部数据。',
    ],
    'observer.syncEnabled': ['与 `syncEnabled` 相同，是它作为 Java 属性的名称。'],
  },
};

export const catchingUp: SettingTexts['catchingUp'] = {
  title: '追赶数据的成员',
  about: ['停止过的成员会从 Leader 获取错过的内容：可以的话只传缺少的更改，否则传全部数据的快照。'],
  entries: {
    commitLogCount: [
      '成员为追赶者在内存中保留的最近更改的数量。',
      '如果成员短暂重启后经常需要整个快照，请调大它。',
    ],
    snapshotSizeFactor: [
      '规定 Leader 最多发送多少日志（相对于快照大小的比例），超过则改为发送快照。',
      '负值表示从不为此使用磁盘上的日志。',
    ],
    forceSnapshotSync: ['让 Leader 总是发送整个快照，用于测试。'],
    'leader.maxConcurrentSnapSyncs': ['可以同时从 Leader 加载快照的成员数量。'],
    'leader.maxConcurrentDiffSyncs': ['可以同时从 Leader 加载缺少的更改的成员数量。'],
    'leader.maxConcurrentSnapshots': ['`leader.maxConcurrentSnapSyncs` 在 ZooKeeper 3.6 之前的名称。'],
    'leader.snapPingIntervalInSeconds': ['Leader 每隔多少秒决定下一个写快照的成员，−1 表示关闭。'],
    'learner.asyncSending': ['让 Follower 用单独的线程向 Leader 发送，避免被慢速网络阻塞。'],
    'learner.closeSocketAsync': ['让 Follower 在后台关闭与 Leader 的连接，以便更早开始新的选举。'],
    'leader.closeSocketAsync': ['让 Leader 在后台关闭与 Follower 的连接，以免因此延迟。'],
    'leader.nodelay': ['让 Leader 立即向 Follower 发送小包，而不是先攒在一起。'],
    'follower.nodelay': ['让 Follower 立即向 Leader 发送小包，而不是先攒在一起。'],
    'follower.skipLearnerRequestToNextProcessor': ['为转发大量 Observer 写入的 Follower 节省内存。'],
    forward_learner_requests_to_commit_processor_disabled: [
      '为 Leader 节省内存：其他成员的写入会跳过它的一个队列。',
    ],
  },
};

export const memberLogin: SettingTexts['memberLogin'] = {
  title: '成员之间的登录',
  about: [
    '通过 SASL，成员互相证明自己属于这个集群。如果既没有它也没有 TLS，任何能连上端口的人都可以加入。',
    '要在不停机的情况下启用，请依次打开三个开关，每次都重启所有成员：先 enable，再 learnerRequire，最后 serverRequire。',
  ],
  entries: {
    'quorum.auth.enableSasl': ['启用成员之间的登录。'],
    'quorum.auth.learnerRequireSasl': ['让成员只连接接受其登录的其他成员。'],
    'quorum.auth.serverRequireSasl': ['让成员只接受已登录的其他成员。'],
    'quorum.auth.learner.saslLoginContext': ['JAAS 文件中的一节，包含成员登录所用的用户名和密码。'],
    'quorum.auth.server.saslLoginContext': ['JAAS 文件中的一节，包含成员接受的用户。'],
    'quorum.auth.kerberos.servicePrincipal': ['成员的 Kerberos 名称；`_HOST` 表示各成员的主机。'],
    'quorum.cnxn.threads.size': ['成员之间需要登录时，处理连接的线程数。'],
  },
};
