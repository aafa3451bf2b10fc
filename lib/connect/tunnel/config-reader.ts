import { isIP } from 'node:net';
import path from 'node:path';
import { runningPlatform } from '@/lib/base/running-platform';
import type { SshTarget } from '@/lib/base/ssh-target';
import { lookup } from '@/lib/client/lookup';
import { defaultSshSettings } from '@/lib/config/tunnel-schema';
import { knownKeywords } from './config-keywords';
import { type Directive, DirectiveError, parseDirectives, withDirective } from './config-lines';
import { criteriaOf, sectionMatches } from './config-match';
import { SshOptions, type Undecided } from './config-options';
import { expandHome, globFiles, readIfExists } from './ssh-files';
import { matchesPatterns } from './wildcard';

/**
 * Reads the SSH configuration for one host, in the same passes as `ssh`. It never runs a command. The image has no
 * OpenSSH, so asking `ssh -G` would need a second reader, and two readers could choose different routes. `ssh -G` also
 * runs `Match exec`, and does not say which line set a value.
 */

export interface ConfigFile {
  readonly file: string;
  /** The folder of relative `Include` paths. */
  readonly folder: string;
}

/** The equivalent of an `ssh` command line. */
export interface SshCall {
  readonly target: SshTarget;
  readonly files: readonly ConfigFile[];
  /** They override the files, like `-o`. */
  readonly presets: readonly Directive[];
  /** Whether the caller has chosen a jump host, like `-J`. */
  readonly hasJump: boolean;
}

const includeDepthMax = 16;

/** As with `ssh -F`, a named file also replaces the system-wide one. */
export function configFiles(config: string | null): ConfigFile[] {
  if (config === null) return [];
  const own = { file: expandHome(config), folder: expandHome('~/.ssh') };
  if (config !== defaultSshSettings.config) return [own];
  const folder = runningPlatform() === 'win32' ? `${process.env.ProgramData}\\ssh` : '/etc/ssh';
  return [own, { file: path.join(folder, 'ssh_config'), folder }];
}

type Applies = boolean | Undecided;

class ConfigReader {
  readonly options: SshOptions;
  wantsFinalPass = false;

  constructor(private readonly call: SshCall) {
    this.options = new SshOptions(call.target);
    for (const preset of call.presets) this.take(preset, true);
  }

  pass(): void {
    for (const file of this.call.files) this.read(file, true, 0);
  }

  /** Like `ssh`, it also reads files that a section without a match includes: they may ask for a final pass. */
  private read({ file, folder }: ConfigFile, outer: Applies, depth: number): void {
    let applies = outer;
    for (const directive of parseDirectives(file, readIfExists(file) ?? '')) {
      if (directive.keyword === 'host' || directive.keyword === 'match')
        applies = this.enter(directive, outer);
      else if (directive.keyword !== 'include') this.take(directive, applies);
      else if (depth === includeDepthMax)
        throw new DirectiveError(directive, `is more than ${includeDepthMax} levels deep`);
      else
        withDirective(directive, () => {
          for (const included of this.includedBy(directive, folder, applies))
            this.read({ file: included, folder }, applies, depth + 1);
        });
    }
  }

  private includedBy(directive: Directive, folder: string, applies: Applies): string[] {
    return directive.args
      .filter((name) => applies !== false || !/%|\$\{/.test(name))
      .map((name) => this.options.path(directive, name))
      .flatMap((name) => globFiles(path.isAbsolute(name) ? name : `${folder}${path.sep}${name}`));
  }

  private enter(section: Directive, outer: Applies): Applies {
    const { options } = this;
    if (section.keyword === 'host')
      return matchesPatterns(section.args, options.finalHost ?? options.target.host) && outer;
    if (criteriaOf(section).some(({ name, isNegated }) => name === 'final' && !isNegated))
      this.wantsFinalPass = true;
    const inner = outer && sectionMatches(section, options);
    return inner === true ? outer : inner;
  }

  private take(directive: Directive, applies: Applies): void {
    if (knownKeywords.has(directive.keyword)) {
      if (applies !== false) this.options.add(directive, applies === true ? null : applies);
      return;
    }
    // A misspelled keyword may be meant to set a jump host, so it is an error in every section, as for `ssh`.
    const ignored = this.options.text('ignoreunknown')?.toLowerCase().split(',') ?? [];
    if (!matchesPatterns(ignored, directive.keyword))
      throw new DirectiveError(directive, 'is unknown; correct it, or list it in IgnoreUnknown');
  }
}

/** Returns the first `ProxyJump` or `ProxyCommand`. `ProxyJump none` does not turn off a later `ProxyCommand`. */
export function proxyOf(options: SshOptions): Directive | null {
  for (const keyword of ['proxyjump', 'proxycommand']) {
    const proxy = options.first(keyword);
    if (proxy !== undefined && proxy.args.join(' ').toLowerCase() !== 'none') return proxy;
  }
  return null;
}

const resolves = (name: string): Promise<boolean> =>
  new Promise((resolve) => lookup(name, {}, (error) => resolve(error === null)));

async function canonicalName(host: string, options: SshOptions): Promise<string> {
  const aliases = options.first('canonicalizepermittedcnames');
  if (aliases !== undefined && aliases.args[0]?.toLowerCase() !== 'none')
    throw new DirectiveError(aliases, 'is not supported');
  const isAbsolute = host.endsWith('.');
  const dotsMax = options.integer('canonicalizemaxdots', 0, 2 ** 31 - 1) ?? 1;
  if (!isAbsolute && host.split('.').length - 1 > dotsMax) return host;
  const domains = options.first('canonicaldomains')?.args.filter((domain) => !/^none$/i.test(domain)) ?? [];
  const names = isAbsolute ? [host] : domains.map((domain) => `${host}.${domain.replace(/\.$/, '')}.`);
  for (const name of names) if (await resolves(name.toLowerCase())) return name.slice(0, -1).toLowerCase();
  if (options.flag('canonicalizefallbacklocal', true)) return host;
  const fallback = options.first('canonicalizefallbacklocal')!;
  throw new DirectiveError(fallback, `is off, and ${host} is in none of the CanonicalDomains`);
}

/** Throws an error that names the directive, file and line. */
export async function readOptions(call: SshCall): Promise<SshOptions> {
  const reader = new ConfigReader(call);
  const { options } = reader;
  reader.pass();
  const host = options.host.toLowerCase();
  const mode = options.choice('canonicalizehostname', ['yes', 'no', 'always']) ?? 'no';
  const canonicalizes = mode === 'always' || (mode === 'yes' && !call.hasJump && proxyOf(options) === null);
  options.finalHost = canonicalizes && isIP(host) === 0 ? await canonicalName(host, options) : host;
  if (reader.wantsFinalPass || mode !== 'no') reader.pass();
  const refusal = options.first('refuseconnection');
  if (refusal !== undefined) throw new DirectiveError(refusal, `says: ${refusal.args.join(' ')}`);
  return options;
}
