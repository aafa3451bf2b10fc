import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { hasPasswordLength, passwordLengthMax, passwordLengthMin } from '@/lib/api/account-rules';
import { errors, printError } from '@/lib/command/output';
import { FileEncodingError, fileText } from '@/lib/base/file-text';
import { passwordIn } from '@/lib/base/secret-text';
import { StartupError } from '../startup-error';

function checked(password: string): string {
  const { length } = [...password];
  if (!hasPasswordLength(password))
    throw new StartupError(
      `A password has ${passwordLengthMin} to ${passwordLengthMax} characters; this one has ${length}.`,
    );
  return password;
}

async function prompt(question: string): Promise<string> {
  errors.write(question);
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: process.stdin, output: silent, terminal: true, historySize: 0 });
  try {
    return await new Promise<string>((resolve, reject) => {
      const stop = (): void => reject(new StartupError('Nothing was changed.'));
      lines.once('SIGINT', stop);
      lines.once('close', stop);
      lines.once('line', resolve);
    });
  } finally {
    lines.close();
    printError('');
  }
}

async function pipedText(): Promise<string> {
  try {
    return fileText(await buffer(process.stdin));
  } catch (error) {
    if (!(error instanceof FileEncodingError)) throw error;
    throw new StartupError(`Line ${error.line} of standard input is not UTF-8. Pass the password in UTF-8.`);
  }
}

/** Prompts twice without echo. Piped input must be a single line. */
export async function readPassword(name: string): Promise<string> {
  if (!process.stdin.isTTY) {
    const found = passwordIn(await pipedText(), 'the prompt in a terminal');
    if ('fault' in found) throw new StartupError(`Standard input ${found.fault}.`);
    return checked(found.secret);
  }
  const password = checked(await prompt(`Password for ${name}: `));
  if (password.includes('\ufffd'))
    throw new StartupError('The password is not UTF-8. Switch the terminal to UTF-8.');
  if ((await prompt('Again: ')) !== password)
    throw new StartupError('The two passwords differ. Nothing was changed.');
  return password;
}
