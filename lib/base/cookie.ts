/** Returns a cookie's value from a Cookie header, without decoding it. */
export function cookieValue(header: string | null | undefined, name: string): string | undefined {
  const cookies = (header ?? '').split(';').map((pair) => pair.trim());
  return cookies.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);
}
