/** Texts that all lenses share. Each lens has its own texts in its folder (lib/lenses). */
export const lenses = {
  title: 'Applications',
  filter: 'Filter by name or path',
  scan: 'Scan now',
  scanned: 'The last scan was at {time}.',
  readAt: 'Its znodes were read at {time}.',
  znode: 'Show znode',
  summary: {
    wrong:
      '{count, plural, one {# of {total, number} has problems} other {# of {total, number} have problems}}',
    unread: '{count, number} of {total, number} could not be read',
    pending: 'Checking {count, number} of {total, number}…',
    good: '{total, plural, one {# application, no problems} other {# applications, no problems}}',
  },
  open: 'Show all',
  others: '{count, plural, one {# more application} other {# more applications}}',
  none: 'No applications found',
  noneVisible: 'No applications are visible to you',
  known: 'The console recognises these applications by their znodes: {names}.',
  method: 'The console scans the tree regularly, but not below znodes with more than 1,000 children.',
  reading: 'Scanning the tree for applications. This can take up to 30 seconds.',
  healthy: 'No problems found.',
  pending: 'Checking whether a possible problem persists…',
  findings: 'Problems and notes',
  warnings: 'Effects on applications',
  since: 'since',
  command: 'command',
  dataLoss: 'This command can lose data.',
  tree: 'Show in tree',
  changes: 'Show changes',
  shown: '{shown, number} of {total, number}',
  partial: {
    problems: 'You can read only part of this cluster. Problems that involve other znodes are hidden.',
    checks:
      'You can read only part of this cluster. Checks that also read other znodes are hidden, and may be failing.',
    applications:
      'You can read only part of this cluster. An application is listed only if you can read all of its znodes.',
    permissions: 'Show my permissions',
  },
  tones: {
    danger: 'Problem',
    warn: 'Warning',
    note: 'Note',
    unread: 'Not read',
    pending: 'Checking',
    good: 'No problems',
  },
};
