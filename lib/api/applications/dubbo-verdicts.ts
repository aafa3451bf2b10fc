/** What a Dubbo registry says about a consumer's reference, and why. The lens, the API and the page share these names. */

export const verdictStates = {
  /** A provider that is registered by interface matches. */
  byInterface: 'served',
  /** Only an instance matches, so the consumer must discover by application. */
  byApplication: 'served',
  /** An instance may match, but ZooKeeper does not store what it offers. */
  notStored: 'unknown',
  /** Instances are registered in a folder that the consumer may not read. */
  otherFolder: 'unknown',
  /** Dubbo selects providers that may reject the call, as for `*` if they have no version. */
  mayReject: 'unknown',
  /** The consumer also subscribes to another registry, which may serve it. */
  otherRegistry: 'unknown',
  /** The providers that match are disabled, but a rule may enable them. */
  overridden: 'unknown',
  unread: 'unknown',
  none: 'unserved',
  /** The version, group, classifier or protocol differs. */
  mismatch: 'unserved',
  disabled: 'unserved',
  route: 'unserved',
  /** The consumer runs Dubbo 2, and the providers register only by application. */
  level: 'unserved',
  /** The application runs, but no mapping leads to it. */
  mapping: 'unserved',
  /** The consumer names other applications with `provided-by`. */
  providedBy: 'unserved',
  /** The instances have no revision. */
  revision: 'unserved',
  /** The metadata of the instances does not list the interface. */
  notExported: 'unserved',
} as const;

export type VerdictReason = keyof typeof verdictStates;
export const verdictReasons = Object.keys(verdictStates) as VerdictReason[];

export const matchedFields = ['version', 'group', 'classifier', 'protocol'] as const;
export type MatchedField = (typeof matchedFields)[number];

export const ruleKinds = ['override', 'route', 'migration'] as const;
export type RuleKind = (typeof ruleKinds)[number];
