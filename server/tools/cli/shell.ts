import { createInterface, type Interface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client/client';
import { endBySignal } from '@/lib/command/interrupt';
import { drainOutput, print, printError } from '@/lib/command/output';
import { joinPath } from '@/lib/protocol/path';
import { failureText } from '@/lib/shell/text';
import { CommandError, splitWords, trimLine } from '@/lib/shell/words';
import { commands } from '@/lib/shell/grammar';
import { formatCliResult, printAnswer, type Output } from './answer';
import { runCommand } from './commands';
import { historyMax, isKept, loadHistory, saveHistory } from './history';
import { refuseReplaced, typedLines } from './input-lines';

/**
 * The interactive shell, with a status prompt, history, and completion of commands and paths. With piped input it shows
 * no prompt, and its exit code reports whether all lines succeeded.
 */

const ownCommands: Readonly<Record<string, string>> = {
  help: '',
  history: '',
  redo: 'cmdno',
  printwatches: 'on|off',
  connect: 'host:port',
  close: '',
  quit: '',
  exit: '',
};
const completionsMax = 500;

export async function complete(client: ZooKeeperClient, line: string): Promise<[string[], string]> {
  const word = /\S*$/.exec(line)![0];
  if (word === line) {
    const names = [...commands.keys(), ...Object.keys(ownCommands)].sort();
    return [names.filter((name) => name.startsWith(word)), word];
  }
  if (!word.startsWith('/')) return [[], word];
  const slash = word.lastIndexOf('/');
  const parent = slash === 0 ? '/' : word.slice(0, slash);
  try {
    const { children } = (await client.getChildren(parent)).value;
    const matches = children.filter((name) => name.startsWith(word.slice(slash + 1))).sort();
    return [matches.slice(0, completionsMax).map((name) => joinPath(parent, name)), word];
  } catch {
    return [[], word];
  }
}

export function helpText(): string {
  const lines = [...commands].map(([name, { usage }]) => `\t${name} ${usage}`.trimEnd());
  lines.push(...Object.entries(ownCommands).map(([name, usage]) => `\t${name} ${usage}`.trimEnd()));
  const usage =
    'zkCli -server host:port[,host:port…][/chroot] [-timeout ms] [-r] [-waitforconnection] [-client-configuration file] [--encoding name] [--output text|table|json] [command …]';
  return [usage, ...lines.sort()].join('\n');
}

export interface ShellOptions {
  readonly server: string;
  readonly output: Output;
  /** Opens a session to a server. Throws a CommandError for an invalid address. */
  readonly open: (server: string) => ZooKeeperClient;
  /** Null disables the saved history. */
  readonly historyFile: string | null;
}

export class Shell {
  private client: ZooKeeperClient;
  private server: string;
  private readonly history: string[] = [];
  private failures = 0;
  private isOver = false;
  private isRunning = false;
  private isClosed = false;
  private printsWatches = true;
  private redrawPrompt = (): void => {};

  constructor(private readonly options: ShellOptions) {
    this.server = options.server;
    this.client = options.open(options.server);
    this.listenTo(this.client);
  }

  get session(): ZooKeeperClient {
    return this.client;
  }

  /** Runs a script until quit or its end. Resolves with the exit code. */
  async runScript(lines: AsyncIterable<string> | readonly string[]): Promise<number> {
    try {
      for await (const line of lines) {
        await this.runLine(line);
        if (this.isOver) break;
        await drainOutput();
      }
    } finally {
      this.isOver = true;
    }
    return this.failures > 0 ? 1 : 0;
  }

  /** Runs what the user types, until quit, Ctrl-C or Ctrl-D. */
  async runTerminal(input: Readable, output: Writable): Promise<void> {
    const { historyFile } = this.options;
    const before = historyFile === null ? [] : loadHistory(historyFile);
    const editor = createInterface({
      input,
      output,
      terminal: true,
      historySize: historyMax,
      // The newest first.
      history: [...before].reverse(),
      completer: (line: string, done: (error: null, result: [string[], string]) => void) => {
        void complete(this.client, line).then((result) => done(null, result));
      },
    });
    // The end of the input closes the editor while its last lines still run.
    editor.once('close', () => (this.redrawPrompt = () => {}));
    this.redrawPrompt = () => {
      if (this.isOver) return;
      editor.setPrompt(this.prompt());
      editor.prompt();
    };
    this.endOnInterrupt(editor);
    this.redrawPrompt();
    for await (const line of typedLines(input, editor)) {
      this.isRunning = true;
      await this.runLine(line, refuseReplaced);
      this.isRunning = false;
      if (historyFile !== null && isKept(line)) {
        before.push(trimLine(line));
        saveHistory(historyFile, before);
      }
      if (this.isOver) break;
      await drainOutput();
      this.redrawPrompt();
    }
    this.isOver = true;
    // If Node still reads when it leaves raw mode, it starts to read a line on Windows, which belongs to the next program.
    input.pause();
    await nextTurn();
    editor.close();
  }

  private prompt(): string {
    return `[zk: ${this.server}(${this.client.status.state.toUpperCase()}) ${this.history.length}] `;
  }

  private endOnInterrupt(lines: Interface): void {
    lines.on('SIGINT', () => {
      this.isOver = true;
      lines.close();
      if (!this.isRunning) return;
      printError('The command was interrupted, and may be partly done.');
      endBySignal('SIGINT');
    });
  }

  /** Prints watch events as they arrive, and redraws the prompt below them. */
  private listenTo(client: ZooKeeperClient): void {
    const { output } = this.options;
    client.onWatch(({ type, path }) => {
      if (!this.printsWatches || client !== this.client) return;
      const event = { text: `\nWATCHER::\n\nWatchedEvent state:SyncConnected type:${type} path:${path}` };
      print(formatCliResult({ ...event, value: { event: type, path } }, output) ?? '');
      this.redrawPrompt();
    });
    client.onStatus((status) => {
      if (this.isOver || client !== this.client) return;
      if (['connected', 'closed'].includes(status.state) || status.fault === null) return;
      printError(`\nThe session is ${status.state}: ${status.fault}`);
    });
  }

  private async runLine(line: string, check?: (words: readonly string[]) => void): Promise<void> {
    try {
      const words = splitWords(line);
      if (words.length === 0) return;
      check?.(words);
      if (words[0] !== 'redo') this.remember(line);
      await this.runWords(words);
    } catch (error) {
      this.fail(error);
    }
  }

  private fail(error: unknown): void {
    this.failures += 1;
    printError(failureText(error));
  }

  private remember(line: string): void {
    this.history.push(trimLine(line));
    if (this.history.length > historyMax) this.history.shift();
  }

  private connect(server: string): void {
    const client = this.options.open(server);
    const before = this.client;
    this.server = server;
    this.client = client;
    this.listenTo(client);
    if (!this.isClosed) before.close();
    this.isClosed = false;
  }

  private printWatches(word: string | undefined): void {
    if (word !== undefined && !['on', 'off'].includes(word)) throw new CommandError('printwatches on|off');
    if (word !== undefined) this.printsWatches = word === 'on';
    else print(`printwatches is ${this.printsWatches ? 'on' : 'off'}`);
  }

  private async redo(word: string | undefined): Promise<void> {
    const line = this.history[Number(word)];
    if (line === undefined) throw new CommandError('Command index out of range');
    await this.runLine(line);
  }

  private async runWords(words: readonly string[]): Promise<void> {
    const { output } = this.options;
    switch (words[0]) {
      case 'quit':
      case 'exit':
        this.isOver = true;
        return;
      case 'close':
        this.client.close();
        this.isClosed = true;
        return;
      case 'connect':
        return this.connect(words[1] ?? this.server);
      case 'printwatches':
        return this.printWatches(words[1]);
      case 'help':
        return print(helpText());
      case 'history':
        return print(this.history.map((line, index) => `${index} - ${line}`).join('\n'));
      case 'redo':
        return this.redo(words[1]);
      default: {
        if (this.isClosed && commands.has(words[0]!)) throw new CommandError('Not connected');
        printAnswer(await runCommand(this.client, words), output);
      }
    }
  }
}
