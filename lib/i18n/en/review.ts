export const review = {
  details: 'Details',
  times: '({count, number} times)',
  inZnodes: 'in {count, plural, one {# znode} other {# znodes}}',
  inAtLeast: 'in at least {count, plural, one {# znode} other {# znodes}}',
  notShown: 'Change not shown',
  morePaths: 'and {count, number} more',
  otherChanges: 'Show the changes of {count, plural, one {# more znode} other {# more znodes}}',
  incomplete: 'The warnings could not be loaded. You can continue without them.',
  syntax: '{count, plural, one {# value has} other {# values have}} invalid syntax:',
  exposed:
    '{parent} is protected. Without its ACL, everyone can {permission, select, READ {read} other {write}} new znodes below it.',
  unprotectable:
    'The console cannot use that ACL, so {count, plural, one {# znode stays} other {# znodes stay}} open.',
  access: {
    title: 'Access changes for {count, plural, one {# znode} other {# znodes}}:',
    list: 'Access changes',
    more: 'Show {count, number} more',
    opened:
      '{count, plural, one {A protected znode is} other {# protected znodes are}} opened. Any client that can connect gets {what} without credentials.',
    unlisted:
      'On {count, plural, one {# znode} other {# znodes}}, further identities gain or lose access. Details has each ACL.',
    unknown:
      'The console may not read the whole ACL of {count, plural, one {# znode} other {# znodes}}, so other identities may gain or lose access there.',
  },
  otherAcls:
    'The source has other ACLs for {count, plural, one {# new znode} other {# new znodes}} than the target has for similar znodes.',
  parent: {
    title:
      'Access to {count, plural, one {# new znode differs from its} other {# new znodes differs from their}} parent:',
    list: 'Access compared with the parent',
    cannotRead: '{who} can read the parent, but not the new znodes',
    loses: '{who} has {what} only on the parent',
    gains: '{who} has {what} only on the new znodes',
    keeps: '{who} has {what}',
    unknown:
      'The console needs Admin on the parent to use its ACL. Without that, check that your applications can read {count, plural, one {the new znode} other {the # new znodes}}.',
  },
  parentAcl: 'Use the ACL of {parent}',
  relativeAcl: 'Use the ACLs of the target',
  ownAcl: 'Leave open',
  sourceAcl: 'Use the ACLs of the source',
} as const;
