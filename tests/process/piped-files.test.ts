import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { digestId } from '@/lib/services/core/acls/digest';
import { permissions } from '@/lib/protocol/data';
import { at, client, done, filesScene, namesIn, run, textOf, writers } from './files-scene';

/** `-`, pipes, links and devices in place of the files that commands read and write. */

filesScene();

const failure = (text: string | RegExp, code = 2) => ({
  code,
  output: typeof text === 'string' ? expect.stringContaining(text) : expect.stringMatching(text),
});

describe.each(writers)('$name', ({ write, check, mode }) => {
  test('writes to pipes without its messages, and the result can be read from pipes', async () => {
    expect(await done(`${write('-')} | tee copy | (${check('-')})`)).not.toMatch(/checked|zoodeck-input/);
    await done(`${write('/dev/stdout')} > redirected && (${check('/dev/stdin')}) < redirected`);
    await done(`mkfifo pipe; (${check('pipe')}) & ${write('pipe')} && wait $! && test -p pipe`);
    await done(`exec 3> >(cat > substituted); ${write('/dev/fd/3')} && exec 3>&- && wait $!`);
    await done(check('<(cat substituted)'));
    expect(namesIn().filter((name) => name !== 'restored')).toEqual([
      'copy',
      'pipe',
      'redirected',
      'substituted',
    ]);
  });

  test('writes through a chain of dangling links, with its usual permissions', async () => {
    await done('mkdir -p far/away; ln -s far/away near; ln -s ../file near/second; ln -s near/second first');
    await done(`${write('first')} && ${check('far/file')}`);
    expect([fs.readlinkSync(at('first')), fs.readlinkSync(at('near/second'))]).toEqual([
      'near/second',
      '../file',
    ]);
    expect([namesIn('far'), fs.statSync(at('far/file')).mode & 0o777]).toEqual([['away', 'file'], mode]);
  });

  test('fails if its output is closed, full, a folder or a loop', async () => {
    const fails = async (line: string, reason: string): Promise<void> =>
      expect(await run(line)).toEqual({
        code: expect.toBeOneOf([1, 2]),
        output: expect.stringContaining(reason),
      });
    await fails(`exec 3> >(true); wait $!; ${write('-')} >&3`, 'its reader has closed the pipe');
    await fails(`mknod full c 1 7; ${write('full')}`, 'full cannot be written: no space left on device.');
    await fails(write('.'), 'it is a folder; name a file');
    await fails(`ln -s loop loop; ${write('loop')}`, 'its symbolic links form a loop');
    expect([namesIn(), fs.statSync(at('full')).isCharacterDevice()]).toEqual([['full', 'loop'], true]);
  });
});

test('a backup through a link replaces its target, and only a file is called checked', async () => {
  expect(await done('echo old > real; ln -s real link; zkData backup /app -s $ZK --file link')).toContain(
    'link: 301 znodes, checked',
  );
  expect(await done('test -L link && zkData check-backup real')).toContain('good real: 301 znodes');
  expect(await done('mknod null c 1 3; zkData backup /app -s $ZK --file null')).toContain(
    '301 znodes, not read back',
  );
});

test('binary data is not written to a terminal, nor read from one', async () => {
  const inTerminal = (line: string) => run(`script -qec '${line}' /dev/null`);
  for (const file of ['-', '$(tty)'])
    expect(await inTerminal(`zkData backup /app -s $ZK --file ${file}`)).toEqual(failure('it is a terminal'));
  expect(await inTerminal('zkData restore - -s $ZK')).toEqual(failure('it is a terminal'));
  expect(await inTerminal('zkData compare $ZK/app/n1 $ZK/none --plan -')).toEqual(failure('{"end":true}', 1));
});

test('a backup is piped into a restore, and a plan into apply', async () => {
  const restored = await done('zkData backup /app -s $ZK --file - | zkData restore - -s $ZK --to /restored');
  expect(restored).toContain('standard input: zookeeper:/app, made');
  expect((await run('zkData compare $ZK/app $ZK/applied --plan - | zkData apply -')).output).toContain(
    '301 changes made, 0 left out',
  );
  for (const copy of ['restored', 'applied'])
    expect(await done(`zkData backup /${copy} -s $ZK --file - | zkData compare - $ZK/app`)).toContain(
      'equal 301',
    );
  expect(await done('zkData backup / -s $ZK --file - | zkData compare $ZK/app -- -:/app')).toContain(
    'equal 301',
  );
});

test('empty or cut input writes nothing, and the message has the name that was given', async () => {
  await done('zkData backup /app -s $ZK --file backup; zoodeck backup --data $CONSOLE archive');
  await run('zkData compare $ZK/app $ZK/cut --plan plan');
  const readers = [
    ['backup', 'zkData restore IN -s $ZK --to /cut'],
    ['backup', 'zkData check-backup IN'],
    ['backup', 'zkData compare IN $ZK/cut --plan other'],
    ['plan', 'zkData apply IN'],
    ['archive', 'zoodeck restore IN --data restored'],
    ['$DATA/version-2/snapshot.0', 'zkData snapshot IN'],
    ['$DATA/version-2/snapshot.0', 'zkData recover build IN --out built'],
  ] as const;
  for (const [file, read] of readers)
    for (const [line, name] of [
      [`true | ${read.replace('IN', '-')}`, /Standard input cannot be read: it is empty/],
      [`head -c -100 ${file} | ${read.replace('IN', '-')}`, /standard input/i],
      [read.replace('IN', `<(head -c -100 ${file})`), /\/dev\/fd\/\d+/],
    ] as const) {
      const { code, output } = await run(line);
      expect([code, output], line).toEqual([expect.toBeOneOf([1, 2]), expect.stringMatching(name)]);
      expect(output).not.toMatch(/zoodeck-input|\/proc\/self/);
    }
  expect([(await client.exists('/cut')).value, namesIn()]).toEqual([null, ['archive', 'backup', 'plan']]);
});

