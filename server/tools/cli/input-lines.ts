import { isUtf8 } from 'node:buffer';
import { EventEmitter, on } from 'node:events';
import { createInterface, type Interface } from 'node:readline';
import type { Readable } from 'node:stream';
import { CommandError } from '@/lib/shell/words';

/**
 * The lines of the shell's input. Only CR and LF end one. Node's readline also splits at U+2028 and U+2029, which would
 * store half of a value, and run the rest as a command.
 */

/** Yields an error in the place of a line that is not UTF-8. Skips a byte order mark. */
export async function* scriptLines(input: Readable): AsyncGenerator<string | CommandError> {
  const decoder = new TextDecoder();
  let number = 0;
  for await (const line of createInterface({ input: input.setEncoding('latin1'), crlfDelay: Infinity })) {
    const bytes = Buffer.from(line, 'latin1');
    number += 1;
    yield isUtf8(bytes)
      ? decoder.decode(bytes)
      : new CommandError(`Line ${number} is not UTF-8, and was not run. Save the script as UTF-8.`);
  }
}

export async function* typedLines(input: Readable, editor: Interface): AsyncGenerator<string> {
  const whole = new EventEmitter();
  let key: string | undefined;
  let held = '';
  input.prependListener('keypress', (text: string | undefined) => (key = text));
  editor.on('line', (part) => {
    held += part;
    if (key === '\u2028' || key === '\u2029') return void (held += key);
    whole.emit('line', held);
    held = '';
  });
  editor.once('close', () => whole.emit('close'));
  for await (const [line] of on(whole, 'line', { close: ['close'] })) yield line as string;
}
