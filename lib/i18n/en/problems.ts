import { eachSystem } from '../each-system';

/** Why a member does not answer, as `Silence` and `silenceOf` name it. */
const how =
  '{how, select, refused {: its port refuses connections} unreachable {: connections time out} hangs {: it accepts connections, and sends no reply} noAddress {: its host name does not resolve} noRoute {: there is no route to its address} moved {: {host} now resolves to {to} instead of {from}, and nothing answers there} certificate {: its TLS certificate is not trusted} ownCertificate {: it does not accept the console’s TLS certificate} weakTls {: its TLS key or signature is too weak, and needs at least 2,048 bits and SHA-256} handshake {: the TLS handshake fails} foreign {: another program answers on its port} closes {: it closes connections without an answer} other {}}';
/** Marks the part of a description that a first line leaves out. */
const more = (text: string) => `{brief, select, yes {} other {${text}}}`;
const trust = 'to trust it, set NODE_EXTRA_CA_CERTS to a file with';
const unknownAuthority = `its TLS certificate is from an unknown authority; ${trust} the authority’s certificate`;
/** By Node's error code. */
const tlsFailure = `{code, select, DEPTH_ZERO_SELF_SIGNED_CERT {its TLS certificate is self-signed; ${trust} that certificate} SELF_SIGNED_CERT_IN_CHAIN {${unknownAuthority}} UNABLE_TO_VERIFY_LEAF_SIGNATURE {${unknownAuthority}} UNABLE_TO_GET_ISSUER_CERT_LOCALLY {${unknownAuthority}} CERT_HAS_EXPIRED {its TLS certificate has expired} CERT_NOT_YET_VALID {its TLS certificate is not valid yet} ERR_TLS_CERT_ALTNAME_INVALID {its TLS certificate is for another host name} TLS_TOO_WEAK {its TLS key or signature is too weak, and needs at least 2,048 bits and SHA-256} ETLS {the mail server does not start TLS; to send without it, set requireTls: false} other {the TLS connection fails ({code})}}`;
/** Why an alert target fails, as `deliveryFailure` names it. */
export const targetFailure = `{why, select, status {it responds with HTTP status {code}} refused {its port refuses connections} noAddress {its host name does not resolve} timeout {it does not respond in time} tls {${tlsFailure}} login {the mail server rejects the login} rejected {the mail server rejects the message ({code})} proxyFailed {the proxy {proxy} cannot be used ({code})} proxyRefused {the proxy {proxy} refuses the request with HTTP status {code}} proxyOrTarget {it or the proxy {proxy} responds with HTTP status {code}} other {the connection fails ({code})}}`;

/** What must happen before a failing member is started, as `StartAdvice` names it. */
const beforeStart =
  '{start, select, compare { It may have writes that the serving members lack. Before you start or repair it, copy its folders and compare them, as the guided recovery shows.} rebuild { Do not start or repair it: the serving members have lost data, and it may have the only copy.} inspect { Before you start or repair it, copy and inspect the folders of all members, as the guided recovery shows.} other {}}';

const task = {
  is: 'The background task {target} {how, select, hanging {is stuck} other {keeps failing{cause, select, stored {: the stored {what} cannot be read} code { ({what})} other {}}}}',
  next: '{how, select, hanging {Check that the console’s disks respond, then restart the console.} other {{cause, select, stored {Run the release that stored it, or restore the console from an archive.} other {Find {target}Failed in the console’s log, and fix its cause. If the problem stays, restart the console.}}}}',
};

