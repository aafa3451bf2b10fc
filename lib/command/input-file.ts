import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isatty } from 'node:tty';
import { FileEncodingError, fileText } from '@/lib/base/file-text';
import { FileError, isStandardInput, isStream } from './file-names';
import { systemReason } from './sentence';
import { temporaryFolder } from './temporary-folder';

/** Reads the files that a command line names. `-`, a named pipe and `<(…)` give the same result as a plain file. */

export interface InputFile {
  /** Can be read many times, and anywhere. For a stream, it is a private copy. */
  readonly path: string;
  /** For messages. */
  readonly name: string;
  /** Replaces the copy's path in a message. */
  readonly named: (text: string) => string;
}

export interface InputOptions {
  /**
   * For a reader that blocks, and so would hold up a caught signal. Where the system allows it, the copy gets no name,
   * which leaves nothing to clean up.
   */
  readonly isBlocking?: boolean;
}

const ownDescriptors = '/proc/self/fd';

export const inputNameOf = (given: string): string => (given === '-' ? 'standard input' : given);

const streamBytes = new Map<string, Buffer>();

function bytesOf(given: string): Buffer {
  const bytes = streamBytes.get(given) ?? fs.readFileSync(isStandardInput(given) ? 0 : given);
  if (!isStream(given)) return bytes;
  // The program that should have written it has failed.
  if (bytes.length === 0) throw new FileError(inputNameOf(given), 'read', 'it is empty');
  streamBytes.set(given, bytes);
  return bytes;
}

/** Reads a small text, such as a key, without a copy on the disk. Can be repeated. */
export function readInputText(given: string, decode = fileText): string {
  try {
    return decode(bytesOf(given));
  } catch (error) {
    throw error instanceof FileEncodingError ? new FileError(inputNameOf(given), 'read', error) : error;
  }
}

/** Call this before signals are caught, because they would wait for a read that blocks. */
export function readStreamTexts(names: readonly (string | undefined)[]): void {
  for (const name of names) if (name !== undefined && isStream(name)) bytesOf(name);
}

async function* chunksOf(given: string): AsyncGenerator<Buffer> {
  const name = inputNameOf(given);
  if (isStandardInput(given) && isatty(0))
    throw new FileError(name, 'read', 'it is a terminal; name a file, or use a pipe');
  let isEmpty = true;
  try {
    for await (const chunk of isStandardInput(given) ? process.stdin : fs.createReadStream(given)) {
      isEmpty = false;
      yield chunk as Buffer;
    }
  } catch (error) {
    throw new FileError(name, 'read', error);
  }
  if (isEmpty) throw new FileError(name, 'read', 'it is empty');
}

/** Returns the path of the copy, which `cleanUp` removes. */
async function copyOf(
  given: string,
  { isBlocking }: InputOptions,
  cleanUp: DisposableStack,
): Promise<string> {
  const prefix = path.join(os.tmpdir(), 'zoodeck-input-');
  const isUnlinked = isBlocking === true && fs.existsSync(ownDescriptors);
  try {
    // The extension may show the format.
    const file = isUnlinked
      ? prefix + randomUUID()
      : path.join(cleanUp.use(temporaryFolder(prefix)).path, path.basename(given));
    const fd = cleanUp.adopt(fs.openSync(file, 'wx', 0o600), fs.closeSync);
    if (isUnlinked) fs.unlinkSync(file);
    for await (const chunk of chunksOf(given)) fs.writeFileSync(fd, chunk);
    return isUnlinked ? `${ownDescriptors}/${fd}` : file;
  } catch (error) {
    if (error instanceof FileError) throw error;
    const reason = `its copy in ${os.tmpdir()} failed (${systemReason(error)}); set TMPDIR to another folder`;
    throw new FileError(inputNameOf(given), 'read', reason);
  }
}

/** Reads a stream to its end before `use` begins. A plain file or a folder is passed as it is, even if it is missing. */
export async function withInput<Result>(
  given: string,
  use: (input: InputFile) => Result | Promise<Result>,
  options: InputOptions = {},
): Promise<Result> {
  if (!isStream(given)) return use({ path: given, name: given, named: (text) => text });
  using cleanUp = new DisposableStack();
  const copy = await copyOf(given, options, cleanUp);
  const name = inputNameOf(given);
  const named = (text: string): string => text.replaceAll(copy, () => name);
  try {
    return await use({ path: copy, name, named });
  } catch (error) {
    if (error instanceof Error && error.message.includes(copy))
      Object.assign(error, { message: named(error.message) }, 'path' in error && { path: name });
    throw error;
  }
}
