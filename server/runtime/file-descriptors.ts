import fs from 'node:fs';
import { withPhrase } from '@/lib/base/with-phrase';

/** Returns the soft limit on open file descriptors, or null without /proc. */
export function fileDescriptorLimit(): number | null {
  try {
    const limit = /^Max open files\s+(\d+)/m.exec(fs.readFileSync('/proc/self/limits', 'utf8'))?.[1];
    return limit === undefined ? null : Number(limit);
  } catch {
    return null;
  }
}

/** Returns the number of open file descriptors, or null without /proc. */
export function fileDescriptorsOpen(): number | null {
  try {
    // The listing itself uses one.
    return fs.readdirSync('/proc/self/fd').length - 1;
  } catch {
    return null;
  }
}

/** Apache's phrase for a connection that gets no file descriptor. */
export const noDescriptorPhrase = 'Error accepting new connection: Too many open files.';

/** The log line for an error of a listening socket, without its final period. */
export function acceptFailure({ code, message }: NodeJS.ErrnoException): string {
  const phrase = code === 'EMFILE' || code === 'ENFILE' ? noDescriptorPhrase : undefined;
  return withPhrase(phrase, `A connection was not accepted: ${message}`);
}
