// Replaces the placeholder base path with an actual one, for the console's HTTP server and for the build.
import { builtBasePath } from './built-base-path.ts';

/** Without a base path, a link to the root would be empty, which means the current page. So it becomes `/`. */
export function withPrefix(text: string, prefix: string) {
  const linked = prefix === '' ? text.replaceAll(`href="${builtBasePath}"`, 'href="/"') : text;
  return linked.replaceAll(builtBasePath, prefix);
}

/** Base paths are ASCII, so the bytes need no decoding as UTF-8, which is slow. */
export function bytesWithPrefix(bytes: Buffer, prefix: string) {
  return Buffer.from(withPrefix(bytes.toString('latin1'), prefix), 'latin1');
}
