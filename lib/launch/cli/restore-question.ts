import { createInterface } from 'node:readline';
import { isatty } from 'node:tty';
import { StartupError } from '../startup-error';
import { print } from './accounts';

const explanation = `This console saves archives. After the restore, it can start in two modes:
  trial     It is always a read-only rehearsal. The current console is not affected.
  takeover  It becomes the current console. Any other one becomes read-only, and makes no more backups.
To skip this question, add --trial or --takeover.`;
const question = 'Is this a trial or a takeover? Type the word: ';

/** Scripts and pipelines get no question. */
export const canAsk = (): boolean => isatty(0) && isatty(1);

/** Returns whether the restore is a trial. There is no default, because either mistake leaves no console that makes backups. */
export async function askIsTrial(signal: AbortSignal): Promise<boolean> {
  signal.throwIfAborted();
  print(explanation);
  process.stdout.write(question);
  // The terminal stays in its normal mode, so that Ctrl-C remains a signal.
  const lines = createInterface({ input: process.stdin, terminal: false, signal });
  try {
    for await (const line of lines) {
      const answer = line.trim().toLowerCase();
      if (answer === 'trial' || answer === 'takeover') return answer === 'trial';
      process.stdout.write(question);
    }
  } finally {
    lines.close();
  }
  print('');
  throw new StartupError('The restore was cancelled. Nothing was changed.');
}
