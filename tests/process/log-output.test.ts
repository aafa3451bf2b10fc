import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { LogOutput, waitingCharsMax } from '@/server/runtime/log-output';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

let home: string;
let program: string;
beforeAll(async () => {
  home = await tempDir('log-output');
  program = path.join(home, 'main.mjs');
  const entryPoints = [path.resolve(import.meta.dirname, '../support/process-log-main.ts')];
  await build({ entryPoints, outfile: program, bundle: true, platform: 'node', format: 'esm' });
});
afterAll(() => removeDir(home));

const range = (count: number): number[] => Array.from({ length: count }, (_, number) => number);
const numbersIn = (text: string): number[] => [...text.matchAll(/Line (\d+)/g)].map(([, one]) => Number(one));

// A blocking write to a full pipe hangs in the kernel, like a write to a stalled disk.
test.each([
  ['a stalled file', false],
  ['a full pipe', true],
])(
  'with %s, it keeps the order, leaves the pool free, and counts the dropped lines',
  async (_, isNonBlocking) => {
    const fifo = path.join(home, `fifo-${isNonBlocking}`);
    execFileSync('mkfifo', [fifo]);
    const { O_RDONLY, O_WRONLY, O_NONBLOCK } = fs.constants;
    const readFd = fs.openSync(fifo, O_RDONLY | O_NONBLOCK);
    const fd = fs.openSync(fifo, O_WRONLY | (isNonBlocking ? O_NONBLOCK : 0));
    const output = new LogOutput(fd, isNonBlocking);
    const lineChars = 100_000;
    const count = Math.ceil((3 * waitingCharsMax) / lineChars);
    for (const number of range(count)) {
      output.write(`${`Line ${number}`.padEnd(lineChars)}\n`);
      await fs.promises.stat(fifo);
    }
    output.write('Line 999, which is short enough to fit\n');

    let text = '';
    const reader = new net.Socket({ fd: readFd, writable: false }).on('data', (chunk) => (text += chunk));
    onTestFinished(() => {
      reader.destroy();
      fs.closeSync(fd);
    });
    const dropped = await until(
      'it reports them',
      () => /WARN Lines were left out.* count=(\d+)\n$/.exec(text)?.[1],
    );
    expect(numbersIn(text)).toEqual(range(count + 1 - Number(dropped)));
    expect(text.length).toBeLessThan(2 * waitingCharsMax);
    output.write('Afterwards\n');
    await until('it continues', () => text.endsWith('\nAfterwards\n') || undefined);
  },
);

/** Both outputs go to the same file or pipe. The lines are more than a pipe holds. */
const lines = 20_000;
async function run(how: string, redirect: string): Promise<number> {
  const script = `set -o pipefail; "$0" "$1" ${how} ${lines} ${redirect}`;
  const child = spawn('bash', ['-c', script, process.execPath, program], { cwd: home, stdio: 'ignore' });
  return ((await once(child, 'exit')) as [number])[0];
}

describe.each([
  ['file', '> out 2>&1'],
  ['pipe', '2>&1 | cat > out'],
])('a %s', (_, redirect) => {
  test.each([
    ['exit', 0, ''],
    ['fatal', 3, 'ERROR The reason.'],
    ['uncaught', 1, 'ERROR Uncaught. Error: The reason.'],
    ['rejected', 1, 'ERROR Uncaught. Error: The reason.'],
  ])('has every line in order after the end "%s", and then the reason', async (how, code, reason) => {
    expect(await run(how, redirect)).toBe(code);
    const text = fs.readFileSync(path.join(home, 'out'), 'utf8');
    expect(numbersIn(text)).toEqual(range(lines));
    expect(text.split('\n')[lines]!.replace(/^\S+Z /, '')).toBe(reason);
  });
});

test('a process continues while nothing reads its standard output', async () => {
  const child = spawn(process.execPath, [program, 'exit', String(lines)], {
    stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child, 'message');
  expect(numbersIn(await readAll(child.stdout!))).toEqual(range(lines));
});

test.each([
  ['a full disk', '> /dev/full'],
  ['a pipe without a reader', '| true'],
])('%s does not change the exit code', async (_, redirect) => {
  expect(await run('fatal', redirect)).toBe(3);
});
