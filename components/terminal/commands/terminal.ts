import { reportFailedLoad } from '@/lib/base/failed-loads';
import { Listeners } from '@/lib/base/store';
import type { ClusterApi } from '@/lib/queries/api';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { LiveClient } from '@/lib/queries/live-client';
import { readCommand, type CommandName } from '@/lib/shell/grammar';
import { apacheWords, netcatLine, terminalLines, zkCliLines } from '@/lib/shell/lines';
import { NeedsShell } from '@/lib/shell/posix';
import { readRunbook, type Runbook } from '@/lib/shell/runbook';
import { CommandError, trimLine } from '@/lib/shell/words';
import {
  TerminalRefusal,
  type TerminalContext,
  type TerminalNote,
  type Output,
  type CommandHandler,
} from './context';
import { isOfferedWord, sessionCommands, usages } from './help';
import { historyMax } from './history';
import { config, reconfig, sendWord } from './members';
import { shownFailure } from './output';
import { quotas } from './quotas';
import { reads } from './reads';
import { wordsForCluster } from './target';
import { Watches } from './watches';
import { writes } from './writes';

export interface TerminalEntry {
  readonly id: number;
  /** Null for watch events. */
  readonly line: string | null;
  /** The equivalent command for a system shell, if there is one. */
  readonly copy: string | null;
  readonly outputs: readonly Output[];
}

export interface TerminalState {
  readonly entries: readonly TerminalEntry[];
  readonly history: readonly string[];
  readonly isBusy: boolean;
  readonly question: TerminalNote | null;
}

export interface TerminalOptions {
  readonly cluster: string;
  readonly version: string;
  readonly send: ClusterApi;
  readonly live: LiveClient;
  readonly history: readonly string[];
  /** Called when all entered lines have finished. */
  readonly onIdle?: (history: readonly string[]) => void;
}

const entriesMax = 100;
const eventsMax = 100;
export const inputLengthMax = 1_000_000;

const handlers: Readonly<Record<Exclude<CommandName, 'addauth' | 'version'>, CommandHandler>> = {
  ...reads,
  ...writes,
  ...quotas,
  config,
  reconfig,
};

export class Terminal {
  private state: TerminalState;
  private readonly listeners = new Listeners();
  private readonly watches: Watches;
  private lastId = 0;
  private running = new AbortController();
  private waiting: { resolve(answer: string): void; reject(why: unknown): void } | null = null;
  private reason = '';

  constructor(readonly options: TerminalOptions) {
    this.state = { entries: [], history: options.history, isBusy: false, question: null };
    this.watches = new Watches(options.cluster, options.live, (output) => this.printEvent(output));
  }

  readonly getState = (): TerminalState => this.state;

  readonly subscribe = this.listeners.subscribe;

  /** Runs the lines of a text until one fails. A line never answers a prompt, so pasted text cannot confirm itself. */
  async run(cluster: ClusterInfo, text: string): Promise<void> {
    if (this.state.isBusy) return;
    this.running = new AbortController();
    this.reason = '';
    this.update({ isBusy: true });
    const { lines, outputLines } = this.read(text);
    const confirmed = new Set<string>();
    for (const [index, line] of lines.entries()) {
      const id = this.addEntry(password.test(line.words[0] ?? '') ? hiddenLine : shownLine(line.text));
      try {
        this.running.signal.throwIfAborted();
        const context = this.contextOf(cluster, id);
        const words = await wordsForCluster(context, line, confirmed);
        if (words.length === 0) context.print({ note: 'connected', values: { cluster: cluster.label } });
        else await this.runLine(context, id, line.isShell ? terminalLines([words]) : line.text, words);
      } catch (error) {
        reportFailedLoad(error);
        this.print(id, error instanceof TerminalRefusal ? error.notice : { failure: shownFailure(error) });
        const count = lines.length - index - 1;
        if (count > 0) this.print(id, { note: 'skipped', values: { count } });
        break;
      }
    }
    if (outputLines > 0) this.printEvent({ note: 'outputIgnored', values: { count: outputLines } });
    this.update({ isBusy: false });
    this.options.onIdle?.(this.state.history);
  }

  answer(text: string): void {
    this.waiting?.resolve(text);
  }

  stop(): void {
    this.running.abort(new TerminalRefusal({ note: 'stopped' }));
    this.waiting?.reject(new TerminalRefusal({ note: 'declined' }));
  }

  clear(): void {
    this.update({ entries: [] });
  }

  /** A text that cannot be read fails as a whole. */
  private read(text: string): Runbook {
    let output: Output;
    try {
      if (text.length <= inputLengthMax) return readRunbook(text);
      output = { note: 'tooLong', values: { limit: inputLengthMax, length: text.length } };
    } catch (failure) {
      output =
        failure instanceof NeedsShell
          ? { note: 'needsShell', values: { syntax: failure.syntax } }
          : { failure };
    }
    // The text and the error may both contain the password.
    const isSecret = /\baddauth\b/i.test(text);
    if (!isSecret && text.length <= inputLengthMax) this.remember(trimLine(text));
    this.print(
      this.addEntry(isSecret ? hiddenLine : shownLine(trimLine(text))),
      isSecret ? { note: 'shared' } : output,
    );
    return { lines: [], outputLines: 0 };
  }

