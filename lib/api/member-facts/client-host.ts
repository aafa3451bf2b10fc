/** Returns the host of a client's address, such as `10.0.0.1:4711`, `[::1]:4711` or `::1`. */
export function clientHost(address: string): string {
  const bracketed = /^\[(.+)\](?::\d+)?$/.exec(address)?.[1];
  if (bracketed !== undefined) return bracketed;
  // Before version 14, Java appends the port to all eight groups of an IPv6 address without brackets.
  const parts = address.split(':');
  const hasPort = parts.length === 2 || (parts.length === 9 && !parts.includes(''));
  return hasPort ? parts.slice(0, -1).join(':') : address;
}
