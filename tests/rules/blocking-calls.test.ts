import { readFileSync } from 'node:fs';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

/** The `Disk` of a server has no blocking method. This rule covers the calls that do not go through it. */

const blockingCall =
  /\b(access|appendFile|chmod|chown|close|copyFile|exists|fdatasync|fstat|fsync|ftruncate|link|lstat|mkdir|open|read|readdir|readFile|readlink|realpath|rename|rm|rmdir|stat|statfs|unlink|write|writeFile|exec|execFile|spawn)Sync\(|from '[^']*\/(blocking|durable-file|text-file)'/;

const allowed: Readonly<Record<string, string>> = {};

test('in the server’s program, only the start and the end use calls that block', async () => {
  const { metafile } = await build({
    entryPoints: ['server/main.ts'],
    ...{ bundle: true, write: false, metafile: true, platform: 'node', format: 'esm', packages: 'external' },
    logLevel: 'silent',
  });
  const blocking = Object.keys(metafile.inputs).filter((file) =>
    blockingCall.test(readFileSync(file, 'utf8')),
  );
  expect(blocking.sort()).toEqual(Object.keys(allowed).sort());
});