  private remember(line: string): void {
    if (line !== this.state.history.at(-1))
      this.update({ history: [...this.state.history, line].slice(-historyMax) });
  }

  /** `line` is the command for the history, or null if it cannot be typed. */
  private async runLine(
    context: TerminalContext,
    id: number,
    line: string | null,
    words: readonly string[],
  ): Promise<void> {
    const { cluster } = context;
    if (password.test(words[0] ?? '')) throw new TerminalRefusal({ note: 'shared' });
    if (line !== null && words[0] !== 'redo') this.remember(line);
    const [name = '', operand] = words;
    if (name === 'redo') {
      const earlier = this.state.history[Number(operand || NaN)];
      if (earlier === undefined) throw new CommandError('Command index out of range');
      context.print({ text: [shownLine(earlier)] });
      // The history also has texts that could not be read. These fail again.
      return this.runLine(context, id, earlier, readRunbook(earlier).lines[0]?.words ?? []);
    }
    if (this.runBuiltIn(context, name, operand)) return;
    const word = isOfferedWord(name) ? name : undefined;
    if (word !== undefined && (word !== 'stat' || cluster.members.includes(operand ?? ''))) {
      if (words.length > 2) throw new CommandError(`${word} [host:port]`);
      const member = operand ?? cluster.members[0] ?? '';
      if (cluster.members.includes(member)) this.change(id, () => ({ copy: netcatLine(word, member) }));
      return sendWord(context, word, member);
    }
    const command = readCommand(words);
    this.change(id, () => ({ copy: zkCliLines(cluster, apacheWords(command)) }));
    if (command.notice !== undefined) context.print({ text: [command.notice] });
    if (command.name === 'version') context.print({ text: [`Zoodeck ${this.options.version}`] });
    else if (command.name !== 'addauth') await handlers[command.name](context, command.given);
  }

  /** Runs a command that concerns the terminal itself. Returns false for any other command. */
  private runBuiltIn({ print }: TerminalContext, name: string, operand: string | undefined): boolean {
    if (sessionCommands.includes(name)) throw new TerminalRefusal({ note: 'shared' });
    if (name === 'clear') this.clear();
    else if (name === 'help')
      print({ help: operand !== undefined && usages.has(operand) ? [operand] : [...usages.keys()] });
    else if (name === 'history')
      print({ text: [this.state.history.map((line, index) => `${index} - ${shownLine(line)}`).join('\n')] });
    else if (name === 'printwatches') {
      if (operand === 'on' || operand === 'off') this.watches.prints = operand === 'on';
      else if (operand !== undefined) throw new CommandError('printwatches on|off');
      print({ text: [`printwatches is ${this.watches.prints ? 'on' : 'off'}`] });
    } else return false;
    return true;
  }

  private contextOf(cluster: ClusterInfo, id: number): TerminalContext {
    const { signal } = this.running;
    const print = (output: Output): void => this.print(id, output);
    const ask = async (question: TerminalNote): Promise<string> => {
      signal.throwIfAborted();
      const answered = new Promise<string>((resolve, reject) => (this.waiting = { resolve, reject }));
      this.update({ question });
      const answer = await answered.finally(() => {
        this.waiting = null;
        this.update({ question: null });
        print(question);
      });
      print({ text: [shownLine(answer)] });
      return answer;
    };
    const reason = async (): Promise<string> => {
      this.reason ||= (await ask({ note: 'askReason', values: { cluster: cluster.label } })).trim();
      if (this.reason === '') throw new TerminalRefusal({ note: 'declined' });
      return this.reason;
    };
    return { cluster, send: this.options.send, watches: this.watches, signal, print, ask, reason };
  }

  private addEntry(line: string | null): number {
    const id = (this.lastId += 1);
    this.update({
      entries: [...this.state.entries, { id, line, copy: null, outputs: [] }].slice(-entriesMax),
    });
    return id;
  }

  private print(id: number, output: Output): void {
    this.change(id, ({ outputs }) => {
      const replaces = 'job' in output && 'job' in (outputs.at(-1) ?? {});
      return { outputs: [...(replaces ? outputs.slice(0, -1) : outputs), output].slice(-eventsMax) };
    });
  }

  /** Consecutive events share one entry, so that they do not evict commands. */
  private printEvent(output: Output): void {
    const last = this.state.entries.at(-1);
    this.print(last?.line === null ? last.id : this.addEntry(null), output);
  }

  private change(id: number, changed: (entry: TerminalEntry) => Partial<TerminalEntry>): void {
    this.update({
      entries: this.state.entries.map((entry) => (entry.id === id ? { ...entry, ...changed(entry) } : entry)),
    });
  }

  private update(change: Partial<TerminalState>): void {
    this.state = { ...this.state, ...change };
    this.listeners.notify();
  }
}

const password = /^addauth\b/i;
const hiddenLine = 'addauth …';
const shownLengthMax = 2_000;

function shownLine(line: string): string {
  if (password.test(line)) return hiddenLine;
  return line.length > shownLengthMax ? `${line.slice(0, shownLengthMax)}…` : line;
}
