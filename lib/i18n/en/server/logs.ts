/** What the well-known messages in a member's log mean. */
export const logs = {
  faults: {
    file: 'Cannot read or run {file} ({why}).',
    exit: 'The command ended with {exit}: {line}',
    timeout: 'The log was not read within {seconds} s. A command must end by itself, so do not use --follow.',
    tooLong: 'The command printed more than {mebibytes} MiB. Limit it, for example with --tail or --lines.',
    placeholder: 'The value of {name} is not known for this member.',
  },
  messages: {
    diskFull: {
      title: 'The disk is full',
      meaning: 'The member could not write a transaction log or a snapshot.',
    },
    outOfMemory: { title: 'Out of memory', meaning: 'The heap is too small for the data or the load.' },
    openFiles: {
      title: 'Too many open files',
      meaning: 'The member cannot accept connections or open files. See ulimit -n.',
    },
    portInUse: {
      title: 'A port is in use',
      meaning: 'Another process listens on one of its ports, perhaps an earlier instance of this member.',
    },
    foreignAddress: {
      title: 'It cannot listen on its own address',
      meaning: 'Its server line names an address that this host does not have, or that does not resolve.',
    },
    notInServerLines: {
      title: 'myid is missing or has no server line',
      meaning: 'The file myid must contain the number of one server line.',
    },
    sameId: {
      title: 'A member with the same id connected',
      meaning: 'Two members have the same myid, or a server line points to the wrong host.',
    },
    unknownPeer: {
      title: 'An unknown member connected',
      meaning: 'The server lines differ between members, or another program uses the election port.',
    },
    newerEpoch: {
      title: 'Its epoch is newer than the leader’s',
      meaning: 'Its data directory comes from another ensemble, or the other members lost data.',
    },
    followerAhead: {
      title: 'A follower is ahead of this leader',
      meaning: 'The follower has newer data or a newer configuration, so the election starts again.',
    },
    largeTransaction: {
      title: 'A transaction exceeds jute.maxbuffer',
      meaning: 'The member cannot read it. Closing a session with very many ephemeral znodes can create one.',
    },
    epochFiles: {
      title: 'The epoch files do not fit the data',
      meaning: 'currentEpoch or acceptedEpoch is older than the newest transaction.',
    },
    noSnapshot: {
      title: 'There are transaction logs but no snapshot',
      meaning: 'A snapshot was lost, or the data comes from version 3.4, which may never have written one.',
    },
    noAccess: {
      title: 'A file or directory is not accessible',
      meaning: 'Check the owner of dataDir and dataLogDir, and whether they are mounted read-only.',
    },
    damagedData: {
      title: 'A snapshot or transaction log is damaged',
      meaning: 'The member cannot load its data. “zkData verify” names the file.',
    },
    notLoaded: { title: 'The data could not be loaded', meaning: 'The exception gives the reason.' },
    invalidConfig: { title: 'The configuration is invalid', meaning: 'The exception names the setting.' },
    adminPort: {
      title: 'The AdminServer could not start',
      meaning: 'Usually its port, 8080 by default, is in use. The member then exits.',
    },
    standalone: {
      title: 'It started in standalone mode',
      meaning: 'Its zoo.cfg has fewer than two server lines.',
    },
    listenerStopped: {
      title: 'It stopped listening for elections',
      meaning: 'It takes part in no election until it is restarted.',
    },
    peerAuth: {
      title: 'Authentication between members failed',
      meaning: 'Check the quorum certificates or the SASL credentials.',
    },
    unknownHost: {
      title: 'A host name does not resolve',
      meaning: 'In Kubernetes, this is normal while the other pod is not running.',
    },
    peerRefuses: {
      title: 'Another member refuses connections',
      meaning: 'That member is not running, or a firewall rejects its election port.',
    },
    peerUnreachable: {
      title: 'Another member is unreachable',
      meaning: 'Its host is down, or the network blocks its election port.',
    },
    fullSync: {
      title: 'It began to load a snapshot from the leader',
      meaning: 'This is normal for a member that is new or far behind. It must finish within initLimit.',
    },
    diffSync: {
      title: 'It began to catch up with the leader',
      meaning: 'It received the transactions that it lacked. This is normal after a start or an election.',
    },
    truncated: {
      title: 'It discarded transactions that the leader does not have',
      meaning: 'This is normal after a leader failed before it could commit its last writes.',
    },
    learnerSync: {
      title: 'It began to sync another member',
      meaning:
        'A leader does this for each member that joins. If it repeats, that member keeps losing its connection.',
    },
    sentDiff: {
      title: 'It synced another member without a snapshot',
      meaning: 'DIFF sends the missing transactions. TRUNC first makes the member discard uncommitted ones.',
    },
    sentSnapshot: {
      title: 'It began to send a snapshot to another member',
      meaning:
        'This is normal for a member that is new or far behind. If it repeats, initLimit may be too short.',
    },
    purge: {
      title: 'It began to purge old snapshots and logs',
      meaning: 'This is normal with autopurge.purgeInterval.',
    },
    purgedFile: {
      title: 'It removed an old snapshot or log',
      meaning: 'A purge logs each file that it removes.',
    },
    purgeCompleted: {
      title: 'It completed a purge',
      meaning: 'A purge that began but did not complete was interrupted, or is still running.',
    },
    linesLeftOut: {
      title: 'The log is incomplete',
      meaning:
        'There were too many lines of one kind, or the log could not be written. The line says how many are missing.',
    },
    syncTimeout: {
      title: 'Followers did not join in time',
      meaning: 'Too few members connected and loaded the data within initLimit.',
    },
    lostFollowers: {
      title: 'It lost its quorum as the leader',
      meaning: 'Too few followers answered within syncLimit.',
    },
    lostLeader: {
      title: 'It lost its leader',
      meaning: 'This happens in every election. The leader’s log may say why.',
    },
    slowFollower: {
      title: 'It dropped a slow follower',
      meaning: 'The follower did not acknowledge a transaction within syncLimit.',
    },
    lostLearner: {
      title: 'A follower or observer disconnected',
      meaning: 'This is normal if that member was restarted. Otherwise, read its log at this time.',
    },
    zxidRollover: {
      title: 'The zxid counter rolled over',
      meaning: 'After 4 billion transactions the leader starts an election. No action is needed.',
    },
    digestMismatch: {
      title: 'A digest does not match',
      meaning:
        'Its data may differ from the leader’s. Some versions also report this falsely after a restart.',
    },
    slowDisk: {
      title: 'Writing to disk was slow',
      meaning: 'Each write waits for this. Give dataLogDir a disk of its own.',
    },
    jvmPause: {
      title: 'The process was paused',
      meaning: 'Garbage collection, a long task or the host stopped it.',
    },
    connectionLimit: {
      title: 'A host has too many connections',
      meaning: 'The member refuses further connections from it (maxClientCnxns).',
    },
    largeRequest: {
      title: 'A request was too large',
      meaning: 'It exceeded jute.maxbuffer, or the client does not speak ZooKeeper’s protocol.',
    },
    clientAhead: {
      title: 'A client has seen newer data',
      meaning: 'This member is behind, or the ensemble lost data. In that case the client must restart.',
    },
    clientTls: {
      title: 'A client’s TLS handshake failed',
      meaning: 'The client uses no TLS, or a certificate was not accepted.',
    },
    sessionExpired: {
      title: 'A session expired',
      meaning: 'Its client did not answer within the session timeout.',
    },
    quota: {
      title: 'A quota is exceeded',
      meaning: 'A soft quota only warns. A hard quota refuses the write.',
    },
    fatal: {
      title: 'A fatal error stopped a thread',
      meaning: 'The member exits or stops serving. The exception gives the reason.',
    },
    oomKill: {
      title: 'It was killed for lack of memory',
      meaning:
        'The host ran out of memory, or the process reached the memory limit of its container or service.',
    },
    nativeMemory: {
      title: 'Java cannot get enough memory',
      meaning: 'The heap that Java asks for is larger than the host or container can provide.',
    },
    noThreads: {
      title: 'Java cannot start a thread',
      meaning: 'It reached a limit on processes, or memory ran out.',
    },
    javaCrash: { title: 'Java crashed', meaning: 'The file hs_err_pid*.log has the details.' },
    noJava: { title: 'Java was not found', meaning: 'Java is not installed, or JAVA_HOME or PATH is wrong.' },
    oldJava: {
      title: 'Java is too old',
      meaning: 'This ZooKeeper release, or one of its libraries, needs a newer Java.',
    },
    missingClass: {
      title: 'A Java class is missing',
      meaning: 'The class path is incomplete, or the source archive was installed instead of the binary one.',
    },
    javaOptions: {
      title: 'Java did not start with its options',
      meaning: 'An option is wrong, or this Java version no longer has it.',
    },
    alreadyRunning: {
      title: 'zkServer.sh found a running process',
      meaning: 'It starts nothing while the process in its PID file exists.',
    },
    containerSettings: {
      title: 'The container rejected its settings',
      meaning: 'An environment variable is missing or invalid, so ZooKeeper was not started.',
    },
    serviceUnit: {
      title: 'systemd could not run it',
      meaning: 'The unit’s command, user, directory, environment file or PID file is wrong.',
    },
    serviceTimeout: {
      title: 'systemd ended it after a timeout',
      meaning: 'It did not report in time that it runs. The unit’s Type may not fit its command.',
    },
    stopRequested: {
      title: 'It was asked to stop',
      meaning: 'A person, a deployment or a shutdown of the host stopped it.',
    },
    killed: {
      title: 'It was killed',
      meaning: 'A person, a supervisor or the kernel ended the process with a signal.',
    },
    exited: {
      title: 'It exited with an error',
      meaning: 'The lines before this one, or ZooKeeper’s own log, give the reason.',
    },
    diskError: {
      title: 'The disk reported an error',
      meaning: 'The disk, its file system or the network storage fails.',
    },
    clientAddress: {
      title: 'It cannot open its client port',
      meaning: 'clientPortAddress is not an address of this host, or its user may not open clientPort.',
    },
    credentials: {
      title: 'Its JAAS file or a key store cannot be loaded',
      meaning: 'The file is missing, or its content or password is wrong.',
    },
    totalLimit: {
      title: 'It has too many connections',
      meaning: 'The member refuses further connections from all hosts (maxCnxns).',
    },
    throttled: {
      title: 'It throttled a new session',
      meaning: 'Clients connect faster than zookeeper.connection_throttle_tokens allows.',
    },
    loginRequired: {
      title: 'A client did not log in',
      meaning: 'The member requires authentication, and closed the session.',
    },
    loginRefused: {
      title: 'A client’s login failed',
      meaning: 'Its user name, password or ticket was not accepted.',
    },
    otherError: { title: 'Other errors', meaning: 'The console does not recognise these.' },
  },
} as const;
