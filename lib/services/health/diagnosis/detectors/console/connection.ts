import { faultCodeOf, localizeFault } from '@/lib/services/core/four-letter/fault-codes';
import type { ProblemDetector } from '../../facts/facts';

/** Probes need no login, so the members can look healthy while the console can read no znode. Pure. */
export const failedLogin: ProblemDetector<'loginFailed'> = ({ failedLogin: login }) => {
  if (login === null) return [];
  const { since, reason, method } = login;
  const code = faultCodeOf(reason);
  const words = {
    method,
    reason: reason?.replace(/\.$/, '') ?? 'no',
    ...(code && { reasonZh: localizeFault(code).zh.replace(/。$/, '') }),
  };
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
