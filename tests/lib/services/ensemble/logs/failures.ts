import type { LogCause } from '@/lib/services/ensemble/logs/known-message';

/** The ends of logs of members that failed, each with its cause. A line that starts with a level is one of ZooKeeper's logger. */

const exiting = 'ERROR Unexpected exception, exiting abnormally';
const severe = 'ERROR Severe unrecoverable error, from thread : SyncThread:1';
const notLoaded = 'ERROR Unable to load database on disk';
const exit = 'ERROR Exiting JVM with code 1';
const noVm = 'Error: Could not create the Java Virtual Machine.';
const unit = (text: string) => `zookeeper.service: ${text}`;
const status = (text: string) => unit(`Main process exited, code=${text}`);
const failed = (result: string) => unit(`Failed with result '${result}'.`);

export const failures: readonly (readonly [LogCause, ...string[]])[] = [
  ['diskFull', severe, 'java.io.IOException: No space left on device', exit],
  ['diskFull', '/docker-entrypoint.sh: line 43: echo: write error: No space left on device'],
  ['diskError', severe, 'java.io.IOException: Input/output error'],
  [
    'outOfMemory',
    'Terminating due to java.lang.OutOfMemoryError: Java heap space',
    status('exited, status=3/NOTIMPLEMENTED'),
  ],
  ['outOfMemory', severe, 'java.lang.OutOfMemoryError: Metaspace'],
  ['threadLimit', severe, 'java.lang.OutOfMemoryError: unable to create new native thread'],
  ['openFiles', severe, 'java.io.FileNotFoundException: /data/version-2/log.5 (Too many open files)'],
  [
    'openFiles',
    'WARN A connection was refused: too many are open. address=10.0.0.9 limit="open files (ulimit -n)"',
  ],
  ['portInUse', exiting, 'java.net.BindException: Address already in use', exit],
  ['portInUse', 'ERROR Unable to start AdminServer, exiting abnormally'],
  [
    'portInUse',
    'Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: 9999',
  ],
  ['clientPort', exiting, 'java.net.BindException: Cannot assign requested address', exit],
  [
    'serverLines',
    'ERROR Exception while listening',
    'java.net.SocketException: Unresolved address',
    "ERROR As I'm leaving the listener thread",
  ],
  ['electionPort', "ERROR As I'm leaving the listener thread after 3 errors."],
  [
    'serverLines',
    'ERROR Invalid config, exiting abnormally',
    'Caused by: java.lang.IllegalArgumentException: myid file is missing',
    'Invalid config, exiting abnormally',
  ],
  [
    'sameId',
    'WARN We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.',
  ],
  [
    'foreignData',
    'WARN Exception when following the leader',
    'java.io.IOException: Leaders epoch, 2 is less than accepted epoch, 9',
  ],
  ['largePacket', notLoaded, 'java.io.IOException: Unreasonable length = 3000100', exiting],
  ['largePacket', exiting, 'java.io.IOException: Unreasonable length = 3000100'],
  [
    'damagedData',
    notLoaded,
    'java.io.IOException: The current epoch, 3, is older than the last zxid, 17179869184',
  ],
  [
    'damagedData',
    exiting,
    'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
  ],
  ['damagedData', exiting, 'java.io.EOFException', exit],
  [
    'damagedData',
    notLoaded,
    'java.io.IOException: Failed to process transaction type: 1 error: KeeperErrorCode = NoNode for /a',
  ],
  ['damagedData', '/data/version-2/log.1 is damaged: the entry at offset 16 has a wrong checksum'],
  ['damagedData', notLoaded, exiting],
  [
    'credentials',
    exiting,
    "java.io.IOException: No JAAS configuration section named 'Server' was foundin '/none'.",
  ],
  ['peerDns', exiting, 'java.net.UnknownHostException: zk1'],
  [
    'invalidConfig',
    'ERROR Invalid config, exiting abnormally',
    'Caused by: java.lang.NumberFormatException: For input string: "x"',
    'ERROR Exiting JVM with code 2',
  ],
  [
    'invalidConfig',
    'ERROR Unable to access datadir, exiting abnormally',
    'org.apache.zookeeper.server.persistence.FileTxnSnapLog$SnapDirContentCheckException: Snapshot directory has log files.',
  ],
  [
    'invalidConfig',
    'grep: /opt/zookeeper/bin/../conf/zoo.cfg: No such file or directory',
    'Starting zookeeper ... FAILED TO START',
  ],
  ['noAccess', exiting, 'java.io.IOException: Unable to create data directory /proc/zk/version-2'],
  ['noAccess', 'ERROR Unable to access datadir, exiting abnormally', 'ERROR Exiting JVM with code 3'],
  ['noAccess', severe, 'java.io.FileNotFoundException: /data/version-2/log.1 (Read-only file system)'],
  [
    'noAccess',
    '/docker-entrypoint.sh: line 29: /data/myid: Permission denied',
    'zookeeper-1 exited with code 1',
  ],
  ['noAccess', "mkdir: cannot create directory '/bitnami/zookeeper': Permission denied"],
  ['noAccess', 'Command [/usr/local/bin/dub path /var/lib/zookeeper/data writable] FAILED !'],
  ['noAccess', 'Starting zookeeper ... FAILED TO WRITE PID'],
  [
    'containerSettings',
    '\u001b[38;5;6mzookeeper \u001b[38;5;5m12:22:04.43 \u001b[0m\u001b[38;5;1mERROR\u001b[0m ==> The ZOO_ENABLE_AUTH environment variable does not configure authentication.',
  ],
  [
    'containerSettings',
    'ZOOKEEPER_CLIENT_PORT is required.',
    'Command [/usr/local/bin/dub ensure ZOOKEEPER_CLIENT_PORT] FAILED !',
  ],
  [
    'hostMemory',
    unit('A process of this unit has been killed by the OOM killer.'),
    status('killed, status=9/KILL'),
    failed('oom-kill'),
  ],
  [
    'hostMemory',
    '[81234.567890] Memory cgroup out of memory: Killed process 812 (java) total-vm:4194304kB',
    status('killed, status=9/KILL'),
  ],
  ['hostMemory', 'Out of memory: Kill process 812 (java) score 901 or sacrifice child'],
  ['hostMemory', '#', '# There is insufficient memory for the Java Runtime Environment to continue.'],
  [
    'hostMemory',
    'Error occurred during initialization of VM',
    'Could not reserve enough space for 2097152KB object heap',
  ],
  [
    'javaCrash',
    '# A fatal error has been detected by the Java Runtime Environment:',
    status('dumped, status=6/ABRT'),
  ],
  ['javaCrash', status('dumped, status=11/SEGV'), failed('core-dump')],
  [
    'wrongJava',
    'Error: JAVA_HOME is not set and java could not be found in PATH.',
    status('exited, status=1/FAILURE'),
  ],
  ['wrongJava', '/opt/zookeeper/bin/zkServer.sh: line 190: exec: java: not found'],
  ['wrongJava', 'nohup: failed to run command ‘/opt/jdk/bin/java’: No such file or directory'],
  [
    'wrongJava',
    'Exception in thread "main" java.lang.UnsupportedClassVersionError: org/apache/zookeeper/server/quorum/QuorumPeerMain : Unsupported major.minor version 52.0',
  ],
  [
    'installation',
    'Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain',
  ],
  [
    'installation',
    'Exception in thread "main" java.lang.NoClassDefFoundError: com/codahale/metrics/Reservoir',
  ],
  ['javaOptions', "Unrecognized VM option 'UseConcMarkSweepGC'", noVm, failed('exit-code')],
  ['javaOptions', noVm, status('exited, status=1/FAILURE')],
  ['alreadyRunning', 'Starting zookeeper ... already running as process 812.'],
  [
    'serviceUnit',
    unit('Failed at step EXEC spawning /opt/zookeeper/bin/zkServer.sh: No such file or directory'),
    status('exited, status=203/EXEC'),
  ],
  ['serviceUnit', status('exited, status=217/USER'), failed('exit-code')],
  ['killed', unit('start operation timed out. Terminating.'), failed('timeout')],
  ['killed', status('killed, status=9/KILL'), failed('signal')],
  ['stopRequested', 'Stopping Apache ZooKeeper...', status('exited, status=143/n/a'), failed('exit-code')],
  ['exitsWithError', status('exited, status=1/FAILURE'), unit('Start request repeated too quickly.')],
  ['exitsWithError', severe, 'java.lang.NullPointerException', exit],
];
