import type { SettingTexts } from '../text';

export const basics: SettingTexts['basics'] = {
  title: 'Basics',
  about: ['A member reads `zoo.cfg` only when it starts, so restart it after a change.'],
  entries: {
    dataDir: [
      'The folder for snapshots and for the file `myid`, and for the transaction log unless `dataLogDir` is set.',
      'If it points to a wrong, empty folder, the server starts without data. `datadir.autocreate=false` prevents this if the folder is missing.',
    ],
    dataLogDir: [
      'The folder for the transaction log.',
      'Every write waits until this disk has stored it. A disk that nothing else uses makes writes faster and steadier.',
    ],
    clientPort: [
      'The port at which clients connect, usually 2181.',
      'Connections at this port are not encrypted. `secureClientPort` is the port for TLS.',
    ],
    clientPortAddress: [
      'The address at which clients connect; without it, all addresses of the machine.',
      'Example: `127.0.0.1` lets only programs on the same machine connect.',
    ],
    tickTime: [
      'The length of a tick in milliseconds, the unit of most other time limits.',
      'Session timeouts are 2 to 20 ticks by default, and `initLimit` and `syncLimit` are counted in ticks. So a change here changes all of them.',
      'Example: `tickTime=2000`, as in the sample configuration of ZooKeeper, allows session timeouts of 4 to 40 seconds.',
    ],
    '4lw.commands.whitelist': [
      'The four-letter words that the server answers, separated by commas; `*` means all.',
      'This console uses `mntr`, `conf`, `cons`, `dump` and others. It shows more if they are allowed.',
      'Anyone who reaches the port for clients can use these words. With many sessions, `cons`, `dump`, `wchc` and `wchp` cost time.',
    ],
    'autopurge.purgeInterval': [
      'The number of hours between two purges of old snapshots and logs; 0 means never.',
      'The default is 0, so the disk fills up in the long run. Example: `autopurge.purgeInterval=24`.',
    ],
    'autopurge.snapRetainCount': [
      'The number of snapshots that a purge keeps, with the logs that belong to them.',
      'The smallest value is 3.',
    ],
  },
};

export const disk: SettingTexts['disk'] = {
  title: 'Log and snapshots',
  about: [
    'The server writes each change to its log, and from time to time all data to a snapshot. After a restart it reads both.',
  ],
  entries: {
    snapCount: [
      'The number of transactions after which the server writes a snapshot.',
      'Each member takes a random number between half of this value and the whole, so that they do not all write at the same time.',
    ],
    snapSizeLimitInKb: [
      'The size of the log, in KiB, after which the server writes a snapshot, even if `snapCount` is not reached.',
    ],
    txnLogSizeLimitInKb: [
      'The size, in KiB, at which the server starts a new log file; −1 means no limit.',
      'Use at least twice the value of `preAllocSize`. Otherwise the server starts new files all the time.',
    ],
    preAllocSize: [
      'The size, in KiB, by which a log file grows at a time.',
      'So even a new log takes 64 MiB by default. Use a smaller value on a very small disk.',
    ],
    forceSync: [
      'Makes the server wait until each change is really on disk.',
      'With `no` writes are faster, but a power failure can lose changes that were already confirmed. Never use it for data that matters.',
    ],
    'fsync.warningthresholdms': [
      'The time, in milliseconds, after which a slow write to the log causes a warning.',
      'Such warnings mean that the disk is too slow or too busy.',
    ],
    flushDelay: [
      'The time, in milliseconds, that the server collects changes before it writes them to disk together.',
    ],
    maxWriteQueuePollTime: [
      'The time, in milliseconds, that the server waits for further changes while `flushDelay` is on.',
    ],
    maxBatchSize: ['The largest number of changes that the server writes to disk together.'],
    'snapshot.compression.method': [
      'Compresses snapshots with `gz` or `snappy`; without it they are not compressed.',
      'Versions before 3.6 cannot read compressed snapshots.',
    ],
    'snapshot.trust.empty': [
      'Lets the server start with a log but without any snapshot.',
      'It is needed once for some data folders of ZooKeeper 3.4. Remove it afterwards, because it hides the loss of a snapshot.',
    ],
    'datadir.autocreate': [
      'Says whether the server creates its data folder if it does not exist.',
      'With `false` a typing error in `dataDir` stops the server instead of starting it without data.',
    ],
    'db.autocreate': [
      'Says whether a member with an empty data folder may vote.',
      'With `false` it may vote only after it has loaded the data from a leader, or if the folder has a file named `initialize`. This protects an ensemble if the disks of several members were emptied.',
    ],
    'db.initializeWhenAllEmpty': [
      'Lets a new ensemble start by itself although `db.autocreate` is `false`.',
      'An empty member begins with an empty tree only after every voter has reported that it has no data. Only the bundled server has this setting.',
    ],
    'digest.enabled': [
      'Makes the server compute a checksum of all data, to find differences between members.',
      '`hash` shows these checksums.',
    ],
    'closeSessionTxn.enabled': [
      'Makes the log list the ephemeral znodes that disappear with a session.',
      'Members before 3.6 cannot read such entries. Keep it off until all members are newer.',
    ],
    'serializeLastProcessedZxid.enabled': [
      'Makes a snapshot include the zxid of its last change.',
      'The commands for snapshots of the AdminServer need it.',
    ],
  },
};

