/**
 * What failed: finding the host name's address, connecting to it, TLS, or the certificate of the other side, which this side does
 * not trust. `hop` is a jump host or proxy on the way.
 */
export type DialStep = 'hop' | 'name' | 'connection' | 'tls' | 'certificate';

/** A host name that leads elsewhere than when a connection last succeeded. */
export interface MovedName {
  readonly from: string;
  readonly to: string;
  /** Epoch milliseconds. */
  readonly since: number;
}

/** Why a connection could not be opened. */
export class DialFault extends Error {
  override readonly name = 'DialFault';

  constructor(
    message: string,
    readonly step: DialStep,
    /** As Node names it: `ECONNREFUSED`, `ENOTFOUND`, `ETIMEDOUT`, `CERT_HAS_EXPIRED`. */
    readonly code: string,
    /** The address that was tried; several are separated by commas. Null where the name has none, or the way does not know it. */
    readonly address: string | null,
    readonly moved: MovedName | null,
    options: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** By name, not by class: one process may hold this module twice, and errors cross between the copies. */
export const isDialFault = (error: unknown): error is DialFault =>
  error instanceof Error && error.name === 'DialFault';

export function dialFault(
  error: unknown,
  step: Exclude<DialStep, 'name'>,
  { address = null, moved = null }: Partial<Pick<DialFault, 'address' | 'moved'>> = {},
): DialFault {
  const { code = '', message, syscall } = error as NodeJS.ErrnoException;
  // One about several addresses has no text of its own.
  const text = message || (error instanceof AggregateError ? (error.errors[0] as Error).message : code);
  const failed = syscall === 'getaddrinfo' ? 'name' : step;
  return new DialFault(text, failed, code, address, moved, { cause: error });
}
