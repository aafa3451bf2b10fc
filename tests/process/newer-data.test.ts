import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { fixtureFolder } from '../releases/fixture';
import { checksumsOf } from '../support/checksums';
import { startChild } from '../support/child';
import { startConsole } from '../support/console';
import { zoodeck } from '../support/console-api';
import { root } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';

const backup = path.join(fixtureFolder, '0.8.0.zip');
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { version: string };
let home: string;

beforeEach(async () => {
  home = await tempDir('newer-data');
});
afterEach(() => removeDir(home));

function putNewerData(dataDir: string): void {
  zoodeck(['restore', backup, '--data', dataDir]);
  const db = connectDatabase(path.join(dataDir, 'console/changes.db'));
  db.exec('PRAGMA user_version = 999');
  db.close();
  writeFileSync(path.join(dataDir, 'console/release.txt'), '99.0.0\n');
}

test.each([[[]], [['--single']], [['--rehearsal']], [['open', 'snapshot.0']]])(
  'the start with %j exits with 1 on the data of a newer release, and writes nothing',
  async (args) => {
    const dataDir = path.join(home, 'data');
    putNewerData(dataDir);
    const before = checksumsOf(home);
    const [port, serverPort] = await freePorts(2);
    const options = ['--data', dataDir, '--port', `${port}`, '--server-port', `${serverPort}`];
    const child = startChild(process.execPath, [
      path.join(root, 'lib/launch/start.mjs'),
      ...args,
      ...options,
    ]);
    onTestFinished(async () => void (await child.stop()));
    expect(await child.exited).toBe(1);
    expect(child.output()).toContain(
      `Zoodeck ${version} cannot start, because Zoodeck 99.0.0 wrote the data folder ${dataDir}.`,
    );
    expect(checksumsOf(home)).toEqual(before);
  },
);

test('the restore that the refusal advises lets the console start, which records its release', async () => {
  const running = await startConsole({
    ensemble: true,
    prepare(dataDir) {
      putNewerData(dataDir);
      zoodeck(['restore', backup, '--force', '--data', dataDir]);
    },
  });
  try {
    expect((await fetch(`${running.url}/api/health`)).status).toBe(200);
    expect(readFileSync(path.join(running.dataDir, 'console/release.txt'), 'utf8')).toBe(`${version}\n`);
  } finally {
    await running.stop();
  }
});
