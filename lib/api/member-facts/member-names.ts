import { memberName, type Member } from '@/lib/base/connection-string';

/**
 * Derives the members' short names. No two addresses get the same name, and no name depends on a member's position.
 * Otherwise `zk2` for the second address could be `server.3`, and someone would restart the wrong one.
 */

export interface IdentifiedMember extends Member {
  /** The N of `server.N`, or null if it is unknown. */
  readonly serverId: string | null;
}

const defaultPort = 2181;
const shortLengthMax = 12;

const isHostName = (host: string): boolean => host !== 'localhost' && !/^[\d.]+$|:/.test(host);
const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length;

/** Drops shared words from the start of long names: `prod-kafka-zookeeper-0` becomes `zookeeper-0`. */
function withoutSharedStart(names: readonly string[]): readonly string[] {
  const words = new Set(names.map((name) => /^[^-.]+-(?=[a-z])/i.exec(name)?.[0]));
  const [word] = words;
  const isLong = names.length > 1 && names.some(({ length }) => length > shortLengthMax);
  if (word === undefined || words.size > 1 || !isLong) return names;
  return withoutSharedStart(names.map((name) => name.slice(word.length)));
}

/** Keeps the fewest labels that distinguish the hosts: `zk1` of `zk1.example.com`, and `zk.east` of `zk.east.example.com`. */
function shortHosts(hosts: readonly string[], labels = 1): readonly string[] {
  const names = hosts.map((host) => host.split('.', labels).join('.'));
  return areDistinct(names) ? withoutSharedStart(names) : shortHosts(hosts, labels + 1);
}

/** Returns the short name of each `host:port`: from its host if that is its own and has a name, or else from its id. */
export function shortMemberNames(listed: readonly IdentifiedMember[]): Record<string, string> {
  const members = [...new Map(listed.map((member) => [memberName(member), member])).values()];
  const isUnique = (all: readonly unknown[], one: unknown) => all.indexOf(one) === all.lastIndexOf(one);
  const allHosts = members.map(({ host }) => host);
  const hosts = allHosts.filter((host) => isHostName(host) && isUnique(allHosts, host));
  const short = shortHosts(hosts);
  const names = members.map((member) => {
    if (hosts.includes(member.host)) return short[hosts.indexOf(member.host)]!;
    // A single address may lead to any member, and a standalone server has no id.
    if (member.serverId !== null && members.length > 1) return `zk${member.serverId}`;
    return member.port === defaultPort && isUnique(allHosts, member.host) ? member.host : memberName(member);
  });
  return Object.fromEntries(
    members
      .map(memberName)
      .map((address, index) => [address, isUnique(names, names[index]) ? names[index]! : address]),
  );
}

/** A whole `host:port` that is not part of a URL, a path, a setting or a connection string. */
const addressPattern = /(?<![\w./=;@:-]|\d,)(?:\[[\w:.%]+\]|[\w.-]+):\d+(?![\w/]|[:,;][\w[])/g;

/** Replaces the members' addresses in a sentence. */
export const withMemberNames = (text: string, nameOf: (address: string) => string): string =>
  text.replace(addressPattern, nameOf);
