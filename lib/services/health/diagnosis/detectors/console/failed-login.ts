import type { ProblemDetector } from '../../facts/facts';

/** Probes need no login, so the members can look healthy while the console can read no znode. Pure. */
export const failedLogin: ProblemDetector<'loginFailed'> = ({ failedLogin: login }) => {
  if (login === null) return [];
  const { since, reason, method } = login;
  const words = { method, reason: reason?.replace(/\.$/, '') ?? 'no' };
  return [
    {
      kind: 'loginFailed',
      tone: 'danger',
      member: null,
      since,
      value: 1,
      against: null,
      isCertain: true,
      words,
    },
  ];
};
