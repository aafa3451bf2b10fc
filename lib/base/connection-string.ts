import { copiedConnection } from './copied-connection';

/**
 * A ZooKeeper connection string: `host:port,host:port/chroot`. IPv6 addresses are in brackets. The port defaults to
 * 2181, as in Apache's clients. Other programs' formats are accepted too (`copied-connection.ts`).
 */

export interface Member {
  readonly host: string;
  readonly port: number;
}

export interface ConnectionString {
  readonly members: readonly Member[];
  /** Empty, or an absolute path without a trailing slash. */
  readonly chroot: string;
}

export const membersMax = 100;
const defaultPort = 2181;
const memberPattern = /^(?:\[([0-9A-Fa-f:.%]+)\]|([A-Za-z0-9._][A-Za-z0-9._-]*))(?::(\d{1,5}))?$/;
/** Matches the value of a `server.N` line in zoo.cfg. */
const quorumPorts = /^([A-Za-z0-9._-]+):\d+:\d+(?::\w+)?$/;

/** The member's name everywhere: `host:port`, with brackets around an IPv6 address. */
export function memberName(member: Member): string {
  return member.host.includes(':') ? `[${member.host}]:${member.port}` : `${member.host}:${member.port}`;
}

function memberSyntaxError(text: string): string {
  const host = quorumPorts.exec(text)?.[1];
  if (host !== undefined)
    return `"${text}" has the ports that members use among themselves; write ${host} and the port for clients`;
  if (/^[0-9a-f]*:[0-9a-f.]*:[0-9a-f:.]*$/i.test(text))
    return `"${text}" is not host:port; write an IPv6 address in brackets, as in [::1]:${defaultPort}`;
  return `"${text}" is not host:port`;
}

/** Returns the member, or an error message. */
export function parseMember(text: string): Member | string {
  const match = memberPattern.exec(text);
  if (match === null) return memberSyntaxError(text);
  const port = match[3] === undefined ? defaultPort : Number(match[3]);
  if (port < 1 || port > 65_535) return `"${text}" has port ${port}, which is not between 1 and 65535`;
  return { host: (match[1] ?? match[2])!.toLowerCase(), port };
}

function chrootError(chroot: string): string | null {
  if (chroot.includes('//')) return `the chroot "${chroot}" holds an empty name (//)`;
  if (/(^|\/)\.{1,2}(\/|$)/.test(chroot)) return `the chroot "${chroot}" holds a relative name (. or ..)`;
  return null;
}

/** White space alone is a separator only if the next member has a port. */
const separator = /\s{0,99}[,;]\s{0,99}|\s{1,99}(?=[^\s,;]+:\d)/;

/** Matches the separator before the next member after a chroot. A znode name may have a comma, but rarely a port. */
const nextMember =
  /(?:[,;]\s{0,99}|\s{1,99})(?=(?:\[[0-9A-Fa-f:.%]+\]|[A-Za-z0-9._-]+):\d{1,5}(?:[/,;\s]|$))/;

/**
 * Converts `a:2181/app,b:2181/app` to `a:2181,b:2181/app`. Many tools expect the chroot after each member, but
 * ZooKeeper's clients only after the last. Returns an error message if the chroots differ.
 */
function withOneChroot(text: string): { readonly text: string } | string {
  const parts = text.split(nextMember);
  const slashes = parts.map((part) => part.indexOf('/'));
  if (slashes.slice(0, -1).every((slash) => slash < 0)) return { text };
  const hosts = parts.map((part, index) => (slashes[index]! < 0 ? part : part.slice(0, slashes[index])));
  const chroots = parts.map((part, index) =>
    slashes[index]! < 0 ? '' : part.slice(slashes[index]).replace(/\/+$/, ''),
  );
  const [first = ''] = chroots;
  if (chroots.every((chroot) => chroot === first)) return { text: hosts.join(',') + first };
  const corrected = hosts.join(',') + chroots.find((chroot) => chroot !== '')!;
  return `the chroot must appear only once, at the end: ${corrected}`;
}

/** Returns the connection, or an error message that never contains a password. With `isPasted`, a comment may follow. */
export function parseConnectionString(text: string, { isPasted = false } = {}): ConnectionString | string {
  const { text: plain, fault } = copiedConnection(text, isPasted);
  const connection = parsePlain(plain);
  if (fault === null) return connection;
  return typeof connection === 'string' ? fault : `${fault}; write ${formatConnectionString(connection)}`;
}

function parsePlain(text: string): ConnectionString | string {
  const whole = withOneChroot(text.trim());
  if (typeof whole === 'string') return whole;
  const trimmed = whole.text;
  const slash = trimmed.indexOf('/');
  const hosts = (slash < 0 ? trimmed : trimmed.slice(0, slash)).trimEnd();
  const chroot = slash < 0 ? '' : trimmed.slice(slash).replace(/\/+$/, '');
  const names = hosts.split(separator).filter((name) => name !== '');
  if (names.length === 0) return 'no member is named';
  if (names.length > membersMax)
    return `${names.length} members are named, at most ${membersMax} are allowed`;
  const fault = chrootError(chroot);
  if (fault !== null) return fault;
  const members: Member[] = [];
  for (const name of names) {
    const member = parseMember(name);
    if (typeof member === 'string') return member;
    if (members.some((other) => memberName(other) === memberName(member))) {
      return `${memberName(member)} is named twice`;
    }
    members.push(member);
  }
  return { members, chroot };
}

export function formatConnectionString(connection: ConnectionString): string {
  return connection.members.map(memberName).join(',') + connection.chroot;
}
