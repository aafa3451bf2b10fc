import { critical, warning, note, type ProblemDescription } from './description';

/** Problems of the members and their clients. */

const bySlowness = 'Warning, or critical from 1 second.';
const byAbsence =
  'Warning, or critical after [five minutes](../operate/alerts.md#severity), or if no member serves.';
const recovery = 'See [Recovery](../operate/recovery.md#choose-your-case).';
const quietCauses = ['detectors/members/hypotheses.ts', 'whyQuiet', 'directCauses', 'exitCauses'] as const;

const idleMember = {
  subject: 'outages',
  severity: byAbsence,
  values: { start: 'compare' },
  causes: ['detectors/members/hypotheses.ts', 'joinCauses', 'loadCauses'],
  more: recovery,
} as const;

export const ensembleProblems = {
  tunnel: {
    subject: 'outages',
    meaning:
      'The console cannot reach members, because a jump host or proxy fails. The members may be healthy.',
    severity: critical,
    advice:
      'The problem names the step that fails, and how to fix it. See [Jump hosts](../deploy/jump-hosts.md).',
  },
  strangers: {
    subject: 'ensemble',
    meaning: 'The members in the connection string do not belong to one ensemble.',
    evidence:
      'One runs standalone, two have been leaders for 10 seconds, or their server lines share no address.',
    severity: critical,
    causes: ['detectors/members/identities.ts', 'strangers', 'otherEnsembles'],
  },
  noneAnswers: {
    subject: 'outages',
    meaning: 'No member answers the console.',
    severity: critical,
    values: { how: 'refused' },
    causes: quietCauses,
    more: recovery,
  },
  noLeader: {
    subject: 'outages',
    meaning: 'The members that answer have no leader, so they accept no writes.',
    severity: 'Critical, or a warning in the first 20 seconds if enough voters answer to elect a leader.',
    cases: {
      'Too few voters are up': { lost: 'yes' },
      'Enough voters are up': { writes: 'no' },
      'The console cannot see every voter': { some: 'yes' },
    },
    causes: ['detectors/members/hypotheses.ts', 'whyNoLeader', 'joinCauses', 'loadCauses'],
    more: 'See [A lost quorum](../operate/recovery.md#a-lost-quorum).',
  },
  writesStalled: {
    subject: 'outages',
    meaning: 'The members report their roles, but no write completes.',
    evidence: 'The zxid has not changed for 12 seconds while requests wait.',
    severity: critical,
    causes: ['detectors/clients/stalled-requests.ts', 'ofCluster'],
  },
  dataLost: {
    subject: 'data',
    meaning: 'The cluster has older data than before, an empty tree, or the data of another ensemble.',
    evidence:
      'On the same members, the zxid went back, the tree is empty after an election, or the oldest znodes changed.',
    severity: 'Critical, and later a note. It also ends if the connection string changes.',
    values: { refuses: 'yes' },
    causes: ['detectors/members/lost-data.ts', 'lostData'],
    more: 'See [Recovery](../operate/recovery.md#choose-your-case), or [acknowledge an intended loss](../operate/diagnosis.md#acknowledge-an-intended-loss-of-data).',
  },
  dataDiffers: {
    subject: 'data',
    meaning: 'A member holds different data than the others.',
    evidence:
      'At the same zxid, its digest, number of znodes, number of ephemerals or data size differs three times in a row. Or digest mismatches keep rising.',
    severity: critical,
    more: 'The problem names the member that fewer others agree with. **The majority can be wrong**, so follow [One damaged member](../operate/recovery.md#one-damaged-member). See also the [limits of the comparison](../operate/diagnosis.md#limits).',
  },
  duplicateId: {
    subject: 'ensemble',
    meaning: 'Several addresses report the same server id, so together they have one vote.',
    severity: 'Warning, or critical if they are different processes.',
    causes: ['detectors/members/identities.ts', 'duplicateIdProblem'],
  },
  crashLoop: {
    subject: 'outages',
    meaning: 'A member keeps restarting, or the members keep restarting in turn.',
    evidence: 'It started three times, with at most six minutes between starts.',
    severity: `${byAbsence} If several members restart in turn, it stays a warning.`,
    values: { start: 'compare' },
    cases: { 'One member': { whose: 'member' }, 'Several members': { whose: 'console', start: 'start' } },
    causes: ['detectors/members/hypotheses.ts', 'exitCauses'],
    more: recovery,
  },
  memberDown: {
    subject: 'outages',
    meaning: 'A member does not answer, and nothing shows that it still works.',
    severity: byAbsence,
    values: { start: 'compare' },
    causes: quietCauses,
    more: recovery,
  },
  notJoined: {
    ...idleMember,
    meaning: 'A member is running, but has not joined the others since it started.',
  },
  notServing: {
    ...idleMember,
    meaning: 'A member has left the quorum without a restart, or a standalone server does not serve yet.',
  },
  memberStalled: {
    subject: 'outages',
    meaning: 'One member answers four-letter words, but its requests or its disk hang.',
    evidence:
      'Its zxid has not changed for 12 seconds while requests wait, or it applies writes without an fsync.',
    severity: critical,
    cases: { 'Requests wait': {}, 'Its disk hangs': { of: 'disk' } },
    causes: ['detectors/clients/stalled-requests.ts', 'ofMember'],
  },
  outOfReach: {
    subject: 'outages',
    meaning: 'The console cannot reach a member that is running.',
    severity: warning,
    cases: {
      'The leader counts it': {},
      'The console has a session there': { known: 'session' },
      Otherwise: { known: 'no' },
    },
    causes: ['detectors/members/hypotheses.ts', 'whyQuiet', 'directCauses'],
  },
  clientsAhead: {
    subject: 'access',
    meaning: 'Members refuse clients that have seen a newer zxid.',
    evidence:
      "Five refusals over 10 seconds in a [member's log](../operate/logs.md), or connect requests that lead to no session for 20 seconds.",
    severity: 'Warning, or critical if it is certain and no client is connected.',
    values: { sure: 'yes' },
    causes: ['detectors/clients/admission.ts', 'clientsAhead'],
  },
  noSessions: {
    subject: 'access',
    meaning: 'A member serves, but gives the console no session.',
    evidence:
      'The latency probe fails for 20 seconds, the console has had no session for two minutes, or only this member rejects its login.',
    severity: warning,
    causes: ['detectors/clients/admission.ts', 'noSessions'],
  },
  unlistedDown: {
    subject: 'ensemble',
    meaning:
      'Voters that the connection string omits, or that are behind a shared address, are not in sync with the leader.',
    evidence:
      "The leader has not counted them for 20 seconds. This needs the leader's `mntr` or AdminServer.",
    severity: 'Warning, or critical after [five minutes](../operate/alerts.md#severity).',
  },
  twoQuorums: {
    subject: 'ensemble',
    meaning:
      'Two sets of members can each elect a leader, because their [server lists](../operate/diagnosis.md#server-lists) differ. Growing from three to five voters in one step causes this.',
    severity: warning,
  },
  neededVoter: {
    subject: 'ensemble',
    meaning:
      'Writes can stop if the named member fails, because the [server lists](../operate/diagnosis.md#server-lists) differ. A rolling restart waits before that member.',
    severity: warning,
    values: { known: 'yes' },
  },
  notInEnsemble: {
    subject: 'ensemble',
    meaning:
      'The connection string names a server that is not in the ensemble, for example after reconfig. This is not an outage.',
    severity: 'Warning, or a note while it still serves.',
    values: { connect: 'the one in the problem.' },
  },
  restartStopped: {
    subject: 'ensemble',
    meaning: 'A [rolling restart](../operate/restarts.md) stopped before its end.',
    severity: 'Warning, or a note if a user stopped it and no member is missing.',
  },
  loginFailed: {
    subject: 'access',
    meaning: "The console's own login to the members failed. The members may still look healthy.",
    severity: critical,
    cases: { Kerberos: { method: 'kerberos' }, 'Other methods': {} },
  },
  identityUnknown: {
    subject: 'ensemble',
    meaning:
      'The console cannot determine whether the cluster is an ensemble that it already knows. Backups and recording may be paused.',
    evidence:
      'No member has answered at a new address, the root is empty or closed, or it may be a restored copy.',
    severity: warning,
    values: { reason: 'mayBeCopy' },
    more: 'See [Moving clusters](../deploy/configuration.md#change-a-clusters-address-or-id).',
  },
  slowConsole: {
    subject: 'speed',
    meaning: 'All members respond slowly to the console. Other clients may be unaffected.',
    evidence: 'Most recent probes of every member take at least 100 ms.',
    severity: "Warning, or a note if the console's own host is busy.",
    advice:
      "The problem shows the load of the console's host. If that host is not busy, check the network between the console and the members, and the CPU of the members.",
  },
  largeSession: {
    subject: 'clients',
    meaning: 'One session owns so many ephemeral znodes that its end can stop the ensemble.',
    evidence:
      'Their paths reach 70% of `jute.maxbuffer`. This is not checked if there are more than 200,000 ephemerals.',
    severity: 'Warning, or critical at 100%. A note if these members can end such a session.',
    values: { affected: 'yes' },
  },
  heavyReads: {
    subject: 'clients',
    meaning: 'Clients keep reading large values or child lists.',
    evidence: 'In `mntr`, a member keeps sending at least 3 MB per second in large responses.',
    severity:
      'Note. A warning if requests on that member take 100 ms, unless `slowReads` or `slowWrites` reports that.',
  },
  passingSessions: {
    subject: 'clients',
    meaning: 'Clients open and close many short sessions.',
    evidence: 'In `mntr`, a member has had at least 5 short sessions per second for 15 seconds.',
    severity: 'Note, or a warning from 20 per second or if requests on that member take 100 ms.',
  },
  repeatedElections: {
    subject: 'ensemble',
    meaning: 'The ensemble keeps electing a leader.',
    evidence: 'Three elections within 15 minutes that no restart or reconfig explains.',
    severity: warning,
    causes: ['detectors/members/stability.ts', 'repeatedElections'],
  },
  recurringStalls: {
    subject: 'speed',
    meaning: 'Requests stall again and again, although the cluster works in between.',
    evidence: 'Twice within 150 seconds, a request waits for 3 seconds or a member does not answer.',
    severity:
      'Warning. Critical if sessions expire in the stalls, or if writes stall for a third of the time.',
    cases: {
      'A member pauses': { why: 'paused' },
      'A disk stalls': { why: 'disk' },
      'The cause is unknown': {},
    },
    causes: ['detectors/clients/recurring-stalls.ts', 'hypothesesOf'],
  },
  recentOutage: {
    subject: 'outages',
    meaning: 'The cluster works again after an outage.',
    evidence:
      'Its [downtime](../operate/diagnosis.md#availability) in the last five minutes is at least 20 seconds, or has three stalls.',
    severity: note,
  },
  slowDisk: {
    subject: 'speed',
    meaning: "One member's transaction log is on a slow disk.",
    evidence: 'Its fsyncs keep averaging at least 100 ms, and three times as long as on the other members.',
    severity: bySlowness,
  },
  slowNetwork: {
    subject: 'speed',
    meaning: 'A member answers the console slowly, although its own latency is low.',
    evidence: 'Six successive probes have about the same delay of at least 100 ms.',
    severity: 'Warning, or a note for an observer.',
  },
  hangs: {
    subject: 'speed',
    meaning: 'A member responds late, or pauses.',
    evidence: 'Three probes in a minute take 100 ms, while another member answers quickly.',
    severity: bySlowness,
    causes: ['detectors/clients/late-answers.ts', 'hangingMember'],
  },
  slowWrites: {
    subject: 'speed',
    meaning: "Writes are slow, and no single member's disk or pause explains it.",
    evidence:
      'They keep averaging at least 100 ms, in `mntr` or the [latency probe](../operate/latency.md#slow-writes).',
    severity: bySlowness,
    causes: ['detectors/clients/slow-requests.ts', 'withSharedCause'],
  },
  slowReads: {
    subject: 'speed',
    meaning: 'Reads on a member are slow.',
    evidence: 'They keep averaging at least 100 ms in `mntr`.',
    severity: bySlowness,
  },
  memberBehind: {
    subject: 'data',
    meaning: 'A member serves, but lags behind the others.',
    evidence: 'It lacks transactions that are older than 10 seconds.',
    severity: warning,
  },
  filesNearLimit: {
    subject: 'growth',
    meaning: 'A member may soon be unable to open files or accept connections.',
    evidence: 'It reports at least 85% of its limit of open files.',
    severity: critical,
  },
  watchStorm: {
    subject: 'clients',
    meaning: 'A member sends very many watch notifications.',
    evidence: 'Its counters keep showing at least 2,000 per second.',
    severity: warning,
  },
  clientsGone: {
    subject: 'access',
    meaning: 'Nearly all connections have suddenly gone, although the members serve the console.',
    evidence:
      'Of at least five clients, four fifths go within 90 seconds. The connection string must list every member.',
    severity: 'Note. A warning if long-lived clients expired, or have all been gone for two minutes.',
    causes: ['detectors/clients/missing-clients.ts', 'hypothesesOf'],
    more: 'It ends when two fifths of the clients are back, or after 15 minutes. If long-lived clients expired or are all gone, it lasts for up to a day.',
  },
  hostAtLimit: {
    subject: 'access',
    meaning: 'One host has all the connections that `maxClientCnxns` allows.',
    evidence: '`cons` or the AdminServer lists them.',
    severity:
      'Warning. A note if the members count rejected connections, because `refusesClients` then follows.',
  },
  refusesClients: {
    subject: 'access',
    meaning: 'A member rejects connections because of `maxClientCnxns`, `maxCnxns` or throttling.',
    evidence:
      'Its count of rejected connections rises, or its [log](../operate/logs.md) has five refusals over 10 seconds.',
    severity: warning,
    causes: ['detectors/clients/admission.ts', 'refusesClients'],
  },
  breakingConnections: {
    subject: 'access',
    meaning: 'Clients keep losing their connections, and reconnect with the same session.',
    evidence:
      'One session had several connections in turn, or `mntr` has shown 10 reconnects per minute for 45 seconds.',
    severity: 'Warning if the console can name a client, and otherwise a note.',
    causes: ['detectors/clients/clients.ts', 'breakingConnections'],
  },
  expiringSessions: {
    subject: 'access',
    meaning: 'Sessions keep expiring.',
    evidence: 'In `mntr`, sessions expired three times within ten minutes.',
    severity: 'Warning if successive sessions of one host expired, and otherwise a note.',
    causes: ['analysis/expiring-sessions.ts', 'expiringSessions'],
  },
  failedHandshakes: {
    subject: 'access',
    meaning: 'Clients and a member do not agree on TLS.',
    evidence: 'The member counts at least 20 failed handshakes in a minute.',
    severity: note,
  },
  refusedLogins: {
    subject: 'access',
    meaning: 'A member rejects logins, or closes the sessions of clients that do not log in.',
    evidence:
      'Its count of failed logins keeps rising, or its [log](../operate/logs.md) has five refusals over 10 seconds.',
    severity: 'Warning if clients lack a required login or no client is connected, and otherwise a note.',
    causes: ['detectors/clients/admission.ts', 'refusedLogins'],
  },
  deadlock: {
    subject: 'clients',
    meaning: 'Clients wait for locks that they hold against each other.',
    severity: warning,
  },
  ownerlessLock: {
    subject: 'clients',
    meaning: 'Clients wait for a lock that is never released.',
    severity: warning,
  },
  stuckLock: {
    subject: 'clients',
    meaning: 'One client holds a lock for unusually long, and others wait.',
    evidence: 'A client has waited 50 seconds and three times the usual hold time.',
    severity: 'Warning, or a note if the waiting clients may be standbys.',
  },
  stuckQueue: {
    subject: 'clients',
    meaning: 'Clients add entries to a queue, but nobody consumes them.',
    evidence: 'Persistent sequential znodes keep arriving, and the oldest has waited for a minute.',
    severity: 'Note, or a warning after 10 minutes.',
  },
} satisfies Readonly<Record<string, ProblemDescription>>;