test('logs, snapshots, reports and a zoo.cfg give the same output from a pipe', async () => {
  await done('zkData recover build $DATA --out built --members 1; cp built/1/version-2/snapshot.* snapshot');
  await done(
    'gzip -k snapshot; echo "dataDir=$DATA" > zoo.cfg; zkData recover inspect $DATA --json > report',
  );
  for (const [file, read] of [
    ['$LOG', 'zkData log --json IN'],
    ['$LOG', 'zkTxnLogToolkit.sh IN'],
    ['snapshot', 'zkData snapshot IN'],
    ['snapshot.gz', 'zkSnapShotToolkit.sh -d IN'],
    ['snapshot', 'zkSnapshotRecursiveSummaryToolkit.sh IN / 1'],
    ['zoo.cfg', 'zkData verify IN'],
    ['zoo.cfg', 'zkData history IN /app/n7'],
  ] as const) {
    const expected = await done(read.replace('IN', file));
    expect(await done(`cat ${file} | ${read.replace('IN', '-')}`), read).toBe(expected);
  }
  expect(await done('zkData snapshot - < snapshot')).toContain('Last zxid: 0x12e');
  expect(await done('zkData recover inspect <(cat report)')).toContain('last zxid 0x12e');
  expect(await done('zkData recover build - --out piped < snapshot')).toContain('Source: standard input');
  expect(await done('zkData compare built/1:/app piped/1:/app')).toContain('equal 301');
  expect(await run('echo nonsense | zkData log -')).toEqual(failure(/^standard input /m, 1));
});

test('credentials from a pipe serve every session of the command, and a key opens an archive', async () => {
  const acl = [{ scheme: 'digest', id: digestId('ana', 'secret'), perms: permissions.ALL }];
  await client.create('/closed', Buffer.from('hidden'), acl, 'persistent');
  // With a chroot, a second session reads the quotas.
  const backup = 'zkData backup -s $ZK/closed --file backup';
  await done(`echo digest:ana:secret | ${backup} --auth-file - --client-configuration <(echo a=b)`);
  expect(await run(`true | ${backup} --auth-file -`)).toEqual(failure('it is empty'));
  const age = await import('age-encryption');
  await done('zoodeck archive-key > key; zoodeck backup --data $CONSOLE archive');
  const encrypter = new age.Encrypter();
  encrypter.addRecipient(await age.identityToRecipient(textOf('key').trim()));
  fs.writeFileSync(at('encrypted'), await encrypter.encrypt(fs.readFileSync(at('archive'))));
  await done('zoodeck restore <(cat encrypted) --key - --data restored < key');
  expect(textOf('restored/console/note')).toBe('saved');
});

test('root removes its copy of an archive that it restores for another user', async () => {
  fs.chmodSync(at(), 0o755);
  await done(
    'mkdir owned; chown 65534 owned; zoodeck backup --data $CONSOLE - | zoodeck restore - --data owned',
  );
  expect(fs.statSync(at('owned/console/note')).uid).toBe(65_534);
});

test('a repair in place keeps a link, the permissions and the owner', async () => {
  await done(
    'mkdir far; install -m 600 -o 4001 -g 4001 $LOG far/log.1; ln -s far/log.1 log.1; zkData repair --in-place log.1',
  );
  expect([namesIn(), namesIn('far')]).toEqual([
    ['far', 'log.1'],
    ['before-repaired.log.1', 'log.1'],
  ]);
  expect([fs.readlinkSync(at('log.1')), fs.statSync(at('log.1')).mode & 0o777]).toEqual(['far/log.1', 0o600]);
  expect(fs.statSync(at('log.1'))).toMatchObject({ uid: 4001, gid: 4001 });
});

test.each([
  ['zkData log - -', 'it is named 2 times'],
  ['zkData compare - /dev/stdin', 'it is named 2 times'],
  ['zkData restore - -s $ZK --auth-file -', 'it is named 2 times'],
  ['zoodeck restore - --key - --data restored', 'it is named 2 times'],
  ['zkData backup -s $ZK --folder -', '--folder - cannot be used: it needs a folder'],
  ['zkData verify $DATA --log-dir -', '--log-dir - cannot be used: it needs a folder'],
  ['zkData recover build $DATA --out -', '--out - cannot be used: it needs a folder'],
  ['zoodeck user add ana --data -', '--data - cannot be used: it needs a folder'],
  ['zoodeck mcp --token-file -', '--token-file - cannot be used'],
  ['zoodeck open -', 'open - cannot be used'],
  ['zkData repair --in-place -', 'cannot be made --in-place'],
  ['zkData chop - 0x2', 'the copy needs --out'],
  ['zkTxnLogToolkit.sh -ry -', 'must be a plain file'],
  ['zkData chop - 0xfff --out -', /^standard input holds no transaction 0xfff: nothing is written.\n$/],
])('%s is refused', async (line, reason) => {
  expect(await run(`${line} < $LOG`)).toEqual(failure(reason, expect.toBeOneOf([1, 2]) as number));
  expect(namesIn()).toEqual([]);
});
