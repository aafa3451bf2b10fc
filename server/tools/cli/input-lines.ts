import { isUtf8 } from 'node:buffer';
import { EventEmitter, on } from 'node:events';
import type { Interface } from 'node:readline';
import type { Readable } from 'node:stream';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { encodingName, keepsAscii, type Encoding } from '@/lib/base/encodings';
import { CommandError } from '@/lib/shell/words';

/**
 * The lines of the shell's input. Only CR and LF end one. Node's readline also splits at U+2028 and U+2029, which would
 * store half of a value, and run the rest as a command.
 */

const cr = 0x0d;
const lf = 0x0a;
const markBytesMax = 3;

/** Splits before decoding, so that an error has its line. No other character contains the code of CR or LF. */
async function* byteLines(input: Readable, declared: Encoding): AsyncGenerator<[Buffer, Encoding]> {
  let encoding: Encoding | undefined;
  let rest = Buffer.alloc(0);
  let at = 0;
  let previous = 0;
  function* wholeLines(): Generator<[Buffer, Encoding]> {
    encoding ??= getBOMEncoding(rest) ?? declared;
    const width = keepsAscii(encoding) ? 1 : 2;
    let start = 0;
    for (; at + width <= rest.length; at += width) {
      const code = encoding === 'utf-16be' ? rest.readUInt16BE(at) : rest.readUIntLE(at, width);
      if (code === cr || (code === lf && previous !== cr)) yield [rest.subarray(start, at), encoding];
      if (code === cr || code === lf) start = at + width;
      previous = code;
    }
    rest = rest.subarray(start);
    at -= start;
  }
  for await (const chunk of input) {
    rest = Buffer.concat([rest, chunk as Buffer]);
    if (encoding !== undefined || rest.length >= markBytesMax) yield* wholeLines();
  }
  yield* wholeLines();
  if (rest.length > 0) yield [rest, encoding!];
}

async function decoded(bytes: Buffer, encoding: Encoding): Promise<string | null> {
  if (encoding === 'utf-8') return isUtf8(bytes) ? bytes.toString() : null;
  // Most runs need no tables.
  return (await import('@/lib/base/decode-text')).decodeAs(bytes, encoding);
}

/**
 * A byte order mark overrides `declared`. Throws at the first line that is not in the encoding, because later lines may
 * be valid by chance. `outcome` says what that means for the script.
 */
export async function* scriptLines(
  input: Readable,
  declared: Encoding,
  outcome: string,
): AsyncGenerator<string> {
  let number = 0;
  for await (const [bytes, encoding] of byteLines(input, declared)) {
    number += 1;
    const line = await decoded(bytes, encoding);
    if (line === null)
      throw new CommandError(
        `Line ${number} is not ${encodingName(encoding)}. ${outcome} Save the script as UTF-8, or name its encoding with --encoding${encoding === 'utf-8' ? ', such as --encoding gbk' : ''}.`,
      );
    yield line.replace(/^\ufeff/, '');
  }
}

/** Node has decoded arguments and typed text already, with U+FFFD for the bytes that it could not read. */
export function refuseReplaced(words: readonly string[]): void {
  if (words.some((word) => word.includes('\ufffd')))
    throw new CommandError(
      'The command was not run, because it has U+FFFD in place of bytes that are not UTF-8. Switch the terminal to UTF-8, or pass a script with --encoding. To copy a value, use get -b and set -b.',
    );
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
