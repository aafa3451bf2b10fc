export const lenses = {
  notRead: 'This could not be read: {why}',
  partlyRead: '{read, number} of {total, number} were read',
  rootBelow: '{name} keeps what it needs at {root}. It goes with this znode.',
  command: '{next} {line}',
  destructiveCommand: '{next} (Warning: this command can lose data. {dataLoss}) {line}',
} as const;
