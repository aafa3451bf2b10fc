/** The answer above the providers of a Dubbo interface. A cause with the count 0 is about the consumer of a pasted error. */
export const service = {
  label: 'Whether consumers have a provider',
  titles: {
    none: 'No provider is registered here',
    noneFor: 'No provider for <key></key>',
    unserved:
      '{total, plural, one {No provider for its consumer} other {No provider for {count, number} of # consumers}}',
    matches: '{count, plural, one {# provider matches} other {# providers match}} <key></key>',
    provided:
      '{count, plural, one {Provided by the application} other {Provided by # applications:}} {names}',
    unknown: 'ZooKeeper does not show whether every consumer has a provider',
    unknownFor: 'ZooKeeper does not show whether <key></key> has a provider',
    unread: 'The console cannot check whether there is a provider',
    unusable: 'No provider can be used',
  },
  served:
    '{count, plural, one {Its consumer has} =2 {Both consumers have} other {All # consumers have}} a matching provider.',
  noConsumers: 'No consumer is registered.',
  consumers: '{count, plural, one {# consumer is} other {# consumers are}} registered.',
  asks: '{count, plural, =0 {The consumer asks} one {# consumer asks} other {# consumers ask}} for {field} <values></values>.',
  asksUnset:
    '{count, plural, =0 {The consumer sets} one {# consumer sets} other {# consumers set}} no {field}.',
  also: '{count, plural, =0 {It asks} one {It asks} other {They ask}} for {field} <values></values>.',
  alsoUnset: '{count, plural, =0 {It sets} one {It sets} other {They set}} no {field}.',
  offered:
    '{hasOthers, select, true {The closest providers have {field}} other {The providers have}} <values></values>.',
  offeredUnset:
    '{hasOthers, select, true {The closest providers set no {field}} other {The providers set none}}.',
  unset: '(unset)',
  reasons: {
    none: '{count, plural, =0 {The consumer finds} one {# consumer finds} other {# consumers find}} no provider.',
    disabled:
      '{count, plural, =0 {The consumer matches} one {# consumer matches} other {# consumers match}} only providers that are disabled.',
    route:
      '{count, plural, =0 {The consumer is} one {# consumer is} other {# consumers are}} blocked by the routing rule <rule></rule>.',
    level:
      '{count, plural, =0 {The consumer runs} one {# consumer runs} other {# consumers run}} Dubbo 2, which does not see the instances of {names}. Set <code>register-mode=all</code> in the provider.',
    notStored:
      '{count, plural, =0 {The consumer} one {# consumer} other {# consumers}} can only be served by the instances of {names}. ZooKeeper does not store what they offer.',
    otherFolder:
      '{count, plural, =0 {The consumer} one {# consumer} other {# consumers}} may not see the instances of {names}. Dubbo 3.2 and later look for them in the registry’s group, and older releases in <code>/services</code>, unless <code>rootPath</code> is set.',
    mayReject: 'Dubbo selects them, but they may reject the call.',
    mapping:
      'The application {names} is running, but no mapping leads to it. A provider writes the mapping when it starts.',
    providedBy:
      '{count, plural, =0 {The consumer does} one {# consumer does} other {# consumers do}} not look for the application {names}.',
    otherRegistry:
      '{count, plural, =0 {The consumer also subscribes} one {# consumer also subscribes} other {# consumers also subscribe}} to another registry, which may serve the calls.',
    overridden: 'The providers that match are registered as disabled, but a rule may enable them.',
    revision: 'The instances of {names} have no revision, so consumers skip them.',
    notExported: 'The application {names} is running, but its metadata does not list this interface.',
  },
  ignoresDefaults:
    'Dubbo 2.7.6 to 2.7.8 ignores a provider’s <code>default.version</code> and <code>default.group</code>.',
  providedBy: 'The reference accepts only <values></values> (<code>provided-by</code>).',
  unread: {
    role: 'Your role does not cover all of its znodes, such as instances that register by application.',
    mask: 'A mask hides a znode that leads to its instances.',
    acl: 'An ACL does not let the console read all of its znodes.',
    limit: 'The console reached its size limit, and did not read all of its znodes.',
    chroot: 'Instances that register by application are outside the cluster’s chroot.',
    damaged: 'Some children are not in Dubbo’s format.',
  },
  unknownName:
    'This registry does not know the interface. Check its name, and the consumer’s registry address.',
  noInstance: 'The mapping names {names}, but no instance is registered.',
  left: 'The last one, <address></address>, left at <time></time>.',
  matchingLeft: 'The last matching provider, <address></address>, left at <time></time>.',
  leftBefore:
    'The last {isAny, select, true {one} other {matching provider}}, <address></address>, left between <since></since> and <time></time>.',
  elsewhere: {
    matching:
      'The registry <root></root> has a matching provider. A consumer sees only the providers of its own registry group.',
    other: 'The registry <root></root> has {count, plural, one {# provider} other {# providers}}.',
    unmatched:
      'The registry <root></root> has {count, plural, one {# provider, which does not match} other {# providers, but none matches}}.',
    lacking: 'The registry <root></root> has no matching provider, so a consumer that uses it fails.',
  },
  ownGroup: 'The consumer must use the registry group <values></values>.',
  unseen: {
    versions: 'ZooKeeper does not store which versions and groups its instances offer.',
    level:
      'Consumers on Dubbo 2 or with <code>FORCE_INTERFACE</code> do not see instances that register only by application.',
    step: 'A consumer with <code>FORCE_INTERFACE</code> does not see instances that register only by application.',
    others:
      'ZooKeeper cannot show whether the consumer reaches these addresses, uses this ensemble or has their protocol’s library. Nor does it show its tags, a local <code>FORCE_APPLICATION</code>, or rules that are stored elsewhere.',
  },
  rules: '{count, plural, one {A rule} other {# rules}} may apply:',
  more: 'and {count, number} more',
  moreCauses: 'Other consumers have further causes.',
  noneAtAll: 'No provider of any version or group is registered here.',
  noZnode: 'This znode does not exist. Dubbo creates it only for registration by interface.',
  published:
    'The likely cause is the version or group: they have published definitions only for <values></values>.',
  mayBeDisabled: 'A rule may disable these providers.',
  tagged: 'All providers have a tag. Calls without a tag skip them.',
  showUnserved:
    'Show the {count, plural, one {registered consumer} other {# registered consumers}} without a provider',
  outdated: 'This answer may be outdated.',
} as const;
