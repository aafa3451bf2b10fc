export const lenses = {
  notRead: 'This could not be read, because {why}.',
  uncheckedNext: 'It may have ended. Check that with the application’s own tools.',
  atLeast: '≥ {count}',
  noneRead: 'none in the part that was read',
  partial: '{value} (partly read)',
  missedEvents:
    'The connection was interrupted again. Changes in that time may be missing until the next full reading.',
  sessionsOff: 'The check for disconnected processes is off, because {why}.',
  unreadRoot: '{name} may use this znode. The console could not read its data at {root}.',
  partlyRead: 'Only {read, number} of {total, number} were read',
  rootBelow: '{name} stores its data at {root}. Deleting this znode deletes that data too.',
  command: '{next} {line}',
  destructiveCommand: '{next} (Warning: this command can lose data. {dataLoss}) {line}',
  aclUsed: '{name} uses these znodes in {root}. It fails if it loses access to them.',
} as const;
