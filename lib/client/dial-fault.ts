/**
 * The step that failed: reaching a jump host or proxy (`hop`), resolving the host name, connecting, the TLS handshake,
 * or verifying the peer's certificate.
 */
export type DialStep = 'hop' | 'name' | 'connection' | 'tls' | 'certificate';

/** A host name whose address has changed since the last successful connection. */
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
    /** Node's error code, such as `ECONNREFUSED`, `ENOTFOUND`, `ETIMEDOUT` or `CERT_HAS_EXPIRED`. */
    readonly code: string,
    /** The addresses tried, comma-separated. Null if the name has none, or the transport does not know them. */
    readonly address: string | null,
    readonly moved: MovedName | null,
    options: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** Compares the name, not the class, because a process may load this module twice. */
export const isDialFault = (error: unknown): error is DialFault =>
  error instanceof Error && error.name === 'DialFault';

export function dialFault(
  error: unknown,
  step: Exclude<DialStep, 'name'>,
  { address = null, moved = null }: Partial<Pick<DialFault, 'address' | 'moved'>> = {},
): DialFault {
  const { code = '', message, syscall } = error as NodeJS.ErrnoException;
  // The AggregateError for several addresses has no message.
  const text = message || (error instanceof AggregateError ? (error.errors[0] as Error).message : code);
  const failed = syscall === 'getaddrinfo' ? 'name' : step;
  return new DialFault(text, failed, code, address, moved, { cause: error });
}
