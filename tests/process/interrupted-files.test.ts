import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { writeBigDirectory } from '../support/big-log';
import { mountSmallDisk } from '../support/small-disk';
import { until } from '../support/wait';
import { at, done, filesScene, namesIn, run, shared, startLine, textOf, writers } from './files-scene';

/** A signal or a full disk leaves no part of a file, no draft and no changed file. */

filesScene();

beforeAll(async () => {
  await writeBigDirectory(shared('big'), 128 << 20);
  fs.mkdirSync(shared('big-console/console'), { recursive: true });
  fs.writeFileSync(shared('big-console/console/noise'), randomBytes(64 << 20));
});

const everything = (): string[] =>
  [at(), shared('tmp')]
    .flatMap((folder) => fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    .sort();

/** Each command is still at work for a while when its draft appears. */
const interruptions = [
  { line: 'zkData backup /app -s $ZK --pace 20 --file old', draft: /\.part$/ },
  { line: 'zkData backup /app -s $ZK --pace 20 --folder .', draft: /\.part$/ },
  { line: 'zkData repair $SHARED/big/version-2/log.1 --out new', draft: /\.part$/ },
  { prepare: 'cp $SHARED/big/version-2/log.1 .', line: 'zkData repair log.1 --in-place', draft: /\.part$/ },
  {
    prepare: 'cp $SHARED/big/version-2/log.1 .',
    line: 'zkData chop log.1 0x1d000 --in-place',
    draft: /\.part$/,
  },
  { line: 'zkData recover build $DATA --out new/ensemble --members 255', draft: /unfinished-build/ },
  {
    prepare: 'cp -r $SHARED/big packed; gzip -1 packed/version-2/log.1',
    line: 'zkData recover inspect packed',
    draft: /^zkdata-/,
  },
  { prepare: 'mkfifo pipe', line: 'zkData restore pipe -s $ZK', draft: /^zoodeck-input-.*pipe$/ },
  { prepare: 'mkfifo pipe', line: 'zoodeck restore pipe --data new', draft: /^zoodeck-input-.*pipe$/ },
  { prepare: 'mkfifo pipe', line: 'zoodeck backup --data $CONSOLE pipe', draft: /^zoodeck-backup/ },
  { line: 'zoodeck backup --data $SHARED/big-console --force old', draft: /\.part$/ },
  {
    prepare: 'zoodeck backup --data $SHARED/big-console archive',
    line: 'zoodeck restore archive --data new',
    draft: /\.restoring/,
    code: 1,
  },
];

test('under nohup, a hangup does not end the work', async () => {
  const waitForDraft = 'until compgen -G "*.part" > /dev/null; do :; done';
  await done(
    `nohup zkData backup /app -s $ZK --pace 200 --file new & ${waitForDraft}; kill -HUP $!; wait $!`,
  );
  expect(await done('zkData check-backup new')).toContain('301 znodes');
});

test.each(interruptions)(
  'a signal ends $line, and leaves nothing',
  async ({ prepare, line, draft, code }) => {
    await done(`echo old > old; ${prepare ?? ''}`);
    const before = everything();
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const) {
      const child = startLine(`ulimit -c 0; exec ${line}`);
      const hasDraft = () => everything().some((name) => draft.test(name)) || !child.running() || undefined;
      await until('the draft appears', hasDraft, undefined, 2);
      expect(child.running(), child.output()).toBe(true);
      process.kill(child.pid, signal);
      expect(await child.exited, child.output()).toBe(code ?? signal);
      expect([everything(), textOf('old')]).toEqual([before, 'old\n']);
    }
  },
);

test('a signal ends the printing of a piped log although its reader has stalled', async () => {
  await done('mkfifo stalled');
  await using reader = await fs.promises.open(at('stalled'), 'r+');
  const child = startLine('exec zkData log - < $SHARED/big/version-2/log.1 > stalled');
  await reader.read(Buffer.alloc(1));
  expect(await child.stop()).toBe('SIGTERM');
});

async function withSmallDisk(work: (fill: () => void) => Promise<void>): Promise<void> {
  const disk = mountSmallDisk(at('disk'), 1);
  await work(() => disk.fill()).finally(() => disk.unmount());
}

test.each(writers)('$name leaves nothing on a disk that fills up', ({ name, write }) =>
  withSmallDisk(async (fill) => {
    await done('head -c 8192 /dev/zero > disk/room');
    fill();
    await done('rm disk/room');
    const line = write('disk/new').replace('$CONSOLE', '$SHARED/big-console');
    expect(await run(line)).toEqual({
      code: name === 'zoodeck backup' ? 1 : 2,
      output: expect.stringContaining('no space left on device'),
    });
    expect(namesIn('disk')).toEqual(['fill']);
  }),
);

test('a full disk leaves the old backup and the log as they were, and a full TMPDIR is named', () =>
  withSmallDisk(async (fill) => {
    await done(
      'echo old > disk/old; head -c 400000 $LOG > disk/log.1; cp disk/log.1 .; cp disk/old disk/room',
    );
    fill();
    await done('rm disk/room');
    for (const line of ['zkData backup -s $ZK --file disk/old', 'zkData repair --in-place disk/log.1'])
      expect(await run(line)).toEqual({
        code: 2,
        output: expect.stringContaining('no space left on device'),
      });
    expect(await run('TMPDIR=disk zkData restore - -s $ZK < log.1')).toEqual({
      code: 2,
      output:
        'Standard input cannot be read: its copy in disk failed (no space left on device); set TMPDIR to another folder.\n',
    });
    await done('cmp log.1 disk/log.1');
    expect([namesIn('disk'), textOf('disk/old')]).toEqual([['fill', 'log.1', 'old'], 'old\n']);
  }));
