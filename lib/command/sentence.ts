import { getSystemErrorMessage } from 'node:util';

/** Words for whatever a command throws. */

/** Returns, for example, `no space left on device`. */
export function systemReason(error: unknown): string {
  const { errno, message } = error as NodeJS.ErrnoException;
  return errno === undefined || errno >= 0 ? message : getSystemErrorMessage(errno);
}

export function sentenceOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  // A connection to a name with several addresses has no message of its own.
  if (error instanceof AggregateError && error.message === '') return sentenceOf(error.errors[0]);
  const { syscall, path, code = '' } = error as NodeJS.ErrnoException;
  if (syscall === undefined || !error.message.startsWith(`${code}: `)) return error.message;
  return `${path ?? 'A file'} cannot be used: ${systemReason(error)} (${code}).`;
}
