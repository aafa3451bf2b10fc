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
  parentAcl: 'Use the ACL of {parent}',
  ownAcl: 'Leave open',
} as const;
