import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { runAndRestart } from '@/lib/launch/dev-restart';
import { changedSources, needsRestart, sourceVersions } from '@/lib/launch/dev-sources';
import { projectFiles, root } from '../../support/project-files.ts';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';

/** Replaces the launcher: it loads a source, and records its start and its graceful stop. */
const program = `
import { appendFileSync } from 'node:fs';
const record = (line) => appendFileSync(new URL('events', import.meta.url), line + '\\n');
const { version } = await import('./lib/service.mjs').catch(() => process.exit(7));
process.on('disconnect', () => record('stop ' + version));
record('start ' + version);`;

async function checkout() {
  const folder = await tempDir('dev-restart');
  onTestFinished(() => removeDir(folder));
  /** Replaces the file in one step, as editors do. */
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, 'saved'), text);
    renameSync(path.join(folder, 'saved'), path.join(folder, file));
  };
  return { folder, write };
}

async function watch(source: string) {
  const { folder, write } = await checkout();
  write('main.mjs', program);
  write('lib/service.mjs', source);
  const lines: string[] = [];
  const stopper = new AbortController();
  const ended = runAndRestart({
    root: folder,
    args: [path.join(folder, 'main.mjs')],
    signal: stopper.signal,
    printLine: (line) => void lines.push(line),
  });
  const stop = (): Promise<number> => (stopper.abort(), ended);
  onTestFinished(async () => void (await stop()));
  const file = path.join(folder, 'events');
  const events = (): string[] => (existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []);
  const reached = (event: string) => until(event, async () => events().includes(event) || undefined);
  return { write, lines, ended, stop, events, reached };
}

test('restarts with the new code after a change, outlives a syntax error, and stops its child', async () => {
  const { write, lines, stop, events, reached } = await watch('export const version = 1;');
  const restarting = 'Restarting, because hot reload cannot apply the change of lib/service.mjs.';
  const waiting = 'The console has stopped. It starts again when you change a source file.';
  await reached('start 1');
  write('lib/service.mjs', 'export const version = 2;');
  await reached('start 2');
  write('lib/service.mjs', 'export const version = ;');
  await until('the failure is reported', async () => lines.includes(waiting) || undefined);
  write('lib/service.mjs', 'export const version = 3;');
  await reached('start 3');
  expect(await stop()).toBe(0);
  expect(events()).toEqual(['start 1', 'stop 1', 'start 2', 'stop 2', 'start 3', 'stop 3']);
  expect(lines).toEqual([restarting, restarting, waiting, restarting]);
});

test('ends with the exit code of a first start that fails', async () => {
  const { ended } = await watch('throw new Error("The port is in use.");');
  expect(await ended).toBe(7);
});

test('notices added and removed sources, and ignores pages and the files of editors', async () => {
  const { folder, write } = await checkout();
  write('server/old.ts', '');
  const before = sourceVersions(folder);
  rmSync(path.join(folder, 'server/old.ts'));
  const ignored = ['components/a.tsx', 'app/page.tsx', 'lib/queries/a.ts', 'lib/i18n/en/tree.ts'];
  for (const file of [...ignored, 'lib/.#a.ts', 'lib/a.ts~', 'lib/services/new.ts', 'next.config.js'])
    write(file, '');
  expect(changedSources(before, sourceVersions(folder))).toEqual([
    'server/old.ts',
    'next.config.js',
    'lib/services/new.ts',
  ]);
});

test('restarts for every file that the launcher, the server or a service imports', async () => {
  const { metafile } = await build({
    absWorkingDir: root,
    stdin: {
      resolveDir: root,
      contents: projectFiles()
        .filter((file) =>
          /^(instrumentation|(server|lib\/(launch|services))\/.*|lib\/.*\/main)\.ts$/.test(file),
        )
        .map((file) => `import './${file}';`)
        .join('\n'),
    },
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const inputs = Object.keys(metafile.inputs);
  expect(inputs).toContain('lib/client/client.ts');
  expect(inputs.filter((file) => !needsRestart(file))).toEqual(['<stdin>']);
});
