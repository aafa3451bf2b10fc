import fs from 'node:fs';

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
