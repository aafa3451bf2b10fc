import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shellLine } from '@/lib/base/shell-line';
import { terminal } from '@/lib/i18n/en/terminal';
import { aclCommands, commandValueBytesMax, setCommands } from '@/lib/shell/changes';
import { readCommand } from '@/lib/shell/grammar';
import { netcatLine, terminalLines, wordsOf, zkCliLines } from '@/lib/shell/lines';
import { NeedsShell } from '@/lib/shell/posix';
import { matchServer, readRunbook } from '@/lib/shell/runbook';
import { encodedValue } from '@/lib/shell/values';
import { CommandError, splitWords, trimLine } from '@/lib/shell/words';
import { usages } from '@/components/terminal/commands/help';
import { parseHistory, storedHistory } from '@/components/terminal/commands/history';
import { runToEnd } from '../support/child';

const awkward = fc.string({ unit: fc.constantFrom(...'\'"\\ \n-a#$`;*~中\u00a0\u3000') });

const command = fc.array(awkward).map((words) => ['set', ...words]);
const wordsIn = (text: string) => readRunbook(text).lines.map(({ words }) => words);

test('commands round-trip through terminal lines, unless they cannot be quoted', async () => {
  await fc.assert(
    fc.property(fc.array(command), (all) => {
      const text = terminalLines(all);
      if (text === null) expect(all.flat()).toContainEqual(expect.stringMatching(/'[^]*\\$/));
      else expect(wordsIn(text)).toEqual(all);
    }),
    { numRuns: 2_000 },
  );
});

test('never parses a value as an option', () => {
  for (const value of ['-s', '--', '-v', '-1'])
    expect(readCommand(wordsOf('set', [], ['/a', value])).given.operands).toEqual(['/a', value]);
});

test('a POSIX shell passes each word on unchanged', async () => {
  const words = await fc.sample(awkward, { numRuns: 300 });
  expect((await runToEnd('sh', ['-c', shellLine(['printf', '%s|', ...words])])).split('|')).toEqual([
    ...words,
    '',
  ]);
  expect(netcatLine('srvr', '[::1]:2181')).toBe('echo srvr | nc ::1 2181');
});

test('any line parses as a command or throws a CommandError', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...usages.keys(), 'constructor', '__proto__'), awkward, (name, rest) => {
      try {
        return readCommand(splitWords(`${name} ${rest}`)).name === name;
      } catch (error) {
        return error instanceof CommandError;
      }
    }),
  );
});

test('generates no command if zkCli would write different data', () => {
  for (const data of [null, Buffer.of(0xff), Buffer.from('a\r\n'), Buffer.from('\x1b[0m')])
    expect(setCommands('/a', data, 0).why).toBe('noText');
  expect(setCommands('/a', Buffer.alloc(commandValueBytesMax + 1, 'a'), 0).why).toBe('tooLarge');
  expect(aclCommands('/a', [{ scheme: 'x509', id: 'CN=a,O=b', permissions: ['READ'] }], 0).why).toBe('acl');
});

test('help explains each command of the terminal', () => {
  expect(Object.keys(terminal.does).sort()).toEqual([...usages.keys()].sort());
});

test('the browser stores no line that may contain a secret, and ignores a corrupt history', () => {
  const lines = ['ls /', 'set /a secret', 'ste /a secret', 'create /a secret', 'ls /\nset /a "secret'];
  expect(parseHistory(storedHistory(lines))).toEqual(['ls /']);
  for (const text of ['{', '7', 'null', '[1]']) expect(parseHistory(text)).toEqual([]);
});

test('copied zkCli.sh lines parse back to the same words and server', async () => {
  const cluster = { members: ['zk1:2181', '[::1]:2182'], chroot: '/my app' };
  await fc.assert(
    fc.property(fc.array(command), (all) => {
      expect(readRunbook(zkCliLines(cluster, all)).lines.map(({ words, server }) => [words, server])).toEqual(
        all.map((words) => [words, 'zk1:2181,[::1]:2182/my app']),
      );
    }),
    { seed: 48, numRuns: 1_000 },
  );
});

test('splits a shell line into the same words as sh', async () => {
  const rest = String.raw`a\ b 'c'"d"e "\$x \" \\ \n" {"k":1} x#y '' 5$ one\
two # it's a comment`;
  const printed = await runToEnd('sh', ['-c', `printf '<%s>' ${rest}`]);
  expect(
    wordsIn(`zkCli.sh ${rest}`)[0]!
      .map((word) => `<${word}>`)
      .join(''),
  ).toBe(printed);
});

