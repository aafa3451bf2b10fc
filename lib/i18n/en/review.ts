export const review = {
  details: 'Details',
  incomplete: 'The warnings could not be loaded. You can continue without them.',
  syntax: '{count, plural, one {# value has} other {# values have}} invalid syntax:',
  exposed:
    '{parent} is protected. Without its ACL, everyone can {permission, select, READ {read} other {write}} new znodes below it.',
  unprotectable:
    'The console cannot use that ACL, so {count, plural, one {# znode stays} other {# znodes stay}} open.',
  parentAcl: 'Use the ACL of {parent}',
  ownAcl: 'Leave open',
} as const;
