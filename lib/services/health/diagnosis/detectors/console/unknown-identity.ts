import type { ProblemDetector } from '../../facts/facts';

/** The console cannot determine whether the cluster is an ensemble that it knows. Pure. */
export const unknownIdentity: ProblemDetector<'identityUnknown'> = ({ openIdentity }) => {
  if (openIdentity === null) return [];
  const { since, reason, pausesWork } = openIdentity;
  const words = { reason, paused: pausesWork ? 'yes' : 'no' };
  return [
    {
      kind: 'identityUnknown',
      tone: 'warn',
      member: null,
      since,
      value: 1,
      against: null,
      isCertain: true,
      words,
    },
  ];
};
