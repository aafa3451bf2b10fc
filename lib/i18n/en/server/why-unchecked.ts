/** Why the console cannot check whether a problem is over. Each text follows "because". */
export const whyUnchecked = {
  notYet: 'the console has no current reading',
  notDiagnosed: 'the console cannot monitor the cluster',
  overloaded: 'the console is overloaded',
  replaced: 'another console has taken over',
  withheld: 'the console cannot read all that it needs',
  metric: 'the member no longer reports this metric',
  settings: 'the members do not report their configuration',
  sessions: 'the console has no current list of the sessions',
  comparedData: 'the members’ data could not be compared',
  comparison: 'the comparison fails or cannot read some znodes',
  notJudged: 'the check could not examine {path}',
  onlyCounted: 'more than {max, number} znodes fail the check',
  hidden: 'the console may not read {path}',
  tooLong: '{path} has too many children to list',
  notListed: 'the console cannot list the children of {path}',
} as const;
