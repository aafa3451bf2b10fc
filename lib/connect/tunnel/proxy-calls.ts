import { parseSshTarget, type SshTarget } from '@/lib/base/ssh-target';
import { defaultSshSettings } from '@/lib/config/tunnel-schema';
import { type Directive, DirectiveError, parseDirective } from './config-lines';
import type { SshOptions } from './config-options';
import { type ConfigFile, configFiles, type SshCall } from './config-reader';

/** Converts `ProxyJump`, and a `ProxyCommand` that only calls `ssh`, to jump hosts. */

/** Each jump host but the first is reached through the one before it, whatever its own configuration says. */
export const chainOf = (targets: readonly SshTarget[], files: readonly ConfigFile[]): SshCall[] =>
  targets.map((target, index) => ({ target, files, presets: [], hasJump: index > 0 }));

function targetOf(proxy: Directive, text: string): SshTarget {
  const target = parseSshTarget(text.replace(/\[([\w.-]+)\]/, '$1').replace(/\/$/, ''));
  if (target === null) throw new DirectiveError(proxy, 'must name each host as user@host:port');
  return target;
}

const flagsWithoutEffect = 'AaCKkNqTvXxY';
const flagKeywords: Readonly<Record<string, string>> = {
  b: 'BindAddress',
  c: 'Ciphers',
  i: 'IdentityFile',
  J: 'ProxyJump',
  l: 'User',
  m: 'MACs',
  p: 'Port',
};

interface CommandLine {
  readonly flags: (readonly [letter: string, value: string])[];
  /** The host, and then the remote command. */
  readonly operands: string[];
}

/** `ssh` takes flags before and after the host. Returns null for a flag that is not supported. */
function commandLineOf(words: string[]): CommandLine | null {
  const line: CommandLine = { flags: [], operands: [] };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!word.startsWith('-') || line.operands.length > 1) {
      line.operands.push(word);
      continue;
    }
    const [, letter = '', attached] = new RegExp(`^-[${flagsWithoutEffect}]*(.?)(.*)$`).exec(word)!;
    if (letter === '') continue;
    const value = attached || words.shift();
    if (value === undefined || !(letter in flagKeywords || 'FoW'.includes(letter))) return null;
    line.flags.push([letter, value]);
  }
  return line;
}

/** Reads `ssh -W %h:%p HOST` and `ssh HOST nc %h %p`. Returns null for any other command. */
function sshCommandOf(proxy: Directive, options: SshOptions): SshCall | null {
  const words = proxy.args.filter((word, at) => !(at === 0 && word === 'exec') && word !== '2>/dev/null');
  if (!/(^|[/\\])ssh(\.exe)?$/.test(words.shift() ?? '')) return null;
  if (words.some((word) => /[;&|<>`()]|\$(?!\{\w+\})/.test(word))) return null;
  const line = commandLineOf(words);
  const [host, ...command] = line?.operands ?? [];
  if (line === null || host === undefined) return null;
  const flag = (wanted: string) => line.flags.findLast(([letter]) => letter === wanted)?.[1];
  const isForward = /^(%h|\[%h\]):%p$/.test(flag('W') ?? '') && command.length === 0;
  const isNetcat = /^(exec )?(\S*\/)?(nc|ncat|netcat)( -[qw] ?\d+)* %h %p$/.test(command.join(' '));
  if (!isForward && !(isNetcat && flag('W') === undefined)) return null;
  const presets = line.flags.flatMap(([letter, written]): Directive | [] => {
    if (letter === 'W' || letter === 'F') return [];
    const value = options.expand(proxy, written);
    if (letter === 'o') return parseDirective(value, proxy.place) ?? [];
    const name = flagKeywords[letter]!;
    return { name, keyword: name.toLowerCase(), args: [value], place: proxy.place };
  });
  // The inner `ssh` does not inherit `-F`.
  const named = flag('F');
  const config = named === undefined ? defaultSshSettings.config : options.path(proxy, named);
  const target = targetOf(proxy, options.expand(proxy, host));
  return { target, files: configFiles(named === 'none' ? null : config), presets, hasJump: false };
}

export function proxyCalls(proxy: Directive, options: SshOptions, files: readonly ConfigFile[]): SshCall[] {
  if (proxy.keyword === 'proxyjump') {
    const hosts = options.expand(proxy, proxy.args.join(' ').replace(/#.*/, '')).split(',');
    return chainOf(
      hosts.map((text) => targetOf(proxy, text)),
      files,
    );
  }
  const call = sshCommandOf(proxy, options);
  if (call !== null) return [call];
  throw new DirectiveError(
    proxy,
    `is supported only as "ssh -W %h:%p HOST", because the console runs no commands; give ${options.target.host} a ProxyJump, or use socks5`,
  );
}
