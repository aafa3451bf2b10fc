import { isAscii } from 'node:buffer';
import { isatty } from 'node:tty';

/**
 * A Windows console decodes the bytes of a plain write in its own code page, such as GBK, which garbles UTF-8. Only
 * Node's streams convert them. Their writes block while the user selects text, so ASCII does not take this path.
 * Returns false if the caller must write the bytes itself.
 */
export function writeToWindowsConsole(fd: number, bytes: Buffer): boolean {
  if (process.platform !== 'win32' || isAscii(bytes) || !isatty(fd)) return false;
  (fd === 2 ? process.stderr : process.stdout).write(bytes);
  return true;
}
