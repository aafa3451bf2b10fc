import { figures } from './figures';

/** The observations and causes of the diagnosis. A `check` only looks. A `fix` is shown only for a confirmed cause. */
export const evidence = {
  seen: {
    serves:
      '{member} {role, select, leader {serves as the leader} follower {serves as a follower} observer {serves as an observer} other {serves in standalone mode}}',
    readOnly: '{member} serves in read-only mode',
    notServing: '{member} replies that it is not serving requests',
    hidesRole: '{member} answers, but does not report its role',
    closes: '{member} accepts the console’s connection and closes it without an answer',
    silent:
      '{how, select, refused {The port of {member} refuses connections} hangs {{member} accepts the connection but does not answer} noAddress {The host name of {member} does not resolve} noRoute {There is no route to {member}} moved {The host name of {member} resolves to a new address, where nothing answers} certificate {The console does not trust the certificate of {member}} ownCertificate {{member} rejects the console’s certificate} weakTls {The TLS key or signature of {member} is too weak} handshake {The TLS handshake with {member} fails} foreign {Another program answers at {member}} other {The connection to {member} times out}}',
    unread:
      'The state of {member} is unknown: {why, select, hop {a jump host or proxy fails} overloaded {the console is too busy to read it} other {it has not been read yet}}',
    session: 'The console’s session on {member} still works',
    syncedFollowers:
      'The leader {member} reports {count, plural, one {# synced follower} other {# synced followers}}',
    syncedObservers:
      'The leader {member} reports {count, plural, one {# synced observer} other {# synced observers}}',
    serverId: '{member} reports the id {id}',
    voters: 'The ensemble has {count, plural, one {# voter} other {# voters}}',
    ownVoters: '{member} lists these voters: {voters}',
    zxidAdvanced: 'The zxid of {member} advanced from {from} to {to}',
    zxidStill: 'The zxid of {member} has not changed for {seconds, number} s',
    outstanding:
      '{member} reports {count, plural, one {# outstanding request} other {# outstanding requests}}',
    probeWaits: 'The console’s latency probe on {member} has had no reply for {seconds, number} s',
    noLogWrites: '{member} has applied writes for {seconds, number} s without completing an fsync',
    zxidBack: 'The zxid went back from {from} to {to}',
    emptied: 'The number of znodes fell from {from, number} to {to, number}, which is an empty tree',
    differsAtZxid:
      'At zxid {zxid}, {by, select, digest {{member} and {other} had different digests} other {{member} had {own, number} {by, select, znodes {znodes} ephemerals {ephemeral znodes} other {bytes}}, and {other} had {others, number}}}',
    digestMismatches:
      '{member} has counted {count, number} digest mismatches, and counts more with each transaction of the leader',
    elected: '{count, plural, one {An election} other {# elections}} led to epoch {epoch}',
    otherZnodes: 'The oldest znodes have other creation times than before',
    started: '{member} started',
    stoppedServing: '{member} stopped serving, and the console saw no restart',
    flaps: '{member} alternates between closing connections and replying that it is not serving',
    otherProcess: '{member} and {other} are different processes: their roles, settings or uptimes differ',
    otherServers: '{member} and {other} list different servers, with no address in common',
    openFiles: '{member} had {open, number} of {max, number} allowed files open',
    connectionLimit: '{member} allows {limit, number} connections from each host (maxClientCnxns)',
    probeTimes:
      'The last {count, plural, one {probe} other {# probes}} of {member} took from {fastest, number} to {slowest, number} ms',
    probeLatency:
      'The console’s slow {what, select, sync {syncs} other {write probes}} in the last three samples ({count, number}) took a median of {ms, number} ms, without the network’s round trip',
    meanTime:
      '{member} needed {ms, number} ms on average for {count, number} {what, select, fsync {log writes} update {writes} other {reads}}',
    rate: '{member} {what, select, bytes {sends {count, number} bytes} other {opens {count, number} short sessions}} a second',
    grew: 'The {what, select, connections {number of connections} watches {number of watches} ephemerals {number of ephemeral znodes} znodes {number of znodes} other {data size in bytes}} rose from {from, number} to {to, number}',
    expiredSessions: 'The count of expired sessions rose by {count, number}',
    sessionsEnded:
      '{count, number} sessions of {host} ended while that count rose{silent, select, yes {, after they had stopped responding} other {}}',
    ephemeralPaths:
      'One session owns {count, number} ephemeral znodes, whose paths take {bytes, number} bytes',
    reconnects:
      'Existing sessions reconnected {count, plural, one {once} other {# times}} in the last minute',
    sameSession:
      '{seen, select, yes {One session of {client} had several connections in turn} other {The session of {client} stays alive, but had no connection in any reading}}',
    largestResponse: 'A member has sent a response of {bytes, number} bytes',
    unanswered:
      'The counters of {member} show at least {count, number} requests without an answer in the last minute',
    noSession: 'The console’s attempts to open a session on {member} fail',
    stalled: '{where, select, all {All writes} other {Requests on {member}}} waited for {seconds, number} s',
    duringStalls:
      '{what, select, paused {{member} did not answer four-letter words} fsync {{member} was slow to write to its disk} reconnects {Many clients reconnected} other {Many sessions expired}} in {count, plural, one {one stall} other {# stalls}}',
    clientsFell: 'The number of clients fell from {from, number} to {to, number}',
    hostConnections: '{host} has {count, number} connections to {member}',
    logLine: 'The log of {member} has this line',
  },
  figures,
  causes: {
    stopped: {
      name: 'The process has stopped',
      check:
        'On its host, check whether the ZooKeeper process is running. If it is not, read the end of its log.',
      fix: 'Read the end of its log before you start it.',
    },
    hostOff: {
      name: 'The host is off or disconnected',
      check: 'Log in to the host, or ping it from another member.',
      fix: 'Start or reconnect the host.',
    },
    paused: {
      name: 'The process is paused or stuck',
      check:
        'On its host, take a thread dump with jstack. It shows a long garbage collection or blocked disk I/O.',
      fix: 'Check its garbage collection, memory and disk.',
    },
    openFiles: {
      name: 'It reached its limit of open files',
      check: 'Look for “Too many open files” in its log.',
      fix: 'Close connections, or raise its limit of open files (ulimit -n).',
    },
    consoleLink: {
      name: 'A firewall, a proxy or the network blocks the console',
      check:
        'Run “echo srvr | nc HOST PORT” on the member’s own host. An answer there means that the path is blocked.',
      fix: 'Allow connections from the console to its client port.',
    },
    connectionLimit: {
      name: 'The console’s host reached maxClientCnxns',
      check: 'Look for “Too many connections” in its log. The line names the host.',
      fix: 'Find the program on that host, or behind the same NAT, that keeps connections open. Or raise maxClientCnxns.',
    },
    tlsPort: {
      name: 'The port and the console disagree about TLS',
      check: 'Compare the port with clientPort and secureClientPort in its zoo.cfg.',
      fix: 'Use secureClientPort with tls for this cluster, or clientPort without it.',
    },
    cannotJoin: {
      name: 'It keeps failing to join the other members',
      check: 'Look for repeated “LOOKING” lines in its log, and read the error before each.',
      fix: 'Fix the error that its log shows before each election.',
    },
    wrongAddress: {
      name: 'The connection string has a wrong address',
      check: 'Compare the address with the host and clientPort of the member.',
      fix: 'Check the port in the connection string. It must be the clientPort of a member.',
    },
    dns: {
      name: 'Its host name does not resolve to a working address',
      check: 'Look up its host name on the console’s host.',
      fix: 'Check DNS. Compare the result with the member’s address and the name in the connection string.',
    },
    memberCertificate: {
      name: 'The console does not trust its certificate',
      check: 'Inspect its certificate with “openssl s_client”.',
      fix: 'Check the expiry date and host names of its certificate, and this cluster’s tls.ca in zoodeck.yaml.',
    },
    consoleCertificate: {
      name: 'It rejects the console’s certificate',
      check: 'Look for “SSLHandshakeException” in its log.',
      fix: 'Check this cluster’s tls.cert and tls.key in zoodeck.yaml, and the certificate’s expiry date.',
    },
    weakTls: {
      name: 'Its TLS key or signature is too weak',
      check: 'Inspect its key sizes and signatures with “openssl s_client”.',
      fix: 'Give the member and its CA keys of at least 2,048 bits, and certificates signed with SHA-256. Until then, NODE_OPTIONS=--tls-cipher-list=DEFAULT@SECLEVEL=1 lets the console accept 1,024 bits, in all its connections.',
    },
    tlsHandshake: {
      name: 'The TLS handshake with it fails',
      check: 'Look for “SSLHandshakeException” in its log.',
      fix: 'Check its ssl.enabledProtocols and ssl.ciphersuites. The console needs TLS 1.2 or later.',
    },
    peerLink: {
      name: 'A firewall or the network between the members',
      check:
        'From its host, connect to the quorum and election ports of the other members (usually 2888 and 3888).',
      fix: 'Allow connections between all members on their quorum and election ports.',
    },
    peerDns: {
      name: 'The members cannot resolve each other’s host names',
      check: 'On a member’s host, look up the names in the server lines of zoo.cfg.',
      fix: 'Correct DNS or the server lines. In Kubernetes, set publishNotReadyAddresses on the headless Service.',
    },
    diskHangs: {
      name: 'The disk of a transaction log does not respond',
      check:
        'Run “iostat -x” and dmesg on the host. In a thread dump, SyncThread waits in FileChannel.force.',
      fix: 'Repair the disk or volume of dataLogDir.',
    },
    stuckThread: {
      name: 'A thread that processes requests is stuck',
      check: 'Take a thread dump with jstack, and look at ProcessThread, SyncThread and CommitProcessor.',
      fix: 'Keep the thread dump, and restart the member.',
    },
    slowStorage: {
      name: 'The disks of most members are slow',
      check: 'Run “iostat -x” on their hosts, and check whether they share storage.',
      fix: 'Move dataLogDir to faster disks, or stop what else uses their storage.',
    },
    diskFull: {
      name: 'A full disk',
      check: 'Run df on dataDir and dataLogDir.',
      fix: 'Free up space in dataDir and dataLogDir, then restart the member.',
    },
    foreignData: {
      name: 'Its dataDir has data from another ensemble',
      check: 'Look for “accepted epoch” in its log.',
      fix: 'Its data may be the only copy. Copy its folders, and compare them with the other members. Replace its data only as the guided recovery shows.',
    },
    serverLines: {
      name: 'Wrong server lines in zoo.cfg, or a wrong myid',
      check: 'Compare the server lines in zoo.cfg on all members, and each myid with its line.',
      fix: 'Correct the server lines in zoo.cfg or myid, then restart the changed member.',
    },
    noServerLines: {
      name: 'Its zoo.cfg has no server lines',
      check: 'Look for the server.N lines, or dynamicConfigFile, in the zoo.cfg that it was started with.',
      fix: 'Stop it, and save the writes that it accepted alone. Then restore the server lines in its zoo.cfg.',
    },
    slowSync: {
      name: 'Loading the leader’s data takes longer than initLimit',
      check: 'Look for “Getting a snapshot from leader”, followed by a timeout, in the log.',
      fix: 'Raise initLimit on all members, or make the data smaller.',
    },
    peerAuth: {
      name: 'TLS or SASL between the members fails',
      check: 'Look for “SSLHandshakeException” or “SaslException” in the log.',
      fix: 'Correct the quorum certificates or credentials.',
    },
    sameId: {
      name: 'Two members have the same myid',
      check: 'Read the file myid in the dataDir of each member.',
      fix: 'Give each member the number of its own server line in myid, then restart the changed member.',
    },
    listedTwice: {
      name: 'Two addresses lead to the same member',
      check: 'Look up both addresses, and check any proxy in front of them.',
      fix: 'List each member once in the connection string.',
    },
    largePacket: {
      name: 'A transaction is larger than jute.maxbuffer',
      check: 'Look for “Unreasonable length” in the log.',
      fix: 'Raise jute.maxbuffer on all members above the length in the log.',
    },
    damagedData: {
      name: 'A damaged snapshot, transaction log or epoch file',
      check: 'Look for “Unable to load database” in the log.',
      fix: 'Copy its folders, and replace its data only as the guided recovery shows.',
    },
    outOfMemory: {
      name: 'Too little memory',
      check: 'Look for “OutOfMemoryError” or “heap out of memory” in the log.',
      fix: 'Give it a larger heap (-Xmx), or make the data smaller.',
    },
    killed: {
      name: 'A supervisor, a liveness probe or the kernel kills it',
      check: 'Read the events of its service or pod (journalctl, kubectl describe pod).',
      fix: 'Correct the probe or the memory limit that ends the process.',
    },
    portInUse: {
      name: 'Another process uses one of its ports',
      check: 'Look for “Address already in use” in its log.',
      fix: 'Free the port, or change it in zoo.cfg.',
    },
    hostMemory: {
      name: 'Its host or container has too little memory',
      check:
        'Compare its heap (-Xmx) with the free memory and the memory limit. Look for “Killed process” in dmesg.',
      fix: 'Raise the memory limit, or lower the heap (-Xmx and -Xms) to about two thirds of the available memory.',
    },
    threadLimit: {
      name: 'It reached its limit of threads',
      check: 'Compare its number of threads with ulimit -u, TasksMax and the container’s PID limit.',
      fix: 'Raise the limit on processes of its user, service or container.',
    },
    javaCrash: {
      name: 'The Java runtime crashed',
      check: 'Read the file hs_err_pid*.log in its working directory.',
      fix: 'Keep the file hs_err_pid*.log, which names the failing code. Update Java, and check the host’s memory and disks.',
    },
    wrongJava: {
      name: 'Java is missing or too old',
      check: 'Run “java -version” as its user, and check JAVA_HOME in its service.',
      fix: 'Install a Java version that this ZooKeeper release supports, and set JAVA_HOME for its service.',
    },
    javaOptions: {
      name: 'Java rejects one of its options',
      check: 'Check JVMFLAGS and SERVER_JVMFLAGS against the installed Java version.',
      fix: 'Correct or remove the option that the log names, usually in JVMFLAGS or SERVER_JVMFLAGS.',
    },
    installation: {
      name: 'Its installation is incomplete',
      check: 'Check that the class path has ZooKeeper’s archives and all those of its lib folder.',
      fix: 'Install the binary archive of ZooKeeper, whose name ends in -bin, or correct the class path.',
    },
    noAccess: {
      name: 'A file or directory is missing or not writable',
      check: 'Check the owner and the mounts of the path in the log, and of dataDir and dataLogDir.',
      fix: 'Mount the path in the log as writable, and make the user of ZooKeeper its owner.',
    },
    diskError: {
      name: 'Its disk fails',
      check: 'Look for I/O errors in dmesg on its host.',
      fix: 'Repair or replace the disk. Copy its folders first, and replace its data only as the guided recovery shows.',
    },
    invalidConfig: {
      name: 'Its zoo.cfg is missing or invalid',
      check: 'Read the exception after “Invalid config” in its log. It names the file or the setting.',
      fix: 'Correct the setting that its log names.',
    },
    credentials: {
      name: 'It cannot load its JAAS file or a key store',
      check: 'Check the paths, permissions and passwords of its JAAS file, keytab and key stores.',
      fix: 'Correct the file or the password that its log names.',
    },
    containerSettings: {
      name: 'An environment variable of its container is missing or invalid',
      check: 'Read the first lines of the container’s log.',
      fix: 'Set the variable that the container’s log names.',
    },
    serviceUnit: {
      name: 'Its systemd unit is wrong',
      check: 'Check ExecStart, User, WorkingDirectory, EnvironmentFile and PIDFile with “systemctl cat”.',
      fix: 'Correct the path or the user that the journal names, then run “systemctl daemon-reload”.',
    },
    alreadyRunning: {
      name: 'Its PID file names a process that is still running',
      check: 'Check whether the process in zookeeper_server.pid is ZooKeeper.',
      fix: 'Stop that process, or delete the PID file if it is another program.',
    },
    stopRequested: {
      name: 'It was stopped on request',
      check: 'Check whether a person, a deployment or a shutdown of the host stopped it.',
      fix: 'Find out why it was stopped before you start it.',
    },
    exitsWithError: {
      name: 'It exited with an error',
      check: 'Read the lines before the exit, in ZooKeeper’s own log and in its .out file.',
      fix: 'Fix the error that its log shows before the exit.',
    },
    electionPort: {
      name: 'It no longer listens on its election port',
      check: 'Check that the address in its own server line resolves on its host, and that the port is free.',
      fix: 'Correct the address or free the port, then restart the member.',
    },
    clientPort: {
      name: 'It does not listen for clients at this address',
      check:
        'Check clientPort, clientPortAddress and the part after “;” of its server line in its own zoo.cfg. “ss -ltn” on its host lists the open ports.',
      fix: 'Correct clientPort and clientPortAddress in its zoo.cfg, then restart the member.',
    },
    hostLimit: {
      name: 'A client host reached maxClientCnxns',
      check: 'Look for “Too many connections from” in its log. The line names the host.',
      fix: 'Find the program on that host, or behind the same NAT, that keeps connections open. Or raise maxClientCnxns.',
    },
    clientsStopped: {
      name: 'The applications were stopped, or moved to another ensemble',
      check: 'Ask their owners, and look for a deployment at that time.',
      fix: 'Start the applications, or correct their connection string.',
    },
    totalLimit: {
      name: 'It reached maxCnxns, its limit for all hosts together',
      check: 'Compare its number of connections with zookeeper.maxCnxns.',
      fix: 'Close connections, or raise zookeeper.maxCnxns.',
    },
    throttled: {
      name: 'It throttles new sessions',
      check: 'Look for “Connection throttle rejected” in its log.',
      fix: 'Raise zookeeper.connection_throttle_tokens or its fill rate, or make clients reconnect less often.',
    },
    clientAhead: {
      name: 'The clients have seen a newer zxid than the member has',
      check: 'Look for “Refusing session” in its log. The line names the client and both zxids.',
      fix: 'First check whether the ensemble lost data, and keep any old data directory. If the current data is right, restart these clients.',
    },
    loginRequired: {
      name: 'Clients do not log in, and the member requires it',
      check:
        'Check sessionRequireClientSASLAuth and enforce.auth.schemes on the member, and the clients’ JAAS files.',
      fix: 'Give these clients credentials, or stop requiring authentication until they have them.',
    },
    wrongCredentials: {
      name: 'Clients use wrong or expired credentials',
      check: 'Look for AuthFailed in the clients’ logs.',
      fix: 'Correct the credentials of these clients.',
    },
    loginDiffers: {
      name: 'Its authentication settings differ from those of the other members',
      check:
        'Compare its JAAS file, sessionRequireClientSASLAuth and enforce.auth.schemes with the other members.',
      fix: 'Give all members the same authentication settings.',
    },
    cpuStarved: {
      name: 'Its host has too little CPU or memory',
      check: 'Check the load, swapping and CPU throttling on its host or container.',
      fix: 'Give it more CPU or memory.',
    },
    packetLoss: {
      name: 'The network between it and the console loses packets',
      check:
        'Run “echo srvr | nc HOST PORT” several times on its own host. Quick answers there point to the network.',
      fix: 'Fix the network.',
    },
    clientPauses: {
      name: 'The client pauses for too long, as in a garbage collection',
      check: 'Compare the pauses in the client’s GC log with its session timeout.',
      fix: 'Shorten its pauses, or raise its session timeout.',
    },
    clientExits: {
      name: 'The client exits without closing its session',
      check: 'Check whether its process restarts, or is a short script.',
      fix: 'Make it close its session before it exits.',
    },
    clientNetwork: {
      name: 'The network interrupts the client’s connections',
      check: 'Look for timeouts and resets in the client’s log, and check proxies and firewalls on the way.',
      fix: 'Fix the network, or the idle timeout of the proxy.',
    },
    largeRequest: {
      name: 'Its requests are too large for the members’ jute.maxbuffer',
      check: 'Look for “Len error” in the members’ logs. The line has the size.',
      fix: 'Make the requests smaller, or raise jute.maxbuffer on all members and clients.',
    },
    largeResponse: {
      name: 'A response is too large for the client’s jute.maxbuffer',
      check: 'Look for “Packet len” and “out of range” in the client’s log.',
      fix: 'Make the value or the child list smaller, or raise jute.maxbuffer on the client.',
    },
    election: {
      name: 'An election is in progress',
      check: 'Wait a few seconds.',
      fix: 'Wait a few seconds.',
    },
    tooFewVoters: {
      name: 'Too few voters are running',
      check:
        'Check whether ZooKeeper is running on the voters that do not answer, and on any that the connection string leaves out.',
      fix: 'Follow the guided recovery to start the stopped voters. In the wrong order, members that have lost data can win the election.',
    },
    emptyStart: {
      name: 'The members started with empty data directories',
      check: 'Check that dataDir is on a persistent volume, and whether the old snapshots are still there.',
      fix: 'Put dataDir on a persistent volume, and restore the old data or a backup.',
    },
    olderCopy: {
      name: 'The members started from an older copy of the data',
      check: 'Compare the times of the newest files in dataDir and dataLogDir with the time of the loss.',
      fix: 'If the restore was not intended, stop the members and put the newer data back.',
    },
    otherEnsemble: {
      name: 'The addresses now lead to another ensemble',
      check: 'Check DNS, proxies and the connection string for recent changes.',
      fix: 'Point the addresses at the original ensemble.',
    },
    deletedByClient: {
      name: 'A client deleted all znodes around the time of an election',
      check: 'Look for the deletions on the Changes page.',
      fix: 'Restore the znodes from the history or a backup.',
    },
  },
} as const;
