/** The value of a cookie in a request's Cookie header, as it was sent. */
export function cookieValue(header: string | null | undefined, name: string): string | undefined {
  const cookies = (header ?? '').split(';').map((pair) => pair.trim());
  return cookies.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);
}
