import { type Member, memberName, parseConnectionString } from '@/lib/base/connection-string';

/** The URL of each member's HTTP endpoint. It has `{host}`, and one port, or one for each member: `{host}:8081,8082`. */

const portList = /^(https?:\/\/[^/]*:)(\d+(?:,\d+)+)(?=\/|$)/;

/** Returns the ports of a URL that lists several, and otherwise none. */
export const listedPorts = (url: string): string[] => portList.exec(url)?.[2]!.split(',') ?? [];

export const withPort = (url: string, port: string): string => url.replace(portList, `$1${port}`);

/** Explains why a URL's ports do not fit the members, or returns null. */
export function portCountFault(url: string | false | undefined, connect: string): string | null {
  const { length } = listedPorts(url || '');
  if (length === 0) return null;
  const connection = parseConnectionString(connect);
  if (typeof connection === 'string' || connection.members.length === length) return null;
  return `must have one port, or one for each address in connect (${connection.members.length}), but has ${length}`;
}

/** Returns the URL without a final slash, or null if the endpoint is turned off or the member has no port. */
export function memberUrlOf(url: string | null, members: readonly Member[], member: Member): string | null {
  if (url === null) return null;
  const name = memberName(member);
  const ports = listedPorts(url);
  const port = ports.length === 0 ? '' : ports[members.findIndex((one) => memberName(one) === name)];
  if (port === undefined) return null;
  return withPort(url, port).replaceAll('{host}', name.replace(/:\d+$/, '')).replace(/\/$/, '');
}
