/** The `code` of an error in `--json`. */
export type RecoverErrorCode =
  | 'arguments'
  /** SOURCE cannot be read, or is not something that a build can use. */
  | 'source'
  /** A gap or damage precedes the point, or the point is outside of the source. */
  | 'unreachable'
  | 'out'
  | 'diskFull'
  | 'verification';

/** The message is for users. */
export class RecoverError extends Error {
  constructor(
    readonly code: RecoverErrorCode,
    message: string,
    readonly lastReachableZxid: bigint | null = null,
    /** The state at that zxid may have transactions that were never committed. */
    readonly isUncertain = false,
  ) {
    super(message);
  }
}
