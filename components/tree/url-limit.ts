/**
 * Limits lists in a page's URL. Proxies reject URLs above 8 KiB, which breaks a reload. Next also repeats the URL in a
 * header.
 */

const encodedMax = 2_000;

export function truncateForUrl(texts: readonly string[]): readonly string[] {
  let length = 0;
  const end = texts.findIndex((text) => (length += encodeURIComponent(text).length + 3) > encodedMax);
  return end < 0 ? texts : texts.slice(0, end);
}
