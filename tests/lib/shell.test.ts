import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shellLine } from '@/lib/base/shell-line';
import { terminal } from '@/lib/i18n/en/terminal';
import { aclCommands, commandValueBytesMax, setCommands } from '@/lib/shell/changes';
import { readCommand } from '@/lib/shell/grammar';
import { netcatLine, terminalLines, wordsOf } from '@/lib/shell/lines';
import { CommandError, splitLines, splitWords } from '@/lib/shell/words';
import { usages } from '@/components/terminal/commands/help';
import { parseHistory, storedHistory } from '@/components/terminal/commands/history';
import { runToEnd } from '../support/child';

const awkward = fc.string({ unit: fc.constantFrom(...'\'"\\ \n-a$`;*~中') });

test('commands are read back from their lines, or have none', () => {
  fc.assert(
    fc.property(fc.array(fc.array(awkward, { minLength: 1 })), (all) => {
      const text = terminalLines(all);
      if (text === null) expect(all.flat()).toContainEqual(expect.stringMatching(/'[^]*\\$/));
      else expect(splitLines(text).map(splitWords)).toEqual(all);
    }),
    { numRuns: 2_000 },
  );
});

test('no value becomes an option', () => {
  for (const value of ['-s', '--', '-v', '-1'])
    expect(readCommand(wordsOf('set', [], ['/a', value])).given.operands).toEqual(['/a', value]);
});

test('a POSIX shell passes each word on as it is', async () => {
  const words = fc.sample(awkward, 300);
  expect((await runToEnd('sh', ['-c', shellLine(['printf', '%s|', ...words])])).split('|')).toEqual([
    ...words,
    '',
  ]);
  expect(netcatLine('srvr', '[::1]:2181')).toBe('echo srvr | nc ::1 2181');
});

test('any line is a command or gets an error for the user', () => {
  fc.assert(
    fc.property(fc.constantFrom(...usages.keys(), 'constructor', '__proto__'), awkward, (name, rest) => {
      try {
        return readCommand(splitWords(`${name} ${rest}`)).name === name;
      } catch (error) {
        return error instanceof CommandError;
      }
    }),
  );
});

test('there is no command where zkCli would write something else', () => {
  for (const data of [null, Buffer.of(0xff), Buffer.from('a\r\n'), Buffer.from('\x1b[0m')])
    expect(setCommands('/a', data, 0).why).toBe('noText');
  expect(setCommands('/a', Buffer.alloc(commandValueBytesMax + 1, 'a'), 0).why).toBe('tooLarge');
  expect(aclCommands('/a', [{ scheme: 'x509', id: 'CN=a,O=b', permissions: ['READ'] }], 0).why).toBe('acl');
});

test('help explains each command of the terminal', () => {
  expect(Object.keys(terminal.does).sort()).toEqual([...usages.keys()].sort());
});

test('the browser stores no line that may have a secret, and ignores a damaged history', () => {
  const lines = ['ls /', 'set /a secret', 'ste /a secret', 'create /a secret', 'ls /\nset /a "secret'];
  expect(parseHistory(storedHistory(lines))).toEqual(['ls /']);
  for (const text of ['{', '7', 'null', '[1]']) expect(parseHistory(text)).toEqual([]);
});
