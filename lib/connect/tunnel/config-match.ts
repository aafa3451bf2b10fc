import { BlockList, isIP } from 'node:net';
import os from 'node:os';
import { type Directive, DirectiveError, withDirective } from './config-lines';
import type { SshOptions, Undecided } from './config-options';
import { localUser } from './ssh-files';
import { matchesPatterns } from './wildcard';

/** Evaluates the criteria of a `Match` line. */

interface Criterion {
  readonly name: string;
  readonly isNegated: boolean;
  readonly value: string;
}

const withoutValue = ['all', 'canonical', 'final'];
/** They need a shell, or facts about an `ssh` process. */
const undecidable = ['exec', 'version', 'command', 'sessiontype'];
const withValue = ['host', 'originalhost', 'user', 'localuser', 'localnetwork', 'tagged', ...undecidable];

export function criteriaOf(section: Directive): Criterion[] {
  const words = section.args.filter((word) => word !== '=');
  const criteria: Criterion[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, not, written = '', attached] = /^(!?)([^=]*)(?:=(.*))?$/s.exec(word)!;
    const name = written.toLowerCase();
    if (!withoutValue.includes(name) && !withValue.includes(name))
      throw new DirectiveError(section, `has the unknown criterion ${written}`);
    const value = withoutValue.includes(name) ? '' : attached || (words.shift() ?? attached);
    if (value === undefined) throw new DirectiveError(section, `has no value for ${written}`);
    criteria.push({ name, isNegated: not === '!', value });
  }
  if (criteria.length === 0) throw new DirectiveError(section, 'has no criterion');
  return criteria;
}

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

function hasAddressIn(networks: readonly string[]): boolean {
  const blocks = new BlockList();
  for (const network of networks) {
    const [address = '', bits] = network.split('/');
    if (isIP(address) === 0) throw new Error(`${network} is not a valid network`);
    if (bits === undefined) blocks.addAddress(address, familyOf(address));
    else blocks.addSubnet(address, Number(bits), familyOf(address));
  }
  return Object.values(os.networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .some(({ address }) => blocks.check(address, familyOf(address)));
}

function holds({ name, value }: Criterion, options: SshOptions): boolean {
  const patterns = value.split(',');
  const matchesHost = (host: string) => matchesPatterns(value.toLowerCase().split(','), host.toLowerCase());
  switch (name) {
    case 'all':
      return true;
    case 'host':
      return matchesHost(options.host);
    case 'originalhost':
      return matchesHost(options.target.host);
    case 'user':
      return matchesPatterns(patterns, options.user);
    case 'localuser':
      return matchesPatterns(patterns, localUser());
    case 'localnetwork':
      return hasAddressIn(patterns);
    case 'tagged': {
      const tag = options.text('tag');
      return tag === undefined ? value === '' : matchesPatterns(patterns, tag);
    }
    default:
      return options.finalHost !== null;
  }
}

/** A criterion that fails decides the section, even beside one that cannot be evaluated. */
export function sectionMatches(section: Directive, options: SshOptions): boolean | Undecided {
  let result: true | Undecided = true;
  for (const criterion of criteriaOf(section)) {
    if (undecidable.includes(criterion.name)) result = { section, criterion: criterion.name };
    else if (withDirective(section, () => holds(criterion, options)) === criterion.isNegated) return false;
  }
  return result;
}
