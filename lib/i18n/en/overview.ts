export const overview = {
  title: 'Overview',
  verdict: {
    label: 'Health',
    calm: { healthy: 'Healthy', working: 'Working' },
    zookeeper: {
      healthy: 'ZooKeeper is healthy',
      working: 'ZooKeeper is working',
      planned: 'ZooKeeper is restarting',
      neutral: 'ZooKeeper is only partly checked',
      warn: 'ZooKeeper needs attention',
      danger: 'ZooKeeper is unhealthy',
    },
    down: {
      subjects:
        '{count, plural, =1 {{first}} =2 {{first} and {second}} other {{first}, {second} and {more, number} more}}',
      now: '{subjects} {count, plural, one {is} other {are}} down',
      unchecked: '{subjects} {count, plural, one {was} other {were}} down when last checked',
      both: '{down}. {zookeeper}',
    },
    observed: {
      reading: 'Checking the members',
      restarting: '{members} is restarting as planned',
      silent: '{members} {count, plural, one {does} other {do}} not answer',
      idle: '{members} {count, plural, one {is running, but does} other {are running, but do}} not serve clients',
      noLeader: 'The members that answer have no leader',
      unknown: 'The console cannot determine whether writes work',
      missing: 'Not every voter is in sync with the leader',
      unverified:
        '{requests, select, complete {Requests complete} idle {No request waits} other {A member serves}}',
      noSpare: 'The ensemble has no spare voter',
      ensembleUp:
        '{requests, select, complete {Requests complete through {up, number} of {all, number} voters} idle {{up, number} of {all, number} voters are up, and no request waits} other {{up, number} of {all, number} voters are up}}',
      standaloneUp:
        'The server is up{requests, select, complete {, and requests complete} idle {, and no request waits} other {}}',
    },
    sentence: '{sentence}.',
    withVoters: '{sentence}. Writes work on {up, number} of {all, plural, one {# voter} other {# voters}}.',
    showEvidence: 'Show evidence',
    hideEvidence: 'Hide evidence',
    assumes: {
      allListed: 'the connection string lists exactly the voters',
      equalVotes: 'all votes have the same weight',
      distinctIds: 'each member has its own id',
      dataLoaded: 'no follower is still loading data',
      sameLists: 'all members have the same server list',
    },
    detail: {
      standaloneUp: 'If the server fails, no other takes over.',
      safe: 'Writes continue if {canLose, plural, one {any one voter fails} other {any # voters fail}}.',
      noSpare: 'Writes stop if one more voter fails.',
      degraded:
        'Writes continue if {canLose, plural, one {one more voter fails} other {# more voters fail}}.',
      partly:
        '{canLose, plural, =0 {The number of voters that may fail is unknown} one {At least one voter may fail} other {At least # voters may fail}}.',
      assumed:
        '{canLose, plural, =0 {No voter may fail. This assumes} one {One voter may fail, provided} other {# voters may fail, provided}} that {assumes}.',
      counted: 'The leader reports {all, number} of {all, number} voters in sync.',
      sharedAddress: 'This address does not show how many members are up.',
      unverified: 'The console cannot verify every voter.',
      weighted: 'Writes can stop if one more voter fails.',
      leaderless: 'The console cannot rule out a quorum among other voters.',
      recovered: 'The cluster works again.',
      returning: 'The cluster works now, but it has failed {outages} times in 30 minutes.',
      zxidBack: 'Members refuse clients that have seen the newer data, until these clients restart.',
      electing: 'Writes pause briefly while the leader restarts.',
      unknown: 'The console cannot determine whether writes work.',
      unreached: 'ZooKeeper itself may be healthy.',
      strangers: 'Clients may see different data.',
      silent: 'The console cannot determine whether other clients still have service.',
      stopped: 'There is no leader.',
    },
  },
  availability: {
    label: 'Availability',
    start: '1 hour ago',
    end: 'Now',
    figure: 'Available {percent}% of the {whole, select, yes {last 7 days} other {{observed} observed}}',
    method:
      'Clients could not write for {down}. For {observed} of the last 7 days, the console knows whether they could. It leaves out the rest.',
    none: 'Not observed yet',
    good: '{time}: no trouble',
    unknown: '{time}: unknown',
    unknownFor: 'Unknown for {length} of the last hour',
    open: 'Show in Metrics',
    episodes: {
      stall:
        '{where, select, all {Writes} other {Requests on {members}}} stalled {count, plural, one {for} other {# times, for up to}} {length}',
      unanswered:
        '{where, select, all {No member answered the console {count, plural, one {for} other {# times, for up to}} {length}} other {{members} did not answer the console}}',
      noLeader: 'No leader {count, plural, one {for} other {# times, for up to}} {length}',
      noAnswer: 'No member served {count, plural, one {for} other {# times, for up to}} {length}',
      lockedOut: 'Clients were locked out for {length}',
      vanished: 'Few or no clients were connected for {length}',
      reconnects: 'Many clients reconnected',
      expired: 'Many sessions expired',
      slowWrites: 'Writes were slow on {members}',
      slowReads: 'Reads were slow on {members}',
    },
  },
  criteria: {
    label: 'Health criteria',
    notChecked: 'Not checked: {names}.',
    names: {
      progress: 'Progress',
      agreement: 'Agreement',
      stability: 'Stability',
      admission: 'Admission',
      tolerance: 'Tolerance',
    },
    states: { met: 'met', failed: 'failed', unchecked: 'not checked' },
    because: {
      problem: 'See the problems below.',
      notRead: 'Some members have not answered yet.',
      noService: 'No member is known to serve requests.',
      // Progress
      writesCommit: 'The zxid advances, so writes commit.',
      probeCompletes: 'The console’s latency probe completes, so no write is stuck.',
      nothingWaits: 'No requests pile up on the members.',
      requestsWait:
        'Requests are waiting, and the zxid stands still. The latency probe shows whether they complete.',
      otherQueuesUnread:
        'Nothing is being written, and requests may wait on members that the console does not read. With latencyProbe, it checks whether requests complete.',
      queueUnread:
        'No member reports its outstanding requests. The latency probe shows whether they complete.',
      // Agreement
      sameDigests: 'The members have the same digest at the same zxid.',
      sameCounts:
        'The members have the same number of znodes at the same zxid. Values were not compared: that needs ZooKeeper 3.6 and the word hash.',
      digestMissing:
        'A member reports no digest, so its values were not compared. The Members page names it. If digest.enabled is on and the word hash is allowed, a digest follows within 128 transactions.',
      oneCopy: 'There is only one copy of the data.',
      noCommonZxid:
        'The members have not been compared at the same zxid yet. Under constant writes, that needs ZooKeeper 3.6 and the word hash.',
      oneMemberRead: 'Comparing needs two members that report their zxid. List each member’s own address.',
      // Stability
      steadyLeader: 'The console has seen no repeated, unexplained elections.',
      noElections: 'A standalone server has no elections.',
      epochUnread: 'No member reports its epoch.',
      electionsUnclear:
        'There were several elections, and restarts may have caused them. Only mntr of every member shows that (ZooKeeper 3.6 or later).',
      // Admission
      sessionsWait: 'Opening a session is a write, and writes do not complete.',
      sessionOpened: 'The console got a session, and no member shows a sign of refusing clients.',
      clientsConnected: 'Clients are connected, and no member shows a sign of refusing others.',
      someRefused: 'A member has recently refused some attempts to open a session. Its log has the reason.',
      loginsRefused:
        'A member keeps rejecting logins or TLS connections. Check whether these clients should get a session.',
      connectionsFell:
        'Nearly all connections have gone. The console’s own session proves nothing about those clients.',
      consoleRefused:
        'The console cannot log in, so it cannot test a session. Check this cluster’s credentials.',
      memberUnreached:
        'The console cannot connect to a member that is part of the quorum. Check its client port.',
      noSessionTried:
        'Neither the console nor a client has a session yet. With latencyProbe, the console opens one on each member.',
      // Tolerance
      listsAllow: 'By each member’s own server list, a voter may fail.',
      disksAssumed:
        'By each member’s own server list, a voter may fail. The console assumes that the leader’s disk works, which only mntr shows (ZooKeeper 3.6 or later).',
      listsAssumed:
        'Enough voters are up. This release reports neither server lists nor disks, so the console assumes that the lists are the same and that the leader’s disk works.',
      singleServer: 'A standalone server has no spare by design.',
      noSpareByDesign: 'All voters are up. This ensemble has no spare voter by design.',
      noSpareVoter: 'Writes can stop if one more voter fails.',
      listsPending: 'The console is reading the members’ server lists.',
      listsUnread:
        'The server list of a voter cannot be read. The connection string lacks the voter, or it does not answer conf.',
      votersUnverified:
        'The console cannot verify a spare voter. The connection string lacks a voter, or one does not answer mntr and conf.',
    },
  },
  facts: {
    voters: '{up, number} of {all, plural, one {# voter} other {# voters}} up',
    observers: '{up, number} of {all, plural, one {# observer} other {# observers}} up',
    atLeast: 'At least {up, number} of {all, number} voters up',
    noTotal: 'At least {up, plural, one {# voter} other {# voters}} up',
  },
  problems: {
    label: 'Problems',
    age: '<time></time>, <length></length>',
    tones: { danger: 'Critical', warn: 'Warning', note: 'Note' },
    more: 'Show {shown, number} more{hidden, plural, =0 {} other { of {rest, number}}}',
    elected: 'An election made {leader} the leader',
    pages: {
      metrics: 'Open metrics',
      members: 'Open members',
      member: 'Open member',
      sessions: 'Open sessions',
      hosts: 'Open client hosts',
      watches: 'Open client watches',
      locks: 'Open locks',
      tree: 'Open in tree',
      usage: 'Open usage',
      systems: 'Open application',
      compare: 'Open comparisons',
      checks: 'Open checks',
      backups: 'Open backups',
      changes: 'Open changes',
      console: 'Open console status',
      settings: 'Open settings',
      storage: 'Open storage',
      targets: 'Open alert targets',
    },
  },
  unseen: {
    unlisted: 'The connection string may not list every member.',
    notExposed: 'The members do not expose some metrics.',
    settings: 'The console cannot read the members’ settings.',
    other: 'The console cannot read everything from the members.',
    shared: 'One of the addresses leads to several members.',
  },
  address: {
    label: 'Answers at {address}',
    several: 'One address for several members',
    add: 'Add their own addresses for figures by member',
    answered: 'answered {age}',
  },
  picture: {
    label: 'Ensemble',
    connections: '{count, plural, one {# client} other {# clients}}',
    electing: 'Electing a leader',
    leaderUnknown: 'Leader unknown',
  },
  lag: {
    inSync: 'In sync',
    differs: 'Different data',
    behind: '{count} writes behind',
    time: '{time} behind',
    overTime: 'Over {time} behind',
    otherEpoch: 'Earlier epoch',
  },
  changes: { title: 'Recent changes', all: 'View all' },
  recovery: {
    title: 'These voters are down',
    unsure: 'These voters do not answer',
    missing: '{count, plural, one {A quorum needs one more voter} other {A quorum needs # more voters}}',
    last: 'last seen at zxid',
    next: 'Follow the guided recovery before you start them: members that have lost data can win the election, and the others then lose it too. Do not delete any data directory.',
  },
  members: {
    title: 'Members',
    count: '{up} of {count} up',
    countAtLeast: 'At least {up} of {count} up',
    member: 'Member',
    role: 'Role',
    id: 'Id',
    idHint: 'The N of server.N in zoo.cfg',
    lag: 'Lag',
    connectionsColumnHint: 'From clients, without the console’s own',
    connectionsHint: '{clients, number} from clients, and {own, number} more from the console',
    connections: 'Connections',
    uptime: 'Uptime',
    uptimeHint: 'As the member reports it. An election resets it.',
    silentFor: 'No answer for <time></time>',
    version: 'Version',
    actionsColumn: 'Actions',
    actions: 'Actions for {member}',
    toPage: 'Show details',
    toMetrics: 'Show metrics',
    toCommands: 'Run a command',
  },
  terms: {
    title: 'Leaders',
    leaderless: 'No leader found',
    epoch: 'epoch {epoch}',
    leads: 'leader for',
    led: 'was leader for',
    from: 'elected <time></time>',
    seenFrom: 'first seen as leader <time></time>',
    without: 'after {time} without a leader',
    withoutAtMost: 'after at most {time} without a leader',
    cause: {
      ended: 'The process of {leader} ended.',
      restarted: '{leader} restarted.',
      hung: '{known, select, no {{leader} hung.} range {{leader} hung for {least} to {most}.} other {{leader} hung for {most}.}}',
      cutOff:
        '{known, select, no {{leader} could not be reached.} range {{leader} could not be reached for {least} to {most}.} other {{leader} could not be reached for {most}.}}',
      lostQuorum: '{leader} lost contact with the majority.',
    },
    noWrites:
      '{known, select, exactly {No writes for {most}.} least {No writes for at least {least}.} most {No writes for at most {most}.} other {No writes for {least} to {most}.}}',
    measuredHint: 'Measured by the new leader',
    seenHint: 'Measured by the console. Allow mntr on the leader for exact times.',
  },
  events: {
    title: 'Events',
    memberUp: '{member} is back',
    memberDown: '{member} stopped answering',
    roleChanged: '{member} changed from {from} to {to}',
    sessionLost: 'The console lost its session',
    sessionBack: 'The console opened a new session',
    setBack: 'The cluster was replaced, or restored from older data',
    lossAcknowledged: 'A user acknowledged the loss of data as intended',
    lossReopened: 'A user undid the acknowledgement of the loss of data',
    election: 'An election led to epoch {epoch}',
    memberRestarted: '{member} restarted',
    inMetrics: 'Show in metrics',
    timeline: 'Open timeline',
  },
  blind: {
    title: 'What the console cannot read',
    mntr: 'mntr is not allowed. Percentiles, watches, data size and open files are missing, and election times are approximate.',
    srvr: 'srvr is not allowed. Role, requests and connections are missing.',
    mntrUnanswered:
      'It answers srvr but not mntr. Percentiles, watches, data size and open files are missing.',
    closes: 'It accepts connections and closes them without an answer.',
    adminServer:
      'The AdminServer cannot be reached. ZooKeeper starts it on port 8080 unless admin.enableServer is false. Open or forward its port, or set the cluster’s adminServer to its URL.',
    ruok: 'ruok is not allowed.',
    unreachable: 'The client port does not answer.',
    unlisted: 'These servers belong to the ensemble but are missing from the connection string.',
    noConfig:
      'The ensemble’s configuration could not be read. The console counts the voters from their reported roles.',
    noIds:
      'The server ids are unknown, because the members do not answer conf and their server lines have no client address.',
    sharedAddress:
      'This address leads to several members, as a load balancer does. The console monitors the ensemble there, but cannot show figures by member or compare their data. List each member’s own address in the connection string instead.',
    sharedAdminServer:
      'The AdminServer at the configured port is not used, because it seems to belong to another server. Correct the cluster’s adminServer. Members on one host each need their port in it, such as :8081,8082,8083.',
    notServing: 'It answers but does not serve requests, because it is not part of a quorum.',
    tried: 'The console tried {address}.',
    enable: 'Add this line to its zoo.cfg and restart it:',
  },
  guide: {
    title: 'See ZooKeeper at work',
    open: 'Open the guide',
  },
  sample: {
    title: 'This ensemble is empty',
    text: 'Start the sample to see ZooKeeper at work: clients take turns with a lock, elect a leader, register services and follow a configuration. Everything is created under {path} and can be removed with one click.',
    start: 'Start the sample',
  },
} as const;
