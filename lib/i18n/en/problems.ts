import { eachSystem } from '../each-system';

/** Why a member does not answer, as `Silence` and `silenceOf` name it. */
const how =
  '{how, select, refused {: its port refuses connections} unreachable {: nothing answers at its address} hangs {: it accepts connections and does not answer} noAddress {: its host name leads to no address} noRoute {: no route leads to its address} moved {: {host} now leads to {to}, until then to {from}, and nothing answers there} certificate {: its TLS certificate is not trusted} ownCertificate {: it does not accept the console’s TLS certificate} foreign {: something else answers at its port} other {}}';
/** None of these says that the member is down. */
const unreached = 'The console cannot reach {member}';
const ofTls =
  'certificate {Check when its certificate expires and which names it has, and tls.ca of this cluster in zoodeck.yaml.} ownCertificate {Check tls.cert and tls.key of this cluster in zoodeck.yaml, and when the certificate expires.}';
const ofPort = 'foreign {Check the port in the connection string. It must be the clientPort of a member.}';

/** Per kind of problem (lib/api/problem-kinds.ts): what is wrong, and what to do. */
export const problems = {
  label: 'Problems',
  since: 'since',
  more: 'since',
  uncertain: 'Likely, but the figures allow other causes.',
  makers: 'Who made them',
  open: 'Show details',
  silence: 'Silence for {hours} h',
  unsilence: 'Send alerts again',
  /** Figures that differ greatly from an hour ago and a day ago. */
  differences: {
    label: 'Compared with before',
    connections: 'Connections',
    watches: 'Watches',
    znodes: 'Znodes',
    ephemerals: 'Ephemeral znodes',
    dataBytes: 'Data',
    before: '{value} at',
  },
  is: {
    tunnel: '{finding}',
    check:
      'The check {unread, select, yes {“{check}” cannot run} other {“{check}” fails}}{compared, select, yes { for {value} of {against} znodes} other {}}: {finding}',
    restartStopped:
      'A rolling restart stopped after {value} of {against} members{missing, select, no {} other {, and {missing} has not returned}}',
    loginFailed:
      '{method, select, kerberos {The console’s Kerberos login failed} other {The console’s login to the members failed}}{reason, select, no {} other {: {reason}}}',
    strangers:
      '{alone, select, yes {{members} runs standalone, so it is no ensemble with the other members} other {These members are not one ensemble: {members}}}',
    noneAnswers: `No member answers{how, select, refused {, because no process listens at their ports} hangs {: they accept connections and say nothing} noAddress {: their host names lead to no address} noRoute {: no route leads to their addresses} moved {: their host names lead to other addresses than before} certificate {: their TLS certificates are not trusted} ownCertificate {: they do not accept the console’s TLS certificate} foreign {: something else answers at their ports} other {}}`,
    noLeader:
      'Writes fail: {lost, select, yes {only {value} of {against} voters work} other {the members have no leader}}{some, select, yes {. Missing: {members}} other {}}',
    crashLoop: '{member} ended and started {value} times in {against}',
    memberDown: `{how, select, noAddress {${unreached}} noRoute {${unreached}} moved {${unreached}} certificate {${unreached}} ownCertificate {${unreached}} foreign {${unreached}} other {{member} is down}}${how}`,
    outOfReach: `The console cannot reach {member}, which works${how}`,
    heavyReads:
      '{what, select, value {{path} has {against}, and {who, select, client {{client} reads} console {this console reads} other {clients read}} it {times} times a second ({value}/s)} children {The list of children of {path} has {against}, and {who, select, client {{client} reads} console {this console reads} other {clients read}} it {times} times a second ({value}/s)} below {Large answers: {who, select, client {{client} reads} console {this console reads} other {clients read}} {value}/s below {path}} other {Large answers: {who, select, client {{client} reads} console {this console reads} other {clients read}} {value}/s at {member}}}',
    passingSessions:
      '{who, select, client {{client} opens and closes} other {Clients open and close}} {value} sessions a second at {member}',
    slowDisk:
      'Writes are slow: {member} needs {value} to write to its disk{compared, select, yes { (the others {against})} other {}}',
    slowConsole: 'All members answer the console late, after {value}',
    slowNetwork:
      'The network to {member} is slow: each answer takes {value}{compared, select, yes { (from the others {against})} other {}}',
    hangs: 'Writes and reads may wait: {member} answers only after {value}',
    slowWrites: 'Writes are slow: {member} needs {value} for one',
    slowReads: 'Reads are slow: {member} needs {value} for one',
    notJoined:
      '{member} {after, select, start {restarted {value} ago and has not joined the other members} other {runs but has not joined the other members}}',
    notServing: '{member} stopped serving clients, but still runs',
    refusesClients:
      '{member} refused {value} connections, because a client host reached maxClientCnxns or the member its own limit',
    breakingConnections: '{client} loses its connection again and again: {value} times in the last minute',
    refusedLogins: '{member} refused {value} logins in the last minute',
    failedHandshakes: '{member} refused {value} TLS connections in the last minute',
    filesNearLimit: '{member} has {value} of {against} allowed files and connections open',
    watchStorm: '{member} sends {value} notifications per second',
    deadlock: 'Deadlock: {value} clients ({clients}) wait for each other at {paths}',
    ownerlessLock:
      'Nobody can get {path}: the persistent znode {znode} is first in line, and {several, select, yes {{value} clients wait} other {1 client waits}}{others, select, no {} 1 { (also at 1 other lock)} other { (also at {others} other locks)}}',
    stuckLock:
      '{known, select, both {{name} at {address}} other {{name}}} holds {path}, and {several, select, yes {{value} clients wait} other {1 client waits}} for it{others, select, no {} 1 { (also at 1 other lock)} other { (also at {others} other locks)}}',
    stuckQueue:
      'Nobody empties {path}{others, select, no {} 1 { and 1 other queue} other { and {others} other queues}}: {value} entries wait, {against} more come each minute, and none was taken',
    ...eachSystem(
      '{system}: {finding}{others, select, no {} 1 { (and 1 more problem)} other { (and {others} more problems)}}',
    ),
    closedSubtree:
      '{who, select, known {The ACL lets only {readers} read {path}, and keeps the console out} nobody {The ACL lets nobody read {path}} other {The ACL of {path} keeps the console out}}',
    drift:
      '{more, select, no {} other {{more} saved comparisons find differences. }}{comparison}: {several, select, yes {{value} znodes differ} other {1 znode differs}}',
    notCompared:
      'The comparison {comparison} could not run{more, select, no {} 1 { (nor could 1 other)} other { (nor could {more} others)}}: {fault}',
    settingsDiffer:
      '{what, select, value {{member} has {setting} {own}, the others {others}} line {{member} has another line {setting} than the others} other {Members have a different {setting}: {own}}}{more, select, yes {. Also different: {rest}} other {}}',
    sequenceNearEnd: 'The numbers for sequential znodes are nearly used up: {value} of {against}',
    certificateNearEnd:
      '{whose, select, console {The console’s TLS certificate} other {The TLS certificate of {member}}} {over, select, yes {has expired} other {expires in {value}}}',
    answerNearLimit: 'An answer has {value}, and clients accept at most {against} by default',
    quotaZnodesNearLimit: 'A quota is nearly used up: {value} of {against} znodes',
    quotaDataNearLimit: 'A quota is nearly used up: {value} of {against}',
    moreConnections: 'Connections grew from {against} to {value}',
    moreWatches: 'Watches grew from {against} to {value}',
    moreZnodes: 'Znodes grew from {against} to {value}',
    newZnodes: 'Many new znodes: {value} instead of {against}',
    moreData: 'Data grew from {against} to {value}',
    moreEphemerals: 'Ephemeral znodes grew from {against} to {value}',
  },
  /** The path and the client that cause a problem, as the members reported them. */
  origin: {
    changes: '<subject></subject> changes {count} times per second and has {watches} watches.',
    newZnodes: 'About {count} new znodes are below <subject></subject>.',
    newData: 'About {count} of new data is below <subject></subject>.',
    at: 'This is at <subject></subject>.',
    has: '{count} of them are below <subject></subject>.',
    writes: '<subject></subject> writes there.',
    mayWrite:
      '<subject></subject> probably writes there. It sends {count} requests per second, more than any other client that writes.',
    owns: '{count} of them belong to <subject></subject>.',
    reads: '<subject></subject> reads it {count} times a second.',
  },
  next: {
    tunnel: '{advice}',
    check:
      '{unread, select, yes {Let the console read these znodes} other {Correct the znodes}}, or change the check.',
    restartStopped: 'The Members page shows why. Continue or end the plan there.',
    loginFailed:
      'The console cannot read or change znodes until it can log in. {method, select, kerberos {Use Test Kerberos on the Members page to find the step that fails.} other {Check the credentials of this cluster in zoodeck.yaml.}}',
    strangers:
      'A client that reconnects may see different data. Remove the wrong members from the connection string.',
    noneAnswers: `{how, select, refused {Start the members, and read the end of their logs.} noAddress {Check the host names in the connection string and in DNS.} moved {Check the host names in DNS.} ${ofTls} ${ofPort} other {Their hosts may be down, or the console may have no way to them. Check the network of both.}}`,
    noLeader:
      '{lost, select, yes {Writes work again as soon as a majority of the voters is up.} other {An election takes a few seconds. If it lasts longer, check the connections between the members (ports 2888 and 3888) and read their logs.}}',
    crashLoop:
      'Read the end of its log from before each crash. Common causes: too little memory (OutOfMemoryError), a full disk, a damaged data folder.',
    memberDown: `{how, select, refused {No process listens there. Read the end of its log, and start it.} unreachable {Its host or the network is down, or a firewall is in between. Check the host first.} hangs {Check its memory, disk and CPU, and read its log before you restart it.} noAddress {Check its host name in the connection string and in DNS.} noRoute {Its host may be down. Check the host first, and then the network.} moved {If it was moved to another host, start it there. Otherwise correct its name in DNS.} ${ofTls} ${ofPort} other {Read the end of its log.}}`,
    outOfReach: `{known, select, session {The console’s session there goes on, but new connections fail.} other {The other members have a leader and count on this one.}} {how, select, noAddress {Check DNS.} moved {Check DNS. Clients that open a new connection do not reach it either.} ${ofTls} ${ofPort} other {Check its name in DNS, its client port, and firewalls between it and the console.}}`,
    heavyReads:
      'This takes network and memory from all other clients. Let the client set a watch and read again only after a change. A smaller value or list helps as well.',
    passingSessions: 'Each is two writes. Let the client keep its session.',
    slowDisk:
      'Check this disk and what else uses it. If the other voters keep a quorum, stopping this member makes writes fast again.',
    slowConsole:
      '{busy, select, yes {The console’s own host is busy: it has a load of {load} on {cores} CPUs, and the console runs up to {loop} ms late. Clients on other hosts may notice nothing.} other {The console’s own host is not busy: it has a load of {load} on {cores} CPUs. Check the network between the console and the members, and the CPU of the members.}}',
    slowNetwork:
      'The member itself answers quickly. Check the network between it and the console. If the other members use the same network, {leads, select, yes {every write waits that long, because it is the leader} other {its clients wait that long for each write}}.',
    hangs:
      '{leads, select, yes {It is the leader, so every write waits for it. } other {}}Check its garbage collection, memory and CPU.',
    slowWrites: 'Compare the members in Metrics, and check the network between them.',
    slowReads: 'Check its CPU, and clients that read very large values or lists.',
    notJoined:
      'Read its log. With “accepted epoch”, its dataDir belongs to another ensemble: move that folder away, keep myid, and start it empty. With “Cannot open channel”, check the server lines of its zoo.cfg, its myid, and ports 2888 and 3888. With “SSLHandshakeException”, check its certificate. With “No space left”, free its disk.',
    notServing:
      'A full disk is the most common cause. Free space in dataDir and dataLogDir, then restart it. If it was restarted just before, or if there is space, read its log. With “accepted epoch”, its dataDir belongs to another ensemble: move that folder away, keep myid, and start it empty.',
    refusesClients: 'Sessions, Client hosts shows which host has too many connections.',
    breakingConnections:
      '{why, select, answer {An answer larger than the client’s jute.maxbuffer is the likely cause: the client then closes the connection.} other {A request larger than the members’ jute.maxbuffer is a common cause: the member then closes the connection and logs its length.}} If it is not that, check the network and long pauses of the client.',
    refusedLogins:
      'A client has a wrong user name, password or certificate, and tries again and again. Look for AuthFailed in the logs of the clients.',
    failedHandshakes:
      'A client connects without TLS, or with a certificate that the member does not accept. The member’s log has the reason. Health checks that only open a connection count as well.',
    filesNearLimit: 'Raise the limit of open files (ulimit -n), or close connections.',
    watchStorm:
      'Many sessions watch a znode that changes often. Sessions, Watches shows the most watched znodes.',
    deadlock:
      'None of them gets its lock by itself. Stop one of these clients, and the others go on. Then let all programs take these locks in the same order.',
    ownerlessLock:
      'No session owns this znode, so ZooKeeper never removes it. If no program works under this lock, release it in Locks.',
    stuckLock:
      'Check what the holder does: read its log or take a thread dump. If it hangs, stop it, and the next client gets the lock when its session ends. If these clients only stand by for a leader, all is well.',
    stuckQueue:
      'Check whether the programs that work on these entries run, and read their logs. If they run at set times, or keep a list that only grows, all is well.',
    ...eachSystem('{advice}'),
    closedSubtree:
      '{who, select, known {Applications without this user get NoAuth there, too. Give them its password, and the console as well.} other {Applications without the right user get NoAuth there, too. Members show the ACL only to those who may read or administer the znode.}} If nobody has the password, a superuser (zookeeper.DigestAuthenticationProvider.superDigest) can change the ACL.',
    drift: 'Compare them now, and sync what should be equal. Add ignore rules for intended differences.',
    notCompared: 'Open the comparison, correct its sides, and run it again.',
    settingsDiffer: 'Make zoo.cfg the same on all members, and restart those that you change, one at a time.',
    sequenceNearEnd:
      'After the last number, several clients can hold the same lock. Move locks and queues to a new parent znode before that.',
    certificateNearEnd: 'Renew it. After it expires, connections over TLS fail.',
    answerNearLimit:
      'Make the value or the list of children smaller, or raise jute.maxbuffer on all members and clients.',
    quotaZnodesNearLimit: 'Delete znodes that are no longer needed, or raise the quota in Tree.',
    quotaDataNearLimit: 'Delete data that is no longer needed, or raise the quota in Tree.',
    moreConnections: 'A client may open sessions without closing them. Sessions, Client hosts shows where.',
    moreWatches: 'A client may set watches again and again. Sessions, Watches shows where.',
    moreZnodes: 'A client may create znodes without deleting them. Look for large parents in Tree.',
    newZnodes: 'An import does this. If nobody imports, a client may create znodes without deleting them.',
    moreData: 'Look for large values in Tree. ZooKeeper keeps all data in memory.',
    moreEphemerals: 'A client may register itself again and again. Sessions shows which one owns them.',
  },
} as const;
