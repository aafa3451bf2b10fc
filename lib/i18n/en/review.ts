export const review = {
  details: 'Details',
  incomplete: 'The warnings could not be loaded. You can continue without them.',
  syntax: '{count, plural, one {# value has} other {# values have}} invalid syntax:',
  exposed:
    '{parent} is protected, but {count, plural, one {the ACL of # new znode lets} other {the ACLs of # new znodes let}} everyone {permission, select, READ {read} other {write}}.',
  unprotectable: 'The console cannot use the parent’s ACL for {count, number} of them.',
  parentAcl: 'Use the ACL of {parent}',
  ownAcl: 'Leave open',
} as const;
