export const lenses = {
  notRead: 'This could not be read: {why}',
  partlyRead: 'Only {read, number} of {total, number} were read',
  rootBelow: '{name} stores its data at {root}. Deleting this znode deletes that data too.',
  command: '{next} {line}',
  destructiveCommand: '{next} (Warning: this command can lose data. {dataLoss}) {line}',
  aclUsed: '{name} uses these znodes in {root}. It fails if it loses access to them.',
} as const;
