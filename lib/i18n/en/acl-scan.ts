export const aclScan = {
  label: 'ACLs of the subtree',
  scope: { label: 'ACLs to show', znode: 'This znode', subtree: 'Subtree' },
  verdict: {
    running: 'Reading the ACLs…',
    empty: 'This subtree has no znodes that you can see.',
    skipped: 'Anyone can do everything, because the members ignore ACLs (skipACL).',
    open: 'Anyone can change {open, number} of {znodes, plural, one {# znode} other {# znodes}}.',
    openSoFar: 'Anyone can change at least {open, plural, one {# znode} other {# znodes}}.',
    exposed: 'Some protected znodes are at risk.',
    unread: 'No open znode was found, but some were not read.',
    parentUnread: 'No open znode was found, but deletion through a parent was not checked.',
    protected: '{znodes, plural, one {This znode is} other {All # znodes are}} protected from changes.',
  },
  overLimit:
    'This subtree has more than {max, number} znodes. Scanning all of it sends the members a request for each.',
  stopped: 'The scan ended early, so the counts are incomplete.',
  run: {
    progress: 'Progress of the scan',
    read: '{read, plural, one {# znode} other {# znodes}} read',
    readOf: '{read, number} of {total, number} znodes read',
  },
  stop: 'Stop',
  again: 'Scan again',
  scanAll: 'Scan whole subtree',
  export: 'Download CSV',
  revoke: 'Revoke from everyone…',
  addCheck: 'Alert on open znodes…',
  outdated: 'The tree may have changed since this scan. Scan again to see its current ACLs.',
  findings: {
    label: 'Findings',
    open: {
      title: '{count, plural, one {# znode is} other {# znodes are}} open to everyone.',
      help: 'Any client can change the value, the children or the ACL. The topmost are:',
    },
    openBelowProtected: {
      title: '{count, plural, one {# open znode has} other {# open znodes have}} a protected parent.',
      help: 'ACLs are not inherited.',
    },
    deletable: {
      title: 'Anyone can delete {count, plural, one {# protected znode} other {# protected znodes}}.',
      help: 'The parent’s ACL decides who can delete a znode.',
    },
    credentials: {
      title: 'Anyone can read {count, plural, one {# znode} other {# znodes}} with credentials.',
      help: 'Protect them, and then change the credentials.',
    },
    deletableOnceEmpty: {
      title:
        'Anyone can delete {count, plural, one {# protected znode once it has} other {# protected znodes once they have}} no children.',
      help: 'The parent is open.',
    },
    aclUnread: {
      title: 'The console may not read the {count, plural, one {ACL of # znode} other {ACLs of # znodes}}.',
      help: 'It needs the Read or Admin permission.',
    },
    childrenUnread: {
      title: 'The console cannot list the children of {count, plural, one {# znode} other {# znodes}}.',
      help: 'Znodes below them are not counted, and may be open.',
    },
    parentUnread: {
      title: 'The {count, plural, one {parent of # znode was} other {parents of # znodes were}} not checked.',
      help: 'A parent’s ACL may let anyone delete its children. Your roles, the ACL itself or the chroot hide it.',
    },
  },
  paths: {
    more: 'and {count, number} more',
    fewer: 'Show fewer',
    notListed: '{count, number} more are not listed',
  },
  groups: {
    title: '{count, plural, one {# ACL} other {# different ACLs}}',
    filtered:
      '{count, number} of {all, plural, one {# ACL} other {# ACLs}}, on {znodes, plural, one {# znode} other {# znodes}}',
    soFar: 'The first ACLs so far',
    filter: 'Filter by identity',
    filterHelp:
      'The filter shows ACLs that name the identity, or a range with its address. It also has the permissions of everyone on other znodes.',
    only: 'This scan lists only ACLs that match “{identity}”.',
    unlisted:
      'There are too many different ACLs to list those of {count, plural, one {# more znode} other {# more znodes}}. The findings include them. Enter an identity to scan for its ACLs.',
    scanIdentity: 'Scan for this identity',
    scanAll: 'Scan for all identities',
    more: 'Show more ({count, number} left)',
    znodes: '{count, plural, one {# znode} other {# znodes}}',
    open: 'Open',
    starts: 'Starts at',
    withHash: '{name} (hash {mark})',
    change: 'Grant or revoke for {name}…',
    entries: 'Entries: {entries}',
    byAdmin: 'With the Admin permission, a client can grant itself all others.',
  },
  notes: {
    partial: 'Only the znodes that your roles let you read are counted.',
    enforcement: 'This summary assumes that the members enforce ACLs. With skipACL=yes, they do not.',
  },
} as const;