test.each([
  ["# don't stop\r\n\r\n  ls /\r\n// next\r\nget /a  # it's new\r\n", ['ls /', 'get /a']],
  ['```sh\nls /\n```', ['ls /']],
  [
    'set /a #fff\ncreate /b #\ncreate /c # world:anyone:r',
    ['set /a #fff', 'create /b #', 'create /c # world:anyone:r'],
  ],
  ['set /a "one\r\n# two"\nls /', ['set /a one\n# two', 'ls /']],
  [
    '[zk: a:2181(CONNECTED) 0] ls /\n[a, b]\n[zkshell: 1] stat /a\ncZxid = 0x1\n[zk: a:2181(CONNECTED) 2]',
    ['ls /', 'stat /a'],
  ],
  [
    '[zk: a:2181(CONNECTED) 0] get /a\n"open\ndeleteall /a\n$ rmr /a\n[zk: a:2181(CONNECTED) 1] ls /',
    ['get /a', 'ls /'],
  ],
  ['[zk: a:2181(CONNECTED) 0] create /a\nCreated /a\ncreate /b', ['create /a', 'create /b']],
  [
    '$ bin/zkCli.sh -timeout 5000 -r -server a \\\n  get /a 2>/dev/null\nvalue\n$ zkCli.sh ls /',
    ['get /a', 'ls /'],
  ],
  ['[root@zk1 bin]# ./zkCli.sh ls / && zkCli.sh ls /a; zkCli.sh ls /b', ['ls /', 'ls /a', 'ls /b']],
  ['zkCli.sh ls / && \\\n  zkCli.sh ls /a', ['ls /', 'ls /a']],
  ["zkCli.sh -server a <<'EOF'\nset /a $x\nquit\nEOF\nls /", ['', 'set /a $x', 'ls /']],
  ['zookeeper-shell.sh a:2181 ls /brokers\necho "ls /" | zkCli.sh', ['ls /brokers', 'ls /']],
  ['sudo ${ZK_HOME}/bin/zkCli.sh ls /\nbin\\zkCli.cmd ls /a', ['ls /', 'ls /a']],
  [netcatLine('ruok', '[::1]:2181'), ['ruok [::1]:2181']],
])('the runbook %j has the commands %j', (text, expected) => {
  expect(wordsIn(text).map((words) => words.join(' '))).toEqual(expected);
});

test.each([
  'zkCli.sh -server $ZK ls /',
  'zkCli.sh set /a "$(cat file)"',
  'zkCli.sh set /a `date`',
  "zkCli.sh set /a $'one\\ntwo'",
  'zkCli.sh get /a > file',
  'zkCli.sh get /a | tail -1',
  'zkCli.sh get /a || zkCli.sh create /a',
  'zkCli.sh get /a && ls /',
  'zkCli.sh --server=other ls /',
  'zkCli.sh <<EOF\nset /a $x\nEOF',
])('%j needs a shell', (text) => {
  expect(() => readRunbook(text)).toThrow(NeedsShell);
});

test.each([
  ['ZK1/app', true],
  ['localhost:2182,zk1:2181/app/', true],
  ['zk1:2181', false],
  ['zk1:2182/app', false],
  ['zk1:2181,other:2181/app', false],
  ['', false],
])('the server %j matches this cluster: %s', (server, expected) => {
  const { hasMembers, hasChroot } = matchServer(
    { members: ['zk1:2181', '127.0.0.1:2182'], chroot: '/app' },
    server,
  );
  expect(hasMembers && hasChroot).toBe(expected);
});

test('get -x has the layout of Apache’s shell', () => {
  const { given } = readCommand(splitWords('get -x /a'));
  expect(encodedValue(given, Buffer.from('hi\xff', 'latin1'))!.split('\n')).toEqual([
    '         +-------------------------------------------------+',
    '         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |',
    '+--------+-------------------------------------------------+----------------+',
    '|00000000| 68 69 ff                                        |hi.             |',
    '+--------+-------------------------------------------------+----------------+',
  ]);
});

test.each(['\u00a0', '\u3000', '\u2003', '\u2028', '\ufeff'])(
  '%j is part of a word, as in Apache’s shell',
  (space) => {
    const words = ['set', `/a${space}`, `${space}x${space}y${space}`];
    const line = words.join(' ');
    expect(splitWords(line)).toEqual(words);
    expect(splitWords(trimLine(` ${line} \r`))).toEqual(words);
    expect(wordsIn(`${line}\nzkCli.sh ${line}\n[zk: a:1(CONNECTED) 0] ${line}`)).toEqual([
      words,
      words,
      words,
    ]);
    expect(() => readCommand(splitWords(`get${space}/a`))).toThrow(/^Command not found: getU\+/);
  },
);
