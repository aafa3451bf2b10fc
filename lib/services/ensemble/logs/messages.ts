import type { LogEntry } from './entries';
import { inlineException } from './inline-exceptions';
import type { KnownMessage } from './known-message';
import { processMessages } from './process-messages';
import { routineMessages } from './routine-messages';

/**
 * The well-known messages of ZooKeeper 3.4 to 3.9 and of our server. Each pattern is anchored at the start of a message
 * or an exception, because clients choose some of the text that follows, such as paths.
 *
 * Messages that another program prints are in process-messages.ts. A fatal message needs a cause, and an example in
 * tests/lib/services/ensemble/logs/failures.ts.
 */

const betweenMembers =
  /^(Exception when (following|observing) the leader|Unexpected exception( causing shutdown| in LearnerHandler|, exiting abnormally)|Unable to load database)/;

/** The first match wins, so specific causes come before the general messages that carry them. */
export const knownMessages: readonly KnownMessage[] = [
  {
    kind: 'diskFull',
    tone: 'danger',
    proves: 'diskFull',
    thrown:
      /^\w+: (\S+ \(|\S+: )?(No space left on device|Disk quota exceeded|There is not enough space on the disk)/,
    message:
      /^(Writing|Creating|Syncing|Locking|Keeping|Preparing|Cutting) .{0,400} failed: (the disk (is full|quota is used up)|.{0,40}ENOSPC)/,
  },
  {
    kind: 'outOfMemory',
    tone: 'danger',
    proves: 'outOfMemory',
    thrown: /^OutOfMemoryError: (Java heap space|GC overhead|Requested array size)/,
    message:
      /^(Terminating due to java\.lang\.OutOfMemoryError|# java\.lang\.OutOfMemoryError|.{0,60}JavaScript heap out of memory)/,
  },
  {
    kind: 'outOfMemory',
    tone: 'danger',
    suggests: 'outOfMemory',
    thrown: /^OutOfMemoryError(: (Metaspace|Compressed class|Direct buffer|Cannot reserve)|$)/,
  },
  {
    kind: 'diskError',
    tone: 'danger',
    proves: 'diskError',
    thrown: /^\w+: (\S+ \(|\S+: )?(Input\/output error|Stale (NFS )?file handle)/,
  },
  {
    kind: 'openFiles',
    tone: 'danger',
    proves: 'openFiles',
    whileServing: true,
    needs: 'clients',
    message:
      /^(Error accepting new connection: Too many open files\. )?A connection was refused: too many are open.* limit="open files/,
  },
  {
    kind: 'openFiles',
    tone: 'danger',
    proves: 'openFiles',
    whileServing: true,
    thrown: /^\w+: (\S+ \(|\S+: |accept\S* failed: )?Too many open files/,
    message:
      /^(Error accepting new connection: Too many open files|A connection was not accepted: .{0,40}EMFILE)/,
  },
  {
    kind: 'portInUse',
    tone: 'danger',
    suggests: 'portInUse',
    thrown: /^BindException: Address (already )?in use/,
    message: /^The client port is taken by another program/,
  },
  {
    kind: 'clientAddress',
    tone: 'danger',
    suggests: 'clientPort',
    thrown:
      /^(Bind|Socket)Exception: (Cannot assign requested address|Address not available|Unresolved address|Permission denied)/,
    under: /^Unexpected exception, exiting abnormally/,
    output: /^(The client port may not be opened|clientPortAddress (is not an address|names a host))/,
  },
  {
    kind: 'foreignAddress',
    tone: 'danger',
    suggests: 'serverLines',
    thrown:
      /^(BindException: (Cannot assign requested address|Address not available)|SocketException: Unresolved address)/,
  },
  {
    kind: 'notInServerLines',
    tone: 'danger',
    proves: 'serverLines',
    thrown: /^\w+: (My id \d+ not in the peer list|(\S+ )?myid file is missing)/,
  },
  {
    kind: 'sameId',
    tone: 'danger',
    suggests: 'sameId',
    message: /^We got a connection request from a server with our own ID/,
  },
  { kind: 'unknownPeer', tone: 'warn', suggests: 'serverLines', message: /^Invalid server id: / },
  {
    kind: 'newerEpoch',
    tone: 'danger',
    proves: 'foreignData',
    thrown: /^\w+: Leaders epoch, \w+ is less than accepted epoch/,
  },
  {
    kind: 'followerAhead',
    tone: 'warn',
    suggests: 'foreignData',
    thrown: /^\w+: Follower is ahead of the leader/,
  },
  {
    kind: 'largeTransaction',
    tone: 'danger',
    proves: 'largePacket',
    thrown: /^\w+: Unreasonable length = \d/,
    under: betweenMembers,
  },
  {
    kind: 'epochFiles',
    tone: 'danger',
    proves: 'damagedData',
    thrown:
      /^\w+: The (current epoch, \w+, is older than the last zxid|accepted epoch, \w+ is less than the current epoch)/,
  },
  {
    kind: 'noSnapshot',
    tone: 'danger',
    suggests: 'damagedData',
    thrown: /^\w+: No snapshot found, but there are log entries/,
    message: /^\S+ holds no snapshot, but /,
  },
  {
    kind: 'credentials',
    tone: 'danger',
    suggests: 'credentials',
    message: /^(No JAAS configuration section named|Failed to create (key|trust) manager)/,
    thrown:
      /^(\w+: (No JAAS configuration section named|Could not configure server because SASL|Failed to (create|initialize) (Key|Trust)Manager)|(Key|Trust)ManagerException)/,
  },
  {
    kind: 'invalidConfig',
    tone: 'danger',
    proves: 'invalidConfig',
    thrown: /^(Log|Snap)DirContentCheckException/,
  },
  {
    kind: 'noAccess',
    tone: 'danger',
    proves: 'noAccess',
    thrown: /^\w+: (Unable to create|Cannot write to|Missing) (data|snap) directory/,
  },
  {
    kind: 'noAccess',
    tone: 'danger',
    proves: 'noAccess',
    isGeneral: true,
    message: /^Unable to access datadir/,
  },
  // The file may be one that the member can do without, such as its own log.
  {
    kind: 'noAccess',
    tone: 'danger',
    suggests: 'noAccess',
    thrown: /^(AccessDeniedException: |\w+: (\S+ \(|\S+: )?(Permission denied|Read-only file system))/,
  },
  {
    kind: 'damagedData',
    tone: 'danger',
    proves: 'damagedData',
    needs: 'read',
    thrown: /^\w+: Failed to process transaction/,
    under: /^(Unable to load database|Unexpected exception, exiting abnormally)/,
  },
  {
    kind: 'damagedData',
    tone: 'danger',
    proves: 'damagedData',
    thrown:
      /^(EOFException|\w+: (CRC check failed|Transaction log: .* has invalid magic number|Not able to find valid snapshots))/,
    under: /^(Unable to load database|Unexpected exception, exiting abnormally)/,
  },
  {
    kind: 'damagedData',
    tone: 'danger',
    proves: 'damagedData',
    message:
      /^((Unable to load database on disk\. )?\S+ is damaged: the entry at offset|None of the \d+ snapshots in )/,
  },
  {
    kind: 'notLoaded',
    tone: 'danger',
    suggests: 'damagedData',
    isGeneral: true,
    message: /^Unable to load database on disk/,
  },
  {
    kind: 'invalidConfig',
    tone: 'danger',
    proves: 'invalidConfig',
    isGeneral: true,
    message: /^Invalid (config|arguments), exiting abnormally/,
  },
  { kind: 'adminPort', tone: 'danger', suggests: 'portInUse', message: /^Unable to start AdminServer/ },
  {
    kind: 'standalone',
    tone: 'note',
    suggests: 'noServerLines',
    whileServing: true,
    message: /^Either no config or no quorum defined in config/,
  },
  {
    kind: 'listenerStopped',
    tone: 'danger',
    suggests: 'electionPort',
    isGeneral: true,
    message: /^As I'm leaving the listener thread/,
  },
  {
    kind: 'peerAuth',
    tone: 'warn',
    suggests: 'peerAuth',
    message:
      /^(Failed to authenticate using SASL|Failed to verify host(name| address)|The server dialled at \S+ failed TLS verification)/,
  },
  {
    kind: 'peerAuth',
    tone: 'warn',
    suggests: 'peerAuth',
    thrown: /^(SSLHandshakeException|SaslException)/,
    under:
      /^(Cannot open (secure )?channel|Exception (when|while) |Error (sending|reading|accepting)|Unexpected exception)/,
  },
  {
    kind: 'unknownHost',
    tone: 'warn',
    suggests: 'peerDns',
    message: /^Failed to resolve address: /,
    thrown: /^UnknownHostException/,
  },
  {
    kind: 'peerRefuses',
    tone: 'warn',
    suggests: 'tooFewVoters',
    thrown: /^ConnectException: Connection refused/,
    under: /^Cannot open (secure )?channel to \d/,
  },
  {
    kind: 'peerUnreachable',
    tone: 'warn',
    suggests: 'peerLink',
    message: /^Cannot open (secure )?channel to \d/,
  },
  {
    kind: 'syncTimeout',
    tone: 'warn',
    suggests: 'slowSync',
    thrown: /^\w+: Timeout while waiting for (NEWLEADER|epoch)/,
    message: /^Shutdown called\. For the reason Waiting for a quorum of followers/,
  },
  {
    kind: 'lostFollowers',
    tone: 'warn',
    thrown: /^Exception: shutdown Leader! reason: Not sufficient followers/,
    message: /^Shutdown called\. For the reason Not sufficient followers/,
  },
  {
    kind: 'lostLeader',
    tone: 'warn',
    message:
      /^(Exception when (following|observing) the leader|Server \d+ is no longer (following|observing))/i,
  },
  {
    kind: 'slowFollower',
    tone: 'warn',
    whileServing: true,
    message: /^Closing connection to peer due to transaction timeout/,
  },
  {
    kind: 'lostLearner',
    tone: 'note',
    whileServing: true,
    message: /^(\*+ GOODBYE |Unexpected exception( causing shutdown while sock| in LearnerHandler))/,
  },
  {
    kind: 'zxidRollover',
    tone: 'note',
    thrown: /^\S+: zxid lower 32 bits have rolled over/,
    message: /^(Shutdown called\. For the reason )?zxid lower 32 bits have rolled over/,
  },
  {
    kind: 'digestMismatch',
    tone: 'warn',
    whileServing: true,
    needs: 'read',
    message: /^(First digest mismatch on txn|Digests are not matching|The tree does not match the digest)/,
  },
  {
    kind: 'slowDisk',
    tone: 'warn',
    suggests: 'diskHangs',
    whileServing: true,
    message:
      /^(fsync-ing the write ahead log in |The disk does not respond\. |Writing and syncing \d+ transactions to )/,
  },
  {
    kind: 'jvmPause',
    tone: 'warn',
    suggests: 'paused',
    whileServing: true,
    message: /^Detected pause in JVM or host machine/,
  },
  {
    kind: 'totalLimit',
    tone: 'warn',
    proves: 'totalLimit',
    isRefusal: true,
    whileServing: true,
    needs: 'clients',
    message:
      /^((Error accepting new connection: )?Too many connections (\d|max allowed)|A connection was refused: too many are open.* limit=\W?maxCnxns)/,
  },
  {
    kind: 'throttled',
    tone: 'warn',
    proves: 'throttled',
    isRefusal: true,
    whileServing: true,
    needs: 'clients',
    thrown: /^ClientCnxnLimitException/,
  },
  {
    kind: 'connectionLimit',
    tone: 'warn',
    suggests: 'connectionLimit',
    isRefusal: true,
    whileServing: true,
    needs: 'clients',
    message:
      /^(Too many connections |A connection was refused: too many are open|Error accepting new connection: Too many connections)/,
    thrown: /^\w+: Too many connections /,
  },
  {
    kind: 'largeRequest',
    tone: 'warn',
    suggests: 'largeRequest',
    whileServing: true,
    needs: 'clients',
    thrown: /^\w+: Len error/,
    message:
      /^((Exception causing close of session|Close of session) 0x\w+.{0,30}Len error|A connection was closed: a frame of )/,
  },
  {
    kind: 'clientAhead',
    tone: 'warn',
    proves: 'clientAhead',
    isRefusal: true,
    whileServing: true,
    needs: 'clients',
    message:
      /^(Refusing session(\(0x\w+\))? request for client \S+ as it has seen zxid|A connection was closed: the client has seen a later zxid)/,
  },
  {
    kind: 'loginRequired',
    tone: 'warn',
    proves: 'loginRequired',
    isRefusal: true,
    whileServing: true,
    needs: 'clients',
    message: /^Client authentication scheme\(s\) .* does not match with any of the expected/,
  },
  {
    kind: 'loginRefused',
    tone: 'warn',
    suggests: 'wrongCredentials',
    isRefusal: true,
    whileServing: true,
    needs: 'clients',
    message:
      /^(Client (\S+ )?failed to SASL authenticate|(Authentication failed|No authentication provider) for scheme: )/,
  },
  {
    kind: 'clientTls',
    tone: 'warn',
    whileServing: true,
    needs: 'clients',
    message: /^Unsuccessful handshake with session/,
    thrown: /^(DecoderException: [\w.]*)?NotSslRecordException/,
  },
  {
    kind: 'sessionExpired',
    tone: 'note',
    whileServing: true,
    needs: 'clients',
    message: /^Expiring session 0x/,
  },
  { kind: 'quota', tone: 'note', whileServing: true, needs: 'read', message: /^Quota exceeded: / },
  ...routineMessages,
  ...processMessages,
  {
    kind: 'fatal',
    tone: 'danger',
    suggests: 'exitsWithError',
    isGeneral: true,
    message: /^(Severe unrecoverable error|Unexpected exception, exiting abnormally)/,
  },
];

const otherError: KnownMessage = { kind: 'otherError', tone: 'warn', whileServing: true, needs: 'read' };

const withoutPackage = (line: string): string =>
  line.replace(/^(Exception in thread "[^"]*" |Caused by: |Suppressed: )?([a-z]\w*\.)+(\w+\$)*/, '');

/** Returns the message that an entry has, and the exception that shows it. */
export function recognise(entry: LogEntry): { known: KnownMessage; detail: string | undefined } | null {
  const { details, level } = entry;
  // ZooKeeper adds this to the messages whose rate it limits.
  const message = entry.message.replace(/^(\[\d+ times\] )?Message: ?/, '');
  if (level === 'DEBUG') return null;
  const lines = level === null ? [message, ...details] : details;
  const exceptions = [...lines.map(withoutPackage), ...inlineException(message)];
  for (const one of knownMessages) {
    const { thrown, under } = one;
    const at =
      thrown === undefined || under?.test(message) === false
        ? -1
        : exceptions.findIndex((line) => thrown.test(line));
    if (at >= 0) return { known: one, detail: lines[at] === message ? undefined : lines[at] };
    if (one.message?.test(message) === true || (level === null && one.output?.test(message) === true))
      return { known: one, detail: details.at(-1) };
  }
  return level === 'ERROR' ? { known: otherError, detail: details.at(-1) } : null;
}
