import { readFileSync } from 'node:fs';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

/**
 * The `Disk` of a server has no blocking method. This rule covers the calls that do not go through it.
 *
 * A stalled disk would block reads and pings, and waiting does not make a single write cheaper.
 */

const blockingCall =
  /\b(access|appendFile|chmod|chown|close|copyFile|exists|fdatasync|fstat|fsync|ftruncate|link|lstat|mkdir|open|read|readdir|readFile|readlink|realpath|rename|rm|rmdir|stat|statfs|unlink|write|writeFile|exec|execFile|spawn)Sync\b|\b(sync(File|Folder)Now|moveFileNow|replaceFile|updateFile|readTextFile|readForeignFile|readZooCfg)\(|\/blocking'/;

/** The files that may block, by the reason. */
const allowed: Readonly<Record<string, string>> = {
  'define helpers for others':
    'lib/store/files/durable-file lib/store/files/text-file server/storage/blocking',
  'read the configuration at the start': `
    server/admin/version server/config/data-folder server/config/ensemble server/config/load server/config/myid
    server/config/password-file server/config/windows-paths server/transport/jaas server/transport/tls-stores
    server/runtime/portable-folder lib/sasl/kerberos/files`,
  'open files at the start, or release them at the end': `
    server/node/node server/runtime/log-output server/runtime/rotating-file server/storage/lock
    server/storage/open-folders`,
  'check at the start that the folders are free, or explain a failed start': `
    lib/launch/network-folder server/runtime/proc-files server/runtime/process-age server/runtime/processes
    server/runtime/windows-processes server/tools/blind-spots server/tools/folder-use server/tools/named-folders
    server/tools/running-servers server/tools/server-process`,
  'use /proc or a socket, not a disk': 'server/runtime/file-descriptors server/runtime/socket-io',
};

test('in the server’s program, only the start and the end use calls that block', async () => {
  const { metafile } = await build({
    entryPoints: ['server/main.ts'],
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    logLevel: 'silent',
  });
  const blocking = Object.keys(metafile.inputs).filter((file) =>
    blockingCall.test(readFileSync(file, 'utf8')),
  );
  const expected = Object.values(allowed).flatMap((files) => files.trim().split(/\s+/));
  expect(blocking.sort()).toEqual(expected.map((file) => `${file}.ts`).sort());
});