export const znodes: SettingTexts['znodes'] = {
  title: 'Znodes and limits',
  about: [
    'Set the same values on all members. Otherwise a change that one member accepts can be a problem for another.',
  ],
  entries: {
    'jute.maxbuffer': [
      'The largest request or answer in bytes, which also limits the size of a value.',
      'The default is just under 1 MiB. Clients have the same limit and need the same value.',
      'Before you raise it, check whether the data can be stored elsewhere. Large values slow down all members.',
    ],
    'jute.maxbuffer.extrasize': [
      'The number of bytes by which an entry of the log may be longer than `jute.maxbuffer`.',
    ],
    extendedTypesEnabled: [
      'Allows znodes with a time to live (TTL).',
      'Set it on all members before the first TTL znode is created. The highest possible server id is then 254.',
    ],
    emulate353TTLNodes: ['Makes the server read the TTL znodes that ZooKeeper 3.5.3 has written.'],
    enforceQuota: [
      'Makes the server refuse writes that exceed the hard limit of a quota.',
      'Without it, a quota only causes warnings in the log.',
    ],
    'znode.container.checkIntervalMs': [
      'The time, in milliseconds, between two searches for containers and TTL znodes that can be deleted.',
    ],
    'znode.container.maxPerMinute': [
      'The largest number of containers and TTL znodes that the server deletes in a minute.',
    ],
    'znode.container.maxNeverUsedIntervalMs': [
      'The time, in milliseconds, after which a container that never had a child is deleted; 0 means never.',
    ],
  },
};

export const clients: SettingTexts['clients'] = {
  title: 'Sessions and connections',
  about: [
    'A session belongs to the whole ensemble, a connection to one member. These limits protect a member from too many of them.',
  ],
  entries: {
    minSessionTimeout: [
      'The shortest session timeout, in milliseconds, that a client can get; by default 2 ticks.',
    ],
    maxSessionTimeout: [
      'The longest session timeout, in milliseconds, that a client can get; by default 20 ticks.',
      'Example: a program asks for 90 seconds, but with `tickTime=2000` it gets only 40. Raise this value to allow more.',
    ],
    localSessionsEnabled: [
      'Makes new sessions local: only the member that the client is connected to knows them.',
      'This saves one write for each session. It helps with very many clients that only read.',
    ],
    localSessionsUpgradingEnabled: [
      'Turns a local session into a normal one when the client creates an ephemeral znode.',
      'Without it, such a create fails.',
    ],
    'readonlymode.enabled': ['Lets a member without a quorum answer reads of clients that accept old data.'],
    maxClientCnxns: [
      'The largest number of connections from one address; 0 means no limit.',
      'Clients behind the same NAT or on the same Kubernetes node can share an address. If they are refused, raise this value.',
    ],
    maxCnxns: ['The largest number of connections of all clients together; 0 means no limit.'],
    clientPortListenBacklog: [
      'The number of new connections that may wait until the server accepts them; −1 leaves it to the system.',
    ],
    clientTcpKeepAlive: [
      'Makes the server notice connections whose client has disappeared without closing them.',
    ],
    'nio.sessionlessCnxnTimeout': [
      'The time, in milliseconds, after which a connection without a session is closed.',
    ],
  },
};

