import { commands } from './grammar';
import { NeedsShell, readShellCommand, requireNoExpansion } from './posix';
import { trimLine, wordsIn } from './words';

/** Finds the commands in pasted text: zkCli's own lines, transcripts of its sessions, and shell lines that start it. */

export interface RunbookLine {
  /** As it was written, without its prompt and its comment. */
  readonly text: string;
  /** Empty for a line that only starts zkCli. */
  readonly words: readonly string[];
  /** The connection string that a shell line sends the command to. */
  readonly server?: string | undefined;
  /** The connection string in zkCli's prompt. */
  readonly prompted?: string | undefined;
  readonly isShell?: true;
}

export interface Runbook {
  readonly lines: readonly RunbookLine[];
  /** How many lines were left out as the output in a transcript. */
  readonly outputLines: number;
}

const indent = /[\s\u200b]*/y;
const restOfLine = /[^\n]*/y;
const zkPrompt = /\[(?:zk: *([^\n]{1,2000}?)\([A-Z_]+\)|zkshell:) *\d+\][^\S\n]*/y;
/** `$ `, `ann@zk1:~$ ` and `[root@zk1 bin]# `. A `#` alone begins a comment. */
const shellPrompt = /(?:[$%>]|(?:\[[\w.-]+@[^\]\n]+\]|[\w.-]+@[\w.-]+:\S*) ?[$#]) +/y;
const comment = /#|\/\/|```|~~~/y;
const launcher = /(?:^|[/\\])(?:zkCli(?:\.sh|\.cmd)?|zookeeper-client|(zookeeper-shell)(?:\.sh)?)$/;
/** The group is where and how the script is started, such as `sudo $ZK_HOME/bin/`, which does not matter here. */
const shellLine =
  /((?:(?:sudo|sh|bash) +)*(?:[\w$~{}.:/\\-]*[/\\])?)(?:zkCli(?:\.sh|\.cmd)?|zookeeper-client|zookeeper-shell(?:\.sh)?)(?!\S)|(?:echo|printf) /y;
/** These print arbitrary text, which may look like a command. */
const printsText = /^(?:get|help|history|redo)$/;
const isCommand = (name: string): boolean => commands.has(name) || /^(?:ls2|rmr|connect)$/.test(name);

/** Returns the server and the command of `zkCli.sh [options] [command]`, or of Kafka's `zookeeper-shell.sh server`. */
function launched([program = '', ...given]: readonly string[]): Pick<RunbookLine, 'server' | 'words'> {
  const [isLauncher, isKafka] = launcher.exec(program) ?? [];
  if (isLauncher === undefined) throw new NeedsShell(program.slice(0, 60));
  const words = isKafka === undefined ? given : ['-server', ...given];
  let server: string | undefined;
  while (words[0]?.startsWith('-')) {
    const option = words.shift()!;
    if (option === '-server') server = words.shift() ?? '';
    else if (/^-(?:timeout|client-configuration|zk-tls-config-file)$/.test(option)) words.shift();
    // It might name a server in a way that we do not know.
    else if (!/^-(?:r|waitforconnection)$/.test(option)) throw new NeedsShell(option.slice(0, 60));
  }
  return { server, words };
}

/** `echo ruok | nc host port` and `echo 'ls /' | zkCli.sh`. */
function piped([source = [], target = [], ...others]: readonly (readonly string[])[]): Pick<
  RunbookLine,
  'server' | 'words'
> {
  const [echo, ...input] = source;
  const text = input.join(' ');
  if (
    !/^(?:echo|printf)$/.test(echo ?? '') ||
    others.length > 0 ||
    /^-|[\\\n]/.test(text) ||
    (echo === 'printf' && /[% ]/.test(text))
  )
    throw new NeedsShell('|');
  if (!/^(?:nc|ncat|netcat)$/.test(target[0] ?? '')) {
    const { server, words } = launched(target);
    return { server, words: words.length > 0 ? words : [...wordsIn(text)].map(({ word }) => word) };
  }
  const [host = '', port = ''] = target.slice(1).slice(-2);
  // Only these words are safe to mix with zkCli's commands.
  if (!/^[a-z]{4}$/.test(text) || (isCommand(text) && text !== 'stat')) throw new NeedsShell('|');
  const server = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  return { server, words: [text, server] };
}

class Reader {
  private at = 0;
  private readonly lines: RunbookLine[] = [];
  private outputLines = 0;
  /** What follows a line with a prompt: output that may resemble commands, or output that cannot. */
  private output: 'anyText' | 'notCommands' | null = null;
  private hereDocument: { readonly delimiter: string; readonly expands: boolean } | null = null;
  private isJoined = false;
  /** A shell line has opened a session, which `quit` only ends. */
  private hasStartedCli = false;

  constructor(private readonly text: string) {}

  read(): Runbook {
    for (this.take(indent); this.at < this.text.length; this.take(indent)) this.readLine();
    return { lines: this.lines, outputLines: this.outputLines };
  }

  private peek(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text);
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    const found = this.peek(pattern);
    this.at += found?.[0].length ?? 0;
    return found;
  }

  private readLine(): void {
    const prompt = this.take(zkPrompt);
    const mayBeValue = this.output === 'anyText' && this.lines.at(-1)?.isShell !== true;
    const isPrompted = prompt !== null || (!mayBeValue && this.take(shellPrompt) !== null);
    const name = this.peek(/\S*/y)![0];
    const endsDocument = name === this.hereDocument?.delimiter;
    const endsSession = /^(?:quit|exit)$/.test(name) && this.lines.length > 0;
    if (
      name === '' ||
      endsDocument ||
      (endsSession && (isPrompted || this.hasStartedCli)) ||
      this.peek(comment) !== null
    ) {
      if (endsDocument) this.hereDocument = null;
      this.take(restOfLine);
      return;
    }
    const isShell = prompt === null && this.peek(shellLine) !== null;
    const isOutput =
      this.output === 'anyText' || (this.output === 'notCommands' && !isShell && !isCommand(name));
    if (!isPrompted && isOutput) {
      this.outputLines += 1;
      this.take(restOfLine);
      return;
    }
    if (this.isJoined && !isShell) throw new NeedsShell(name.slice(0, 60));
    const line = isShell ? this.readShell() : { ...this.readPlain(), prompted: prompt?.[1] };
    this.lines.push(line);
    this.hasStartedCli ||= line.words.length === 0;
    if (this.isJoined || this.hereDocument !== null) return;
    if (isPrompted || this.output !== null)
      this.output = isPrompted && printsText.test(line.words[0] ?? '') ? 'anyText' : 'notCommands';
  }

  private readShell(): RunbookLine {
    const start = this.at + (this.peek(shellLine)?.[1]?.length ?? 0);
    const { programs, hereDocument, end, isJoined } = readShellCommand(this.text, start);
    const text = trimLine(this.text.slice(this.at, end).replace(/(?:&&|;)$/, ''));
    this.at = end;
    this.hereDocument = hereDocument;
    this.isJoined = isJoined && this.peek(/[^\S\n]*[^\s#]/y) !== null;
    this.take(/[^\S\n]*\\\n/y);
    return { text, isShell: true, ...(programs.length > 1 ? piped(programs) : launched(programs[0]!)) };
  }

  /** A line break inside quotes belongs to its word. */
  private readPlain(): RunbookLine {
    const start = this.at;
    const words: string[] = [];
    for (const { word, to } of wordsIn(this.text, start)) {
      words.push(word);
      this.at = to;
      if (this.peek(/[\t\v\f ]*(?:\n|$)/y) !== null || this.isAtComment(words)) break;
    }
    const text = this.text.slice(start, this.at);
    this.take(restOfLine);
    if (this.hereDocument?.expands === true) {
      requireNoExpansion(text);
      if (text.includes('\\')) throw new NeedsShell('\\');
    }
    return { text, words };
  }

  /** zkCli has no comments, so `#fff`, a final `#` and a `#` before an ACL are values. */
  private isAtComment([name]: readonly string[]): boolean {
    const [, remark] = this.peek(/[\t ]+#[^\S\n]+(\S[^\n]*)/y) ?? [];
    return remark !== undefined && !(name === 'create' && /^\w+:\S*:[cdrwa]*\s*$/.test(remark));
  }
}

/** Throws a CommandError if any line cannot be read, so that a runbook does not stop halfway for that. */
export const readRunbook = (text: string): Runbook => new Reader(text.replace(/\r\n?/g, '\n')).read();

const loopback = /^(?:localhost|127\.0\.0\.1|\[::1\])(?=:)/;

function addressOf(member: string): string {
  const address = member.trim().toLowerCase();
  return (/:\d+$/.test(address) ? address : `${address}:2181`).replace(loopback, 'localhost');
}

/** Returns the member as the cluster spells it. Other names of the same host are unknown in a browser. */
export const memberNamed = (members: readonly string[], name: string): string | undefined =>
  members.find((member) => addressOf(member) === addressOf(name));

export interface ServerMatch {
  readonly hasMembers: boolean;
  readonly hasChroot: boolean;
  /** It names only the machine on which zkCli ran, which could be a member of any cluster. */
  readonly isLocal: boolean;
}

export function matchServer(
  cluster: { readonly members: readonly string[]; readonly chroot: string },
  server: string,
): ServerMatch {
  const [, hosts = '', chroot = ''] = /^([^/]*)([^]*?)\/?$/.exec(server)!;
  const named = hosts.split(',');
  return {
    hasMembers: named.every((name) => memberNamed(cluster.members, name) !== undefined),
    hasChroot: chroot === cluster.chroot,
    isLocal: named.every((name) => loopback.test(addressOf(name))),
  };
}
