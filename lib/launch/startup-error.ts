/** An expected startup failure, which is shown without a stack trace. */
export class StartupError extends Error {
  override readonly name = 'StartupError';
  /** start.mjs checks this flag, because it cannot import the class. */
  readonly expected = true;
}