/** Per kind of problem (lib/api/problem-kinds.ts): what is wrong, and what to do. */
export const problems = {
  uncertain: 'The metrics allow more than one explanation.',
  unchecked: 'Unchecked since <time></time>, because {why}',
  causes: {
    confirmed: 'Cause',
    possible: 'Possible causes, in no particular order',
    line: 'Cause: {causes}.',
    excluded: 'Ruled out',
    others: 'Not ruled out',
    evidence: 'Evidence',
    sources: {
      adminServer: 'AdminServer',
      prometheus: 'Metrics endpoint',
      connection: 'Connection attempt',
      session: 'Console’s session',
      console: 'Console',
      log: 'Log',
    },
  },
  makers: 'Show changes',
  acknowledgeLoss: 'Acknowledge as intended',
  reopenLoss: 'Undo acknowledgement',
  is: {
    tunnel: '{finding}',
    check:
      '{hasZnode, select, yes {{finding}. The check “{check}” fails} other {The check {unread, select, yes {“{check}” cannot run} other {“{check}” fails}}{compared, select, yes { for {value} of {against} znodes} other {}}: {finding}}}',
    unlistedDown:
      '{shared, select, yes {The leader is missing {value} of {against} voters} other {Voters that the connection string omits are not in sync with the leader: {value} of {against} voters}}',
    twoQuorums:
      'The members’ server lists allow two separate quorums: {own} on one side, and {others} on the other',
    neededVoter:
      'The members’ server lists differ, so writes {known, select, yes {can} other {may}} stop if {whose, select, member {{members}} other {any one of {members}}} fails',
    notInEnsemble: 'The connection string is out of date: {member} is not in the ensemble’s configuration',
    restartStopped:
      'A rolling restart stopped after {value} of {against} members{missing, select, no {} other {, and {missing} has not returned}}',
    identityUnknown:
      'The console cannot determine whether this is an ensemble that it knows{paused, select, yes {, so the backups and recording that were set up for that one are paused} other {}}',
    loginFailed:
      '{method, select, kerberos {The console’s Kerberos login failed} other {The console’s login to the members failed}}{reason, select, no {} other {: {reason}}}',
    strangers:
      '{alone, select, yes {{members} runs standalone, and is not part of an ensemble with the other members} shared {A standalone server and the members of an ensemble both answer at {members}} several {These members do not belong to one ensemble, because each runs standalone: {members}} other {These members do not belong to one ensemble: {members}}}',
    dataLost:
      '{how, select, empty {The data is gone: the tree is now empty} older {Data was lost: the zxid went back} rebuilt {The ensemble was rebuilt: the oldest znodes are not the same as before} other {The data was replaced: the oldest znodes are not the same as before}}{intended, select, yes { (acknowledged as intended)} other {}}',
    dataDiffers:
      '{member} holds different data than the other members: {by, select, znodes {it has {value} znodes instead of {against}} ephemerals {it has {value} ephemeral znodes instead of {against}} dataBytes {it has {value} bytes instead of {against}} digest {its digest differs at the same zxid} other {each new transaction causes a digest mismatch}}',
    memberBehind: '{member} is at least {value} behind the other members',
    repeatedElections:
      '{stalls, select, no {The ensemble elected a leader {value} times in {against}} other {Writes keep stalling until a new leader is elected ({stalls} stalls in {against}, up to {seconds} s each)}}',
    duplicateId: '{members} report the same id {own}, so they have only one vote',
    noneAnswers: `No member answers the console${more('{how, select, closes {: they close its connections} refused {: their ports refuse connections} hangs {: they accept connections but do not respond} noAddress {: their host names do not resolve} noRoute {: there is no route to their addresses} moved {: their host names resolve to different addresses than before} certificate {: their TLS certificates are not trusted} ownCertificate {: they do not accept the console’s TLS certificate} weakTls {: their TLS keys or signatures are too weak, and need at least 2,048 bits and SHA-256} handshake {: the TLS handshakes fail} foreign {: another program answers on their ports} other {}}')}`,
    noLeader:
      '{writes, select, no {Writes fail: {lost, select, yes {{bound, select, yes {at most} other {only}} {value} of {against} voters are up} other {the members have no leader}}} other {The members that answer have no leader}}{some, select, yes {. Missing: {members}} other {}}',
    writesStalled: 'No write completes. Requests have been waiting on {members} for {value}',
    recurringStalls: `{where, select, all {Writes} other {Requests on {members}}} keep stalling${more('{why, select, paused { while {self, select, yes {it} other {{suspects}}} does not respond} disk { on the storage of {suspects}} other {}}{harm, select, expired {, and sessions expire} reconnects {, and clients lose their connections} other {}}')} ({value} times in {against}, up to {seconds} s each)`,
    recentOutage: 'Clients could not write for {value} of the last five minutes',
    clientsGone: `Connections fell from {against} to {value}{time, select, no {} other { at {time}}}${more('{why, select, expired {, and most of their sessions expired} other {}}')}`,
    hostAtLimit:
      '{sure, select, yes {{hasClient, select, yes {{client}} other {One host}} has {value} connections to {members}, which is all that maxClientCnxns allows} other {Connections to {members} rose by {value}, which is all that maxClientCnxns allows one host}}',
    memberStalled:
      '{of, select, disk {{member} has completed no write to its transaction log for {value}} other {{member} has kept requests waiting for {value}}}',
    crashLoop: `{whose, select, member {{member}} other {Members}} restarted {value} times in {against}${more('{whose, select, member {} other {: {members}}}')}`,
    memberDown: `{member} does not answer${more(how)}`,
    outOfReach: `{member} does not answer{known, select, no {} other { the console}}${more(`{known, select, no {} session {, although it is working} other {, although it is part of the quorum}}${how}`)}`,
    heavyReads:
      '{what, select, value {{path} is {against}, and {who, select, client {{client} reads} console {this console reads} other {clients read}} it {times} times a second ({value}/s)} children {The child list of {path} is {against}, and {who, select, client {{client} reads} console {this console reads} other {clients read}} it {times} times a second ({value}/s)} below {Large responses: {who, select, client {{client} reads} console {this console reads} other {clients read}} {value}/s below {path}} other {Large responses: {who, select, client {{client} reads} console {this console reads} other {clients read}} {value}/s at {member}}}',
    passingSessions:
      '{who, select, client {{client} opens and closes} other {Clients open and close}} {value} sessions a second at {member}',
    slowDisk: `Writes are slow: {member} takes {value} to write to its disk${more('{compared, select, yes { (other members: {against})} other {}}')}`,
    slowConsole: 'All members respond slowly to the console ({value})',
    slowNetwork: `{member} takes {value} to answer the console${more('{compared, select, yes { (other members: {against})} other {}}, although its own latency is low')}`,
    hangs: `{member} takes {value} to respond${more('{leads, select, yes {, and it is the leader} other {}}')}`,
    slowWrites: `Writes are slow: {value}{whose, select, member { on {member}} other {}}${more('{timed, select, sync {, measured by a sync that waits for them} other {}}')}`,
    slowReads: 'Reads are slow: {value} on {member}',
    notJoined:
      '{member} {brief, select, yes {is running, but does not serve clients} other {{after, select, start {restarted {value} ago and has not joined the other members} other {is running but has not joined the other members}}}}',
    notServing:
      '{member} {readOnly, select, yes {has left the quorum and serves only reads} other {is running, but does not serve clients}}',
    clientsAhead:
      '{sure, select, yes {Clients are refused because they have seen a newer zxid: {value} attempts on {members}} other {{value} requests to {members} got no answer}}',
    noSessions: '{member} answers four-letter words, but gives the console no session',
    refusesClients: `{member} refused {value} connections${more(', because a client host reached maxClientCnxns or the member reached its own limit')}`,
    breakingConnections:
      '{hasClient, select, yes {{client} keeps losing its connection} probably {{brief, select, yes {Clients keep losing their connections} other {{client} probably keeps losing its connection}}} other {Clients keep losing their connections}}: {value, select, 1 {once} other {{value} times}} in the last minute',
    largeSession: `The ephemeral znodes of one session${more('{hasClient, select, no {} other { ({client})}}{hasPath, select, yes { below {path}} other {}}')} have {value} of paths, and jute.maxbuffer is {against}{affected, select, yes {. The end of this session can stop the ensemble} other {}}`,
    expiringSessions: `Sessions keep expiring${more('{hasClient, select, yes {, including those of {client}} probably {, probably those of {client}} other {}}{hasPath, select, yes { with ephemeral znodes below {path}} other {}}')}: {value} expired in {against}`,
    growingWatches: 'Watches on {member} keep growing: from {against} to {value}',
    refusedLogins:
      '{why, select, required {{member} closed {value} sessions because their clients did not log in} other {{member} rejected {value} logins in the last minute}}',
    failedHandshakes: '{member} rejected {value} TLS connections in the last minute',
    filesNearLimit:
      '{member} {earlier, select, yes {was near its limit of open files when it last answered} other {is near its limit of open files}}: {value} of {against}',
    watchStorm: '{member} sends {value} notifications per second',
    deadlock: 'Deadlock: {value} clients ({clients}) are waiting for each other at {paths}',
    ownerlessLock:
      'No client can acquire {path}: the persistent znode {znode} is first in line, and {several, select, yes {{value} clients are waiting} other {1 client is waiting}}{others, select, no {} 1 { (also at 1 other lock)} other { (also at {others} other locks)}}',
    stuckLock:
      '{known, select, both {{name} at {address}} other {{name}}} holds {path}, and {several, select, yes {{value} clients are waiting} other {1 client is waiting}} for it{others, select, no {} 1 { (also at 1 other lock)} other { (also at {others} other locks)}}',
    stuckQueue:
      'No client is consuming {path}{others, select, no {} 1 { and 1 other queue} other { and {others} other queues}}: {value} entries are waiting, and {against} more arrive each minute',
    ...eachSystem(
      '{named, select, yes {{finding}} root {{finding} ({path})} other {{system}: {finding}}}{others, select, no {} 1 { (and 1 more problem)} other { (and {others} more problems)}}',
    ),
    closedSubtree:
      '{who, select, known {The console cannot read {path}: its ACL allows only {readers}} nobody {The ACL of {path} allows nobody to read it} other {The console cannot read {path}: its ACL denies access}}',
    drift:
      '{more, select, no {} other {{more} saved comparisons found differences. }}{comparison}: {several, select, yes {{value} znodes differ} other {1 znode differs}}',
    notCompared:
      'The comparison {comparison} could not run{more, select, no {} 1 { (nor could 1 other)} other { (nor could {more} others)}}: {fault}',
    backupFailing:
      '{why, select, late {The backup {target} is late} gone {The newest file of the backup {target} is missing} incomplete {The backup {target} is incomplete} other {The backup {target} failed}}',
    recorderStopped:
      'The recorder {why, select, crashing {keeps exiting} lagging {is more than a minute behind} other {does not record changes}}',
    historyDamaged: 'A file of the recorded history is damaged',
    clusterTaskFailing: task.is,
    databaseDamaged:
      'The console’s database {target} {how, select, damaged {is damaged} removed {was removed or replaced while in use} missing {was lost, and has been replaced by an empty one} other {cannot be opened, so new data is only in memory}}',
    clusterFileLost:
      '{what, select, secret {The secret file {target} is missing, empty or unreadable} secrets {The secret files {target} are missing, empty or unreadable} unnamed {A secret file of the console is missing, empty or unreadable} other {The console’s file {target} is missing, damaged or replaced}}',
    clustersDisabled:
      'The console does not monitor {clusters}: {why, select, secretMissing {a secret that zoodeck.yaml names is missing} secretsLost {clusters.key cannot decrypt the stored secrets} hostNotAllowed {manage.hosts does not allow the address} other {another cluster has the same members}}',
    taskFailing: task.is,
    settingsDiffer: `{what, select, value {{member} has {setting} {own}, but the others have {others}} line {{member} has a different {setting} line from the others} other {Members have a different {setting}: {own}}}${more('{more, select, yes {. Also different: {rest}} other {}}')}`,
    growingFolders: `The data folders of {fastest} have only grown for more than a day: they hold {value} and gain {against} per day${more('{rest, select, no {} other {. Also growing: {rest}}}')}`,
    sequenceNearEnd: 'Sequence numbers are running out: {value} of {against}',
    certificateNearEnd:
      '{whose, select, console {The console’s TLS certificate} other {The TLS certificate of {member}}} {over, select, yes {has expired} other {expires in {value}}}',
    answerNearLimit:
      '{why, select, value {The value of {path}} children {The child list of {path}} other {A response{hasPath, select, yes { for {path}} other {}}}} is {value}, and clients accept at most {against} by default',
    quotaZnodesNearLimit:
      'A quota is {share, select, more {exceeded} all {used up} other {nearly used up}}: {value} of {against} znodes',
    quotaDataNearLimit:
      'A quota is {share, select, more {exceeded} all {used up} other {nearly used up}}: {value} of {against}',
    moreConnections: 'Connections grew from {against} to {value}',
    moreWatches: 'Watches grew from {against} to {value}',
    moreZnodes: 'Znodes grew from {against} to {value}',
    newZnodes: 'Znodes grew quickly from {against} to {value}',
    moreData: 'Data grew from {against} to {value}',
    moreEphemerals: 'Ephemeral znodes grew from {against} to {value}',
    consoleDiskFull:
      'The console’s disk {cause, select, inodes {is full and has no inodes left} quota {is full up to its quota} readOnly {is read-only or failing} other {is full}}, so changes are refused and metrics are not stored',
    consoleDiskFilling:
      'The console’s disk {cause, select, inodes {is running out of inodes} trend {will be full in about {hours} h: {value} of {against} is free} other {is nearly full: {value} of {against} is free}}',
    consoleOverloaded: 'The console is overloaded, so its data may be out of date',
    archiveFailing: 'The console cannot save the archive of its own data',
    archiveShared:
      'This console is read-only, because another one has saved a newer archive or may still be running',
    archiveSpaceLow:
      '{step, select, restore {A restore of the console’s archive needs about {value}, and its volume holds {against}} other {The console’s archive needs about {value} of free space, and {against} is free}}',
    consoleReplaced:
      'This console is read-only, because {successor, select, no {another console} other {the console on {successor}}} has taken over',
    consoleRestored: 'The console has been running on data restored from its archive of {savedAt}',
    configurationInvalid:
      'The configuration file is invalid{atLine, select, no {} other { at line {atLine}}}, so the previous settings still apply',
    alertTargetFailing: `The alert target “{target}” is failing{partly, select, yes { for {value} of its {against} addresses} other {}}: ${targetFailure}`,
    heartbeatFailing: `The heartbeat URL is failing: ${targetFailure}`,
  },
  /** The path and the client that cause a problem, as the members reported them. */
  noClient: 'The console cannot identify the client, because {why}.',
  origin: {
    changes: '<subject></subject> changes {count} times per second and has {watches} watches.',
    newZnodes: 'About {count} new znodes are below <subject></subject>.',
    newData: 'About {count} of new data is below <subject></subject>.',
    at: 'The znode is <subject></subject>.',
    has: '{count} of them are below <subject></subject>.',
    busiestPath: 'Most requests are for <subject></subject> and its descendants.',
    busiestClient: 'Most requests come from <subject></subject>.',
    holds: '<subject></subject> has {count} open connections there.',
    writes: '<subject></subject> writes there.',
    mayWrite:
      '<subject></subject> probably writes there. It sends {count} requests per second, more than any other client that writes.',
    session: 'The session is that of <subject></subject>.',
    mayWatch:
      '<subject></subject> probably sets them. It sends {count} requests per second, and no other host sends enough.',
    owns: '{count} of them belong to <subject></subject>.',
    reads: '<subject></subject> reads it {count} times a second.',
  },
  next: {
    tunnel: '{advice}',
    check:
      '{unread, select, yes {Give the console access to these znodes} other {Fix the {hasZnode, select, yes {znode} other {znodes}}}}, or edit the check.',
    unlistedDown:
      '{shared, select, yes {Check which of the members behind this address is not running. List each member’s own address in} other {Add every voter to}} the connection string. The console can then name the missing ones and find the cause.',
    twoQuorums:
      'If the network separates them, each side can elect a leader and accept different writes. Give all members the same server lines. Add or remove one voter at a time, or use reconfig.',
    neededVoter:
      '{known, select, yes {} other {The console cannot verify every voter and its list. The connection string lacks one, or one does not answer conf. }}Finish or revert the change: start the servers that the lists name, and give all members the same server lines. Restart the other members first.',
    notInEnsemble:
      '{serves, select, yes {It still serves clients, but has no vote.} other {The ensemble does not depend on it.}} Unless it is about to be added, change the connection string of the console and of all clients to {connect}',
    restartStopped: 'The Members page shows why. Continue or end the restart there.',
    identityUnknown:
      '{reason, select, noAnswer {No member has answered at the new address yet. Check the address, or answer} mayBeCopy {It may also be a restored copy. Answer} other {Its root is empty or closed. Answer}} the question under Settings, which needs the settings permission. Until then, the masks and approval rules of both apply.',
    loginFailed:
      'The console cannot read or change znodes until it can log in. {method, select, kerberos {Use Test Kerberos on the Members page to find the step that fails.} other {Check the credentials of this cluster in zoodeck.yaml.}}',
    strangers:
      'A client that reconnects to another member may see different data. Remove the members of other ensembles from the connection string, or correct the server lines in their zoo.cfg.',
    dataLost:
      '{refuses, select, yes {Members refuse clients that have seen a newer zxid, until these clients restart. } other {}}{intended, select, yes {} other {Keep any old data directory or volume. }}Earlier plans cannot run, and earlier changes cannot be undone.{how, select, rebuilt {} other {{intended, select, yes { A later loss is reported again.} other { Do not start a stopped member: it may have the only copy. This stays a problem for 24 hours, and then a note for six days. It ends earlier if you acknowledge it as intended, or recover with zkData recover build.}}}}',
    dataDiffers:
      'Clients get different answers, depending on their member. Copy every member’s data folders, and run zkData recover verify to see which znodes differ. If the others are correct, stop this member, move its version-2 folders aside and start it: it then loads the leader’s data. A restart alone does not repair it.{by, select, digest { Members with different locales also disagree on the digests of non-ASCII paths.} other {}}',
    memberBehind:
      'Its clients read old data and get their watch events late. Check its disk, its garbage collection and its network link to the leader.',
    repeatedElections:
      'Each election disconnects all clients and pauses writes. The console saw no restart or reconfig that explains them. Read the former leaders’ logs at these times.',
    duplicateId:
      'The ensemble has fewer spare voters than its members suggest. Give each member the id of its own server line in its myid file, and restart those that you changed.',
    noneAnswers:
      'The console cannot determine whether ZooKeeper still serves other clients.{how, select, refused { Follow the guided recovery before you start a member.} other {}}',
    noLeader:
      '{lost, select, yes {Writes work again as soon as a majority of the voters is up.} other {{writes, select, no {An election normally takes a few seconds.} other {Voters that the console cannot see may still have a quorum.}}{some, select, yes { Follow the guided recovery before you start a member.} other {}}}}',
    writesStalled:
      'Check the disks of the transaction logs first. Take thread dumps before you restart a member.',
    recurringStalls:
      '{why, select, paused {Look for long garbage collections, swapping or CPU throttling at these times.} disk {Check what else uses the storage of the transaction logs at these times.} other {Compare these times with the members’ garbage collections and disk activity.}}',
    recentOutage: 'The Timeline shows what happened.',
    clientsGone:
      'This is normal during a deployment. Otherwise, read the log of one application, and check what changed at that time.',
    hostAtLimit:
      'Members refuse further connections from that host. Find the program there that leaks connections, or raise maxClientCnxns.',
    memberStalled:
      '{of, select, disk {Writes need the other voters, because this member acknowledges none. Check its disk.} other {Its clients cannot work until they move to another member. Take a thread dump before you restart it.}}',
    crashLoop: `{whose, select, member {Check its log just before each restart.} other {Check what restarts the members, such as a liveness probe, and read their logs.}}${beforeStart}`,
    memberDown: `{known, select, no {The console cannot determine whether it still serves other clients.} other {Check whether its process is running, and read its log.}}${beforeStart}`,
    outOfReach:
      '{known, select, session {The console’s existing session still works, but new connections fail.} no {It may still take part in the ensemble.} other {The other members report that it is in sync. Clients may be unable to reach it, too.}} {how, select, weakTls {Replace its weak key or certificate.} certificate {Check its certificate, and the CA that the console trusts.} ownCertificate {Give the console a certificate that the member trusts.} handshake {Look for the reason of the failed TLS handshake in its log.} other {Check the member’s address, and the network path from the console to its client port.}}',
    heavyReads:
      'This uses bandwidth and memory that other clients need. Make the client set a watch and read only after a change. A smaller value or child list also helps.',
    passingSessions: 'Each session costs two writes. Make the client reuse its session.',
    slowDisk:
      'Check this disk and what else uses it. If the other voters keep a quorum, stopping this member makes writes fast again.',
    slowConsole:
      '{busy, select, yes {The console’s own host is busy: it has a load of {load} on {cores} CPUs, and the console runs up to {loop} ms late. Clients on other hosts may be unaffected.} other {The console’s own host is not busy: it has a load of {load} on {cores} CPUs. Check the network between the console and the members, and the CPU of the members.}}',
    slowNetwork:
      'The member itself answers quickly. Check the network between it and the console. If the other members use the same network, {leads, select, yes {every write waits that long, because it is the leader} other {its clients wait that long for each write}}.',
    hangs:
      '{leads, select, yes {It is the leader, so every write waits for it. } other {}}Check its garbage collection, memory and CPU.',
    slowWrites:
      '{why, select, cpu {Four-letter words are slow too, so check the members’ CPU and its limits first.} member {The other members are quick. Check this one’s CPU, and the clients that are connected to it.} other {Check the disks of the transaction logs first, and then the network and the CPU of the members.}}',
    slowReads: 'Check its CPU, and clients that read very large values or lists.',
    notJoined: `It has no vote until it joins. Its log usually names the cause.${beforeStart}`,
    notServing: `{standalone, select, yes {A server serves no clients until it has loaded its data. If this lasts, read its log.} other {It has no vote until it joins again. Its log usually names the cause.}}${beforeStart}`,
    clientsAhead:
      '{sure, select, yes {This happens after a loss of data, or when clients come from another ensemble. } other {}}These clients keep retrying, and cannot work. New clients may get a session as usual.',
    noSessions:
      'Other clients probably get no session there either. Connect to this member with zkCli.sh from another host, and read its log for the reason.',
    refusesClients: 'The Clients page shows which host has too many connections.',
    breakingConnections:
      '{why, select, answer {Check the client’s jute.maxbuffer: a member has sent a response above its default, and a client then closes the connection.} other {A request larger than the members’ jute.maxbuffer is a common cause: the member then closes the connection and logs its length.}} Otherwise, check the network, and look for long pauses in the client.',
    largeSession:
      '{affected, select, yes {When a session ends, one transaction lists all these paths. Members cannot read a transaction that exceeds jute.maxbuffer by more than jute.maxbuffer.extrasize, even after a restart (ZOOKEEPER-4306). Keep this client running until it has deleted most of these znodes, or until jute.maxbuffer is raised on all members.} other {These members can end such a session, but Apache ZooKeeper 3.6 and newer may not. Spread the znodes over several sessions before you switch.}}',
    expiringSessions:
      'Each time, the client loses its ephemeral znodes, locks and watches. The leader logs “Expiring session” with the session’s id and timeout.',
    growingWatches:
      'This is normal while a client fills a cache. Otherwise, a client may keep watching znodes that never change or never appear. Each watch uses the member’s memory until it fires or is removed.',
    refusedLogins:
      '{why, select, required {These clients cannot work.} other {A client keeps retrying with a wrong user name, password or certificate.}}',
    failedHandshakes:
      'A client connects without TLS, or with a certificate that the member does not accept. The member’s log has the reason. Health checks that only open a connection count as well.',
    filesNearLimit: 'Raise the limit of open files (ulimit -n), or close connections.',
    watchStorm:
      'Many sessions watch a znode that changes often. The Clients page lists the most watched znodes.',
    deadlock:
      'The deadlock will not resolve by itself. Stop one of these clients, so that the others can continue. Then make all clients acquire these locks in the same order.',
    ownerlessLock:
      'No session owns this znode, so ZooKeeper never removes it. If no client relies on this lock, release it under Clients > Locks.',
    stuckLock:
      'Check what the holder is doing: read its log or take a thread dump. If it hangs, stop it. The next client gets the lock when the holder’s session ends. If the waiting clients are standbys for a leader, no action is needed.',
    stuckQueue:
      'Check whether the consumers are running, and read their logs. If they run on a schedule, or the list is meant to grow, no action is needed.',
    ...eachSystem('{advice}'),
    closedSubtree:
      '{who, select, known {Applications without this user get NoAuth there, too. Give its credentials to them and to the console.} other {Applications without the required user get NoAuth there, too. Members show the ACL only to those who may read or administer the znode.}} If nobody has the password, a superuser (zookeeper.DigestAuthenticationProvider.superDigest) can change the ACL.',
    drift:
      'Run the comparison, and sync the znodes that should match. Add ignore rules for intended differences.',
    notCompared: 'Open the comparison, fix its sources, and run it again.',
    backupFailing:
      '{reason, select, no {} other {{reason} }}{why, select, late {Check the console’s log, or back up now.} gone {Check that its disk is mounted, and back up now.} incomplete {The console could not read some znodes, or the digests of their ACLs. Give it credentials with READ and ADMIN, or exclude these subtrees. Then back up again.} other {Fix the cause, then back up again. The console also retries.}} {some, select, no {There is no complete backup yet.} other {The last complete backup is {value} old.}}',
    recorderStopped:
      '{reason, select, no {} other {Its last error: {reason}. }}{why, select, tls {Set a certificate in history.tls.} refused {The leader may require a login in history.sasl.} closed {Open the leader’s quorum port for the console.} unnamed {Set the quorum addresses in history.quorum.} tooLarge {Choose the subtrees to record.} denied {Choose subtrees that the console may read.} noWatches {These members do not support recursive watches.} other {Check the console’s disk and memory, and its link to the leader.}} Changes may be missing from the history.',
    historyDamaged:
      '{how, select, setAside {The recorder set it aside as {file} and continues, so the history has a gap. Delete the file to end this problem, or wait a day.} other {Check the console’s disk. Then stop the recorder, delete {file}, and start it again. The changes in that file are lost.}}',
    clusterTaskFailing: task.next,
    databaseDamaged:
      '{how, select, missing {If you did not remove it on purpose, stop the console, and put the file back or restore an archive from before the loss. This problem ends after a day.} other {{how, select, removed {New data is lost at the next start.} unopened {The console’s log has the error. Fix it and restart the console.} other {Check the disk.}} To replace the file, stop the console and restore an archive, or move the file away to start without its {what, select, metrics {metrics and events} access {users, tokens and audit log} other {change history, schedules and checks}}.}}',
    clusterFileLost:
      '{what, select, key {The next start would disable the added clusters that have secrets. Put the file back, or save each of them again in Settings.} list {The next start would fail, or lose the added clusters. Put the file back, or save one of them again in Settings.} other {The console keeps using the last secret, but the next start would fail or disable its cluster. Put the file back, or remove it from zoodeck.yaml to end its use.}}',
    clustersDisabled:
      'Alerts, backups and recording have stopped there. {why, select, secretMissing {Provide the file or the variable that Settings names. A variable needs a restart.} secretsLost {Put console/clusters.key back into the data folder, or enter the secrets again in Settings.} hostNotAllowed {Allow the hosts in zoodeck.yaml, or remove the entry in Settings.} other {Change or remove the entry in Settings.}}',
    taskFailing: task.next,
    settingsDiffer: 'Make zoo.cfg the same on all members, then restart the changed members one at a time.',
    growingFolders:
      'A member stops when its disk is full, and ZooKeeper does not report free space. Add autopurge.purgeInterval=1 and autopurge.snapRetainCount=3 to zoo.cfg, then restart the members one at a time. To purge now, run zkCleanup.sh -n 3 on each member. If purging is already set, check that the member has restarted since, that its log shows no purge errors, and that the interval (in hours) and the count are not too high.',
    sequenceNearEnd:
      'After the last number, several clients can hold the same lock. Move locks and queues to a new parent znode before that.',
    certificateNearEnd: 'Renew it. After it expires, connections over TLS fail.',
    answerNearLimit:
      'Make the value or the child list smaller, or raise jute.maxbuffer on all members and clients.',
    quotaZnodesNearLimit: 'Delete znodes that are no longer needed, or raise the quota on the Tree page.',
    quotaDataNearLimit: 'Delete data that is no longer needed, or raise the quota on the Tree page.',
    moreConnections: 'A client may be leaking sessions. The Clients page shows the connections of each host.',
    moreWatches: 'A client may be leaking watches. The Clients page shows the most watched znodes.',
    moreZnodes:
      'A client may be creating znodes without deleting them. Look for znodes with many children on the Tree page.',
    newZnodes:
      'This is normal during an import. Otherwise, a client may be creating znodes without deleting them.',
    moreData: 'Look for large values on the Tree page. ZooKeeper keeps all data in memory.',
    moreEphemerals: 'A client may be registering itself repeatedly. The Clients page shows who owns them.',
    consoleDiskFull:
      '{cause, select, inodes {Delete files on the volume} quota {Free space or raise the quota on the volume} readOnly {Repair and remount the volume} other {Free space on the volume, or enlarge it}}{folder, select, no {} other { ({folder})}}. The console then resumes without a restart. Logins, reading and alerts still work.{heldLines, select, 0 {} other { Audit log lines that wait in memory, and that a restart would lose: {heldLines}.}}',
    consoleDiskFilling:
      '{cause, select, inodes {Delete files on the volume} other {Free space on the volume, enlarge it, or set a lower diskBudgetMegabytes}}{folder, select, no {} other { ({folder})}}. When it is full, the console refuses changes.',
    consoleOverloaded:
      'Members may be healthy even if the console cannot read them. Until it recovers, missing readings neither raise nor resolve alerts. {cause, select, resources {Raise the console’s limit of open files} other {Give the console more CPU}}, or split the clusters between several consoles.',
    archiveFailing:
      '{reason, select, no {The cause is in the console’s log, and in Settings for users with the settings permission.} other {{reason}}} The console retries by itself.',
    archiveShared:
      'This console has older data, as after a restore or a rollback of its disk. Stop it, or restart it with an empty data folder to restore the newer archive. To keep its data, choose Take over in Settings.',
    archiveSpaceLow:
      'Enlarge the volume, move backups off it, or limit the history with diskBudgetMegabytes.',
    consoleReplaced:
      'It still monitors and alerts, but makes no backups. If the other console is in use, stop this one. Otherwise, choose Take over in Settings.',
    consoleRestored:
      'The console started with an empty data folder{hasAge, select, yes {, and the archive was then {value} old} other {}}. {skipped, select, 0 {} other {The console skipped newer archives that it could not use ({skipped}). }}Later changes to the console’s own data are lost. Remove again the users and tokens that were removed since, and make sure that the earlier console stays stopped. Old backups are kept until you choose Apply retention on the Backups page.',
    configurationInvalid:
      '{errors, select, no {Users with the settings permission can see the errors.} other {{errors}}} Fix the file, and the console applies it within 10 seconds.',
    alertTargetFailing:
      'The console keeps undelivered alerts and retries. Check the target and its entry in zoodeck.yaml, then send a test alert.',
    heartbeatFailing:
      'The system that expects the heartbeat may report the console as down, or cannot notice when it is. Check that system and the heartbeat URL.',
  },
} as const;
