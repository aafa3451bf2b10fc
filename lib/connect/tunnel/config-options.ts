import { createHash } from 'node:crypto';
import os from 'node:os';
import type { SshTarget } from '@/lib/base/ssh-target';
import { describeDirective, type Directive, DirectiveError, withDirective } from './config-lines';
import { expandHome, localUser } from './ssh-files';

/** The options of one host. As in OpenSSH, the first value of a keyword wins. */

/** A `Match` criterion that the console cannot evaluate, such as `exec`. */
export interface Undecided {
  readonly section: Directive;
  readonly criterion: string;
}

interface Entry {
  readonly directive: Directive;
  readonly undecided: Undecided | null;
}

const isTrue = /^(yes|true)$/i;

export class SshOptions {
  private readonly entries = new Map<string, Entry[]>();
  /** The result of `HostName` and canonicalization. It is set after the first pass. */
  finalHost: string | null = null;

  constructor(readonly target: SshTarget) {}

  add(directive: Directive, undecided: Undecided | null = null): void {
    // These two compete, so `proxyjump` lists both.
    const keys = directive.keyword === 'proxycommand' ? ['proxyjump', 'proxycommand'] : [directive.keyword];
    for (const key of keys) this.entries.getOrInsert(key, []).push({ directive, undecided });
  }

  /** An undecided section is an error only if one of its values is needed. */
  private static decided({ directive, undecided }: Entry): Directive {
    if (undecided === null) return directive;
    const { section, criterion } = undecided;
    throw new DirectiveError(
      { name: `Match ${criterion}`, place: section.place },
      `is not supported, and ${describeDirective(directive)} depends on it`,
    );
  }

  first(keyword: string): Directive | undefined {
    const entry = this.entries.get(keyword)?.[0];
    return entry && SshOptions.decided(entry);
  }

  all(keyword: string): Directive[] {
    return (this.entries.get(keyword) ?? []).map(SshOptions.decided);
  }

  /** Returns the directive unless it turns its feature off. It may be in an undecided section. */
  enabled(keyword: string, off = /^(no|false|none)$/i): Directive | undefined {
    const directive = this.entries.get(keyword)?.[0]?.directive;
    return off.test(directive?.args[0] ?? '') ? undefined : directive;
  }

  text(keyword: string): string | undefined {
    const directive = this.first(keyword);
    return directive && onlyArgument(directive);
  }

  /** Returns the value in lower case, with `yes` and `no` for `true` and `false`. */
  choice(keyword: string, choices: readonly string[]): string | undefined {
    const text = this.text(keyword)?.toLowerCase();
    if (text === undefined) return undefined;
    const value = isTrue.test(text) ? 'yes' : text === 'false' ? 'no' : text;
    if (choices.includes(value)) return value;
    throw new DirectiveError(this.first(keyword)!, `must be one of ${choices.join(', ')}, not ${text}`);
  }

  flag(keyword: string, otherwise: boolean): boolean {
    const value = this.choice(keyword, ['yes', 'no']);
    return value === undefined ? otherwise : value === 'yes';
  }

  integer(keyword: string, min: number, max: number): number | undefined {
    const text = this.text(keyword);
    if (text === undefined) return undefined;
    if (/^\+?\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new DirectiveError(this.first(keyword)!, `must be ${min} to ${max}, not ${text}`);
  }

  get host(): string {
    if (this.finalHost !== null) return this.finalHost;
    const directive = this.first('hostname');
    return directive
      ? this.expand(directive, onlyArgument(directive), { h: this.target.host })
      : this.target.host;
  }

  get port(): number {
    return this.target.port ?? (this.text('port') === 'ssh' ? 22 : (this.integer('port', 1, 65_535) ?? 22));
  }

  get user(): string {
    if (this.target.user !== null) return this.target.user;
    const directive = this.first('user');
    if (directive === undefined) return localUser();
    // Before OpenSSH 10 a user name has no tokens, and gateways use names such as `ann%domain`.
    const name = onlyArgument(directive).replace(/%u\b/, localUser);
    return withDirective(directive, () => name.replace(/\$\{([^}]*)\}/g, (_, key: string) => variable(key)));
  }

  private token(letter: string): string | undefined {
    const tokens: Record<string, () => string> = {
      C: () =>
        createHash('sha1')
          .update([...'lhprj'].map((one) => this.token(one)).join(''))
          .digest('hex'),
      d: os.homedir,
      h: () => this.host,
      i: () => String(process.getuid?.() ?? 0),
      j: () => {
        const { keyword, args = [] } = this.first('proxyjump') ?? {};
        const last = keyword === 'proxyjump' ? args.join('').replace(/^.*[,@]|:\d+$/g, '') : '';
        return last.toLowerCase() === 'none' ? '' : last;
      },
      k: () => this.text('hostkeyalias')?.toLowerCase() ?? this.target.host,
      L: () => os.hostname().split('.')[0]!,
      l: os.hostname,
      n: () => this.target.host,
      p: () => String(this.port),
      r: () => this.user,
      u: localUser,
    };
    return tokens[letter]?.();
  }

  /** Replaces tokens such as `%h`, and `${NAME}`. With `only`, it replaces just these tokens. */
  expand(directive: Directive, text: string, only?: Readonly<Record<string, string>>): string {
    return withDirective(directive, () =>
      text.replace(/%(.?)|\$\{([^}]*)\}/g, (whole, letter: string, name?: string) => {
        if (name !== undefined) return only === undefined ? variable(name) : whole;
        const value = letter === '%' ? '%' : only === undefined ? this.token(letter) : only[letter];
        if (value === undefined) throw new Error(`${whole} is not a valid token`);
        return value;
      }),
    );
  }

  path(directive: Directive, text = onlyArgument(directive)): string {
    return withDirective(directive, () => expandHome(this.expand(directive, text)));
  }
}

function variable(name: string): string {
  const value = process.env[name];
  if (value === undefined) throw new Error(`the environment variable ${name} is not set`);
  return value;
}

function onlyArgument(directive: Directive): string {
  const [value, ...more] = directive.args;
  if (!value || more.length > 0) throw new DirectiveError(directive, 'must have exactly one value');
  return value;
}
