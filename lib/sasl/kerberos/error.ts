/** A Kerberos failure. The message names the expected and the actual value, and has no final period. */
export class KerberosError extends Error {
  override readonly name = 'KerberosError';

  constructor(
    message: string,
    readonly reason: KerberosReason,
    /** The KDC's error code (RFC 4120). */
    readonly code: number | null = null,
  ) {
    super(message);
  }
}

export type KerberosReason =
  /** A file cannot be read, or lacks the required content. */
  | 'file'
  /** No KDC is known or none answers. */
  | 'unreachable'
  | 'unknownClient'
  | 'unknownService'
  | 'wrongKey'
  | 'encryptionType'
  | 'clock'
  /** A ticket or an account has expired. */
  | 'expired'
  | 'replay'
  /** A ticket for another service. */
  | 'foreign'
  | 'refused'
  /** The peer sent an invalid Kerberos message. */
  | 'malformed';

export const sanitizePeerText = (text: string): string => text.slice(0, 200).replace(/[^\x20-\x7e]/g, '?');

/** `2026-01-31 12:00:00 UTC`. */
export const formatKerberosTime = (seconds: number): string =>
  `${new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

/** `6 min 5 s`, `3 h 2 min`. */
export function formatKerberosSpan(seconds: number): string {
  const whole = Math.round(Math.abs(seconds));
  if (whole < 60) return `${whole} s`;
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  if (whole < 172_800) return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
  return `${Math.floor(whole / 86_400)} days`;
}
