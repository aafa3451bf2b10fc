/**
 * For invariants of our own code only. Bad input becomes a typed error instead (JuteError, KeeperError, a configuration
 * error). A failed assertion means a bug, and ends the process.
 */

export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure';
}

export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message);
}
