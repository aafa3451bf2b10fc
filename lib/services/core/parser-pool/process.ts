import 'server-only';
import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import type { ParserReply, ParserRequest } from '@/lib/data/parser-process/messages';

/**
 * Manages the parser processes (lib/data/parser-process/main.ts). Threads would not do, because V8 aborts the whole
 * process when a thread allocates far beyond its limit.
 */

const heapMiB = 768;
const idleMs = 30_000;
/** A file occupies a process for a long time, so values have their own quota. */
const processesMax = { values: 2, files: 3 };
export type Lane = keyof typeof processesMax;

export class ParserProcess {
  /** The shared input that the process has cached, by task. */
  readonly shared = new Map<string, unknown>();
  hasEnded = false;
  idleTimer: NodeJS.Timeout | undefined;
  private readonly child: ChildProcess;
  private settle: ((reply: ParserReply) => void) | undefined;
  private stderr = '';

  constructor() {
    const child = consoleHost().startProgram('parsers/main', [], heapMiB, 'advanced');
    this.child = child;
    const end = (): void => this.end();
    process.once('exit', end);
    const ended = (reply: ParserReply): void => {
      process.off('exit', end);
      this.hasEnded = true;
      this.settle?.(reply);
    };
    child.stderr?.on('data', (text: Buffer) => (this.stderr = (this.stderr + String(text)).slice(0, 8_000)));
    child.on('message', (reply: ParserReply) => this.settle?.(reply));
    child.on('error', (error) => ended(failure(error.message)));
    child.on('close', (code, signal) => {
      // The system kills the process if the machine or the container runs out of memory first.
      if (signal === 'SIGKILL') ended({ exceeded: 'needs more memory than the system has' });
      else if (/out of memory|invalid (size|table size|array length)/i.test(this.stderr))
        ended({ exceeded: `needs more than ${heapMiB} MiB of memory` });
      else ended(failure(`it ended with ${signal ?? code}: ${this.stderr}`));
    });
    // Only the timer of a request keeps the console running.
    child.unref();
    child.channel?.unref();
    (child.stderr as Socket | null)?.unref();
  }

  /** One request at a time. Never rejects. */
  ask(request: ParserRequest, limitMs: number): Promise<ParserReply> {
    if (this.hasEnded) return Promise.resolve(failure('it has ended'));
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.settle?.({ exceeded: `takes more than ${limitMs / 1_000} s` });
        this.end();
      }, limitMs);
      this.settle = (reply) => {
        clearTimeout(timer);
        this.settle = undefined;
        resolve(reply);
      };
      // If the channel is broken, `close` follows and has the reason.
      this.child.send(request, () => undefined);
    });
  }

  end(): void {
    this.hasEnded = true;
    this.child.kill('SIGKILL');
  }
}

const failure = (reason: string): ParserReply => ({
  error: { name: 'Error', message: `The parser process failed: ${reason}` },
});

/** Starts processes when they are needed, and lends them in the order of the requests. */
class ParserPool {
  private idle: ParserProcess[] = [];
  private readonly free = { ...processesMax };
  private readonly waiting: Record<Lane, (() => void)[]> = { values: [], files: [] };

  async take(lane: Lane): Promise<ParserProcess> {
    if (this.free[lane] > 0) this.free[lane] -= 1;
    else await new Promise<void>((resolve) => this.waiting[lane].push(resolve));
    this.idle = this.idle.filter(({ hasEnded }) => !hasEnded);
    try {
      const parser = this.idle.pop() ?? new ParserProcess();
      clearTimeout(parser.idleTimer);
      return parser;
    } catch (error) {
      this.freeSlot(lane);
      throw error;
    }
  }

  release(lane: Lane, parser: ParserProcess): void {
    parser.idleTimer = setTimeout(() => parser.end(), idleMs).unref();
    this.idle.push(parser);
    this.freeSlot(lane);
  }

  private freeSlot(lane: Lane): void {
    const next = this.waiting[lane].shift();
    if (next === undefined) this.free[lane] += 1;
    else next();
  }
}

export const parserPool = singleton<ParserPool>('parserPool', () => new ParserPool());