export const load: SettingTexts['load'] = {
  title: 'Protection from too many requests',
  about: [
    'Clients can send requests faster than a server can process them. These settings keep its memory within limits.',
  ],
  entries: {
    globalOutstandingLimit: [
      'The number of unfinished requests at which the server stops reading new ones for a moment.',
    ],
    request_throttle_max_requests: [
      'The number of requests that the server processes at the same time; 0 means no limit.',
      'Further requests wait until others are finished.',
    ],
    request_throttle_stall_time: [
      'The longest time, in milliseconds, after which a waiting request checks again whether it can continue.',
    ],
    request_throttle_drop_stale: [
      'Makes the server drop waiting requests that are no longer of use to anyone.',
    ],
    request_stale_connection_check: ['Counts a request as useless if its connection is closed.'],
    request_stale_latency_check: [
      'Counts a request as useless if it waited longer than its session timeout.',
    ],
    throttled_op_wait_time: [
      'The time, in milliseconds, after which a waiting request fails instead of being processed; 0 means never.',
    ],
    'request_throttler.shutdownTimeout': [
      'The time, in milliseconds, that a server waits for its last requests when it stops.',
    ],
    largeRequestThreshold: ['The size, in bytes, from which a request counts as large; −1 means never.'],
    largeRequestMaxBytes: [
      'The number of bytes that all large requests may have together.',
      'The server closes the connection of a client whose large request would exceed this.',
    ],
    'multiRead.maxOps': [
      'The number of reads that a client may send in one request; 0 means no limit.',
      'Apache’s server allows 1000 by default, the bundled one any number.',
    ],
    'multiRead.maxResponseBytes': ['The size, in bytes, that the answer to such a request may have.'],
    unreadEventsLimitInKb: [
      'The size of unread events, in KiB, at which the server closes the connection of a client.',
      'Only the bundled server has this setting. The session of the client continues.',
    ],
    unreadLimitInKb: [
      'The size of unread answers and events, in KiB, that all clients may have together.',
      'Only the bundled server has this setting. Beyond the limit it closes the connections with the most unread data.',
    ],
  },
};

export const newSessions: SettingTexts['newSessions'] = {
  title: 'Protection from too many new sessions',
  about: [
    'After a network failure, all clients connect again at the same time. These settings spread them over a longer time.',
    'They work like a bucket of tokens: each new session takes one, and the bucket fills up again at a constant rate. Without a token the connection is refused, and the client tries again.',
  ],
  entries: {
    connection_throttle_tokens: [
      'The number of tokens that fit into the bucket; 0 turns the protection off.',
    ],
    connection_throttle_fill_time: ['The time, in milliseconds, between two refills.'],
    connection_throttle_fill_count: ['The number of tokens of each refill.'],
    connection_throttle_freeze_time: [
      'The time, in milliseconds, between two changes of the share of connections that is refused at random; −1 is off.',
    ],
    connection_throttle_drop_increase: ['How much this share grows while the bucket is empty.'],
    connection_throttle_drop_decrease: ['How much this share shrinks while the bucket has enough tokens.'],
    connection_throttle_decrease_ratio: [
      'How full the bucket must be, from 0 to 1, before this share shrinks.',
    ],
    connection_throttle_weight_enabled: [
      'Makes different kinds of sessions take different numbers of tokens.',
    ],
    connection_throttle_global_session_weight: ['The number of tokens for a new normal session.'],
    connection_throttle_local_session_weight: ['The number of tokens for a new local session.'],
    connection_throttle_renew_session_weight: [
      'The number of tokens for a client that continues its session.',
    ],
  },
};
