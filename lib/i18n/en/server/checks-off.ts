/** Why a check that needs a list from the members does not run. Each text follows "because". */
export const checksOff = {
  sessions:
    'listing {connections, plural, one {# connection} other {# connections}} and {ephemerals, number} ephemeral znodes takes about {size}, and the limit is {limit}',
  connections: 'listing {connections, number} connections takes about {size}, and the limit is {limit}',
  watches: 'listing {watches, number} watches takes about {size}, and the limit is {limit}',
  measured: 'the last list of the sessions had {size}, and the limit is {limit}',
  ephemerals: 'the cluster has {count, number} ephemeral znodes, and the limit is {limit, number}',
  truncated: 'a member’s reply to {word} exceeds the limit of {limit}',
  refused: 'the members do not allow the four-letter word {word}',
  unanswered: 'a member did not answer {word}',
  incomplete: 'the console may not know all members',
  quotas: 'the last reading of the quotas failed',
} as const;
