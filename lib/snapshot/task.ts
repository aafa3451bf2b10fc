import type { ChildProcess } from 'node:child_process';
import { consoleHost } from '@/lib/config/host';
import type { FromSnapshot, LoadProgress, SnapshotTask } from './messages';

/** The source cannot be opened. The message is for users. */
export class SnapshotRefused extends Error {
  override readonly name = 'SnapshotRefused';
}

const heapMb = 8_192;
const errorCharsMax = 2_000;

type Outcome = Extract<FromSnapshot, { type: 'loaded' | 'written' }>;

/** One task in a process of its own, so that no file can exhaust the console's memory or block it. */
export class TaskProcess {
  readonly child: ChildProcess;
  /** Rejects with SnapshotRefused. */
  readonly outcome: Promise<Outcome>;
  /** Resolves with the reason. */
  readonly exited: Promise<string>;

  constructor(task: SnapshotTask, onProgress: (progress: LoadProgress) => void) {
    const child = (this.child = consoleHost().startProgram('snapshot/main', [], heapMb));
    let refusal = '';
    let output = '';
    child.stderr?.on('data', (text: Buffer) => (output = (output + text.toString()).slice(0, errorCharsMax)));
    this.exited = new Promise((resolve) => {
      child.on('error', (error) => resolve(`The process of the snapshot did not start: ${error.message}.`));
      child.once('close', (code, signal) => {
        const isMemory = signal === 'SIGKILL' || signal === 'SIGABRT';
        const why = isMemory ? 'It may have run out of memory.' : (/^\w*Error\b.*/m.exec(output)?.[0] ?? '');
        resolve(refusal || `The process of the snapshot ended (${signal ?? `code ${code}`}). ${why}`.trim());
      });
    });
    this.outcome = new Promise((resolve, reject) => {
      child.on('message', (message: FromSnapshot) => {
        if (message.type === 'progress') onProgress(message);
        else if (message.type === 'refused') refusal = message.reason;
        else if (message.type === 'loaded' || message.type === 'written') resolve(message);
      });
      void this.exited.then((reason) => reject(new SnapshotRefused(reason)));
    });
    child.send(task, () => {});
  }

  /** It has nothing to save, and may be too busy to notice a request. */
  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.exited;
  }
}
