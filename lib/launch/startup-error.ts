/** An expected failure, whose message is complete advice. */
export class StartupError extends Error {
  override readonly name = 'StartupError';
}
