import { isDamage, type SourceFacts } from '@/lib/api/snapshots';
import { formatBytes, formatNumber } from '@/lib/base/format';
import type { LoadProgress } from '@/lib/snapshot/messages';
import { noteText } from '@/lib/snapshot/note-text';
import { printLine } from '../announce';

/** What `zoodeck open` prints. */

const lineEveryMs = 2_000;

const counted = (count: number, noun: string): string =>
  `${formatNumber(count, 'en')} ${noun}${count === 1 ? '' : 's'}`;

/** Paths come from the file, and must not control the terminal. */
const printable = (text: string): string => text.replace(/\p{Cc}/gu, '\ufffd');

/** Shows the progress in place on a terminal, and otherwise as a line now and then. `end` clears it. */
export function progressPrinter(): {
  readonly show: (progress: LoadProgress) => void;
  readonly end: () => void;
} {
  const { isTTY } = process.stdout;
  let printedMs = performance.now();
  return {
    show({ file, znodes, transactions }) {
      const applied = transactions === 0 ? '' : `, ${counted(transactions, 'transaction')}`;
      const line = `  ${printable(file)}: ${counted(znodes, 'znode')}${applied} …`;
      if (isTTY) return void process.stdout.write(`\r\u001b[K${line}`);
      if (performance.now() - printedMs < lineEveryMs) return;
      printedMs = performance.now();
      printLine(line);
    },
    end: () => void (isTTY && process.stdout.write('\r\u001b[K')),
  };
}

export function printFacts(facts: SourceFacts): void {
  const { file, zxid, at, znodes, bytes, sessions, replayed, notes } = facts;
  const logs = replayed === 0 ? null : `${counted(replayed, 'transaction')} of the logs`;
  const state = [zxid && `zxid ${zxid}`, at === null ? null : new Date(at).toISOString()];
  const size = [
    counted(znodes, 'znode'),
    formatBytes(bytes, 'en'),
    sessions === null ? null : counted(sessions, 'session'),
  ];
  const joined = (parts: readonly (string | null)[], by: string) =>
    parts.filter((part) => part !== null).join(by);
  printLine(`Opened:            ${printable(joined([file, logs], ' and '))}`);
  printLine(`State:             ${joined([...state, ...size], ', ')}`);
  for (const note of notes)
    printLine(`${isDamage(note) ? 'Warning' : 'Note'}: ${printable(noteText(note).en)}`);
}
