import { z } from 'zod';

/** Why a member could not be read, or has no session with the console. `lib/i18n/en/faults.ts` has the sentence of each. */
export const faultKind = z.enum([
  'refused',
  'noAddress',
  'lookupFailed',
  'noRoute',
  'unreachable',
  'notDialled',
  'hop',
  'notAccepted',
  'hangs',
  'closesPlain',
  'closesTls',
  'noTls',
  'certificate',
  'ownCertificate',
  'weakTls',
  'speaksHttp',
  'speaksTls',
  'speaksSsh',
  'foreignBytes',
  'foreignText',
  'notServing',
  'notServingWord',
  'wordRefused',
  'keeperLacks',
  'keeperRefuses',
  'consoleBusy',
  'firstReading',
  'closed',
  'closedEarly',
  'silent',
  'unanswered',
  'noSession',
  'sessionEnded',
  'expired',
  'behind',
  'seeksWritable',
  'noLocalSessions',
  'notReached',
  'notReachedInTime',
  'credentials',
  'saslRefused',
  'noSasl',
  'loginRequired',
  'ticketRefused',
  'noKerberos',
  'kerberosFailed',
]);
export type FaultKind = z.infer<typeof faultKind>;

/** An English `fault` or `message` as data, from which the pages write it in their language. */
export const faultCode = z.object({
  code: faultKind,
  /** `host:port`, followed by the IP address in parentheses if a connection to a host name failed. */
  member: z.string().optional(),
  /** What the code's sentence quotes: milliseconds, four-letter words, or an error of the operating system. */
  detail: z.string().optional(),
  /** For `hop`: the failure of the jump host or proxy. */
  text: z.object({ en: z.string(), zh: z.string() }).optional(),
});
export type FaultCode = z.infer<typeof faultCode>;
