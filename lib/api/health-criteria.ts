/** The criteria that must all be met before a cluster is called healthy. Browsers load this, so it has no schema. */

export const criterionNames = ['progress', 'agreement', 'stability', 'admission', 'tolerance'] as const;
export type CriterionName = (typeof criterionNames)[number];

export const criterionStates = ['met', 'failed', 'unchecked'] as const;
type CriterionState = (typeof criterionStates)[number];

/** The reasons that every criterion may have. */
const common = {
  /** A problem whose descriptor `fails` the criterion. */
  problem: 'failed',
  /** Some members have not been probed yet. */
  notRead: 'unchecked',
  /** No member is known to serve requests. */
  noService: 'unchecked',
} as const;

const progress = {
  writesCommit: 'met',
  probeCompletes: 'met',
  nothingWaits: 'met',
  requestsWait: 'unchecked',
  queueUnread: 'unchecked',
  otherQueuesUnread: 'unchecked',
} as const;

const agreement = {
  sameDigests: 'met',
  sameCounts: 'met',
  oneCopy: 'met',
  digestMissing: 'unchecked',
  noCommonZxid: 'unchecked',
  oneMemberRead: 'unchecked',
} as const;

const stability = {
  steadyLeader: 'met',
  noElections: 'met',
  epochUnread: 'unchecked',
  electionsUnclear: 'unchecked',
} as const;

const admission = {
  sessionsWait: 'failed',
  sessionOpened: 'met',
  clientsConnected: 'met',
  /** There are signs of refusals that are not, or not yet, a problem. */
  someRefused: 'unchecked',
  loginsRefused: 'unchecked',
  connectionsFell: 'unchecked',
  consoleRefused: 'unchecked',
  memberUnreached: 'unchecked',
  noSessionTried: 'unchecked',
} as const;

const tolerance = {
  listsAllow: 'met',
  /** Without a count of fsyncs, a leader whose disk hangs looks like any other. */
  disksAssumed: 'met',
  /** The release reports no server lists, so nothing could show more. */
  listsAssumed: 'met',
  singleServer: 'met',
  noSpareByDesign: 'met',
  noSpareVoter: 'failed',
  listsPending: 'unchecked',
  listsUnread: 'unchecked',
  votersUnverified: 'unchecked',
} as const;

/** The evidence, or why there is none, and the state that follows. Each key has a text below `overview.criteria.because`. */
export const criterionReasons = {
  ...common,
  ...progress,
  ...agreement,
  ...stability,
  ...admission,
  ...tolerance,
} as const satisfies Readonly<Record<string, CriterionState>>;
export type CriterionReason = keyof typeof criterionReasons;

export type Criteria = Readonly<
  Record<CriterionName, { readonly state: CriterionState; readonly because: CriterionReason }>
>;

/** These only say what the console cannot see. The other unchecked reasons are signs that something may be wrong. */
const unseen: ReadonlySet<CriterionReason> = new Set([
  'digestMissing',
  'noCommonZxid',
  'oneMemberRead',
  'epochUnread',
  'electionsUnclear',
  'noSessionTried',
  'listsPending',
  'listsUnread',
  'votersUnverified',
]);

/** Returns the unchecked criteria that keep a cluster from being green. */
export const criteriaInDoubt = (criteria: Criteria | undefined): CriterionName[] =>
  criteriaIn('unchecked', criteria).filter((name) => !unseen.has(criteria![name].because));

export const criteriaIn = (state: CriterionState, criteria: Criteria | undefined): CriterionName[] =>
  criterionNames.filter((name) => criteria?.[name].state === state);
