/** Texts that all lenses share. Each lens has its own texts in its folder (lib/lenses). */
export const lenses = {
  title: 'Systems',
  filter: 'Filter by name or path',
  read: 'read at',
  znode: 'Show znode',
  counts:
    '{wrong, plural, =0 {{count, plural, one {# system} other {# systems}} without problems} other {# of {count} with problems}}',
  open: 'Show details',
  others: '{count, plural, one {# more system} other {# more systems}}',
  none: 'No system was recognised',
  known:
    'The console recognises these systems by their znodes: {names}. It looks again every few minutes, and does not look below znodes with more than 1,000 children.',
  reading: 'The console reads the tree for the first time. This takes up to 30 seconds.',
  healthy: 'No problem was found.',
  findings: 'Problems and notes',
  warnings: 'Effects on other systems',
  since: 'since',
  command: 'command',
  dataLoss: 'This command can lose data.',
  tree: 'Open in Tree',
  changes: 'Show changes',
  session: 'session',
  shown: '{shown, number} of {total, number}',
  partial: {
    problems: 'You can read only part of this cluster. Problems that involve other znodes are hidden.',
    checks:
      'You can read only part of this cluster. Checks that also read other znodes are hidden, and may be failing.',
    applications:
      'You can read only part of this cluster. An application is listed only if you can read all of its znodes.',
    permissions: 'Show my permissions',
  },
  tones: { danger: 'Problem', warn: 'Warning', note: 'Note', unread: 'Not read', good: 'No problem' },
};
