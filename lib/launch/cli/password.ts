import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { hasPasswordLength, passwordLengthMax, passwordLengthMin } from '@/lib/api/account-rules';
import { errors, printError } from '@/lib/command/output';
import { passwordIn } from '@/lib/base/secret-text';
import { decodeText } from '@/lib/store/files/text-file';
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

/** Prompts twice without echo. Piped input must be a single line. */
export async function readPassword(name: string): Promise<string> {
  if (!process.stdin.isTTY) {
    const found = passwordIn(decodeText(await buffer(process.stdin)), 'the prompt in a terminal');
    if ('fault' in found) throw new StartupError(`Standard input ${found.fault}.`);
    return checked(found.secret);
  }
  const password = checked(await prompt(`Password for ${name}: `));
  if ((await prompt('Again: ')) !== password)
    throw new StartupError('The two passwords differ. Nothing was changed.');
  return password;
}
