import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { isatty } from 'node:tty';
import { out, print } from '@/lib/command/output';
import { StartupError } from '../startup-error';

const patienceSeconds = 60;
const explanation = `This console saves archives. After the restore, it can start in two modes:
  trial     It is always a read-only rehearsal. The current console is not affected.
  takeover  It becomes the current console. Any other one becomes read-only, and makes no more backups.
Without an answer in ${patienceSeconds} s, this is a takeover. To skip this question, add --trial or --takeover.`;
const question = 'Is this a trial or a takeover? Type the word: ';
const unanswered = `No answer came in ${patienceSeconds} s, so this is a takeover, as in a script.
It takes effect when the console starts. For a trial, restore again first, with --trial --force.`;

/** Scripts and pipelines get no question. */
export const canAsk = (): boolean => isatty(0) && isatty(1);

/**
 * Returns whether the restore is a trial. Enter chooses nothing, because either mistake leaves no console that makes
 * backups. But a script can have a terminal too, as with `ssh -t` or Ansible, and must not hang in an emergency.
 */
export async function askIsTrial(signal: AbortSignal, input: Readable = process.stdin): Promise<boolean> {
  signal.throwIfAborted();
  print(explanation);
  out.write(question);
  // The terminal stays in its normal mode, so that Ctrl-C remains a signal.
  const lines = createInterface({ input, terminal: false, signal });
  let isUnattended = false;
  const timer = setTimeout(() => {
    isUnattended = true;
    lines.close();
  }, patienceSeconds * 1_000);
  try {
    for await (const line of lines) {
      clearTimeout(timer);
      const answer = line.trim().toLowerCase();
      if (answer === 'trial' || answer === 'takeover') return answer === 'trial';
      out.write(question);
    }
  } finally {
    clearTimeout(timer);
    lines.close();
  }
  print('');
  if (!isUnattended) throw new StartupError('The restore was cancelled. Nothing was changed.');
  print(unanswered);
  return false;
}
