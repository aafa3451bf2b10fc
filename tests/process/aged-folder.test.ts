import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Audit } from '@/lib/access/accounts/audit';
import { listSegments } from '@/lib/data/history/segments';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { agedConfig, unusedAddresses, writeAgedFolder, type AgedFolder } from '../aged/folder';
import { agedRequests } from '../aged/requests';
import { tablesOf } from '../aged/tables';
import { startConsole } from '../support/console';
import { ConsoleApi } from '../support/console-api';
import { startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

test('an aged data folder has rows in every table, and the console reads them', async () => {
  const member = await startMember('zoodeck');
  onTestFinished(() => member.stop());
  const [[, ...absent] = []] = await unusedAddresses(1);
  const backups = await tempDir('aged');
  onTestFinished(() => removeDir(backups));
  const age = { now: Date.now(), backups, scale: 0.002, clusters: [[member.address, ...absent]] };
  let aged!: AgedFolder;
  const prepare = async (dataDir: string): Promise<void> => {
    aged = await writeAgedFolder(dataDir, age);
    const history = listSegments(path.join(dataDir, 'console/recorder/c0/changes')).map(({ file }) => file);
    const files = ['metrics.db', 'changes.db', 'access.db'].map((name) =>
      path.join(dataDir, 'console', name),
    );
    for (const file of [...files, ...history]) {
      const db = connectDatabase(file);
      const empty = tablesOf(db).filter((table) => db.prepare(`SELECT 1 FROM ${table}`).all().length === 0);
      // The console adds the ensembles when it starts.
      expect(
        empty.filter((table) => table !== 'ensembles'),
        'Fill these tables in tests/aged.',
      ).toEqual([]);
      if (file.endsWith('access.db'))
        expect(new Audit(db).check()).toMatchObject({ lines: 2_000, fault: null });
      db.close();
    }
  };
  const running = await startConsole({ config: agedConfig(age), prepare });
  onTestFinished(() => running.stop());

  for (const address of agedRequests(age)) {
    const response = await fetch(`${running.url}/api${address}`, {
      headers: { authorization: `Bearer ${aged.tokens.admin}` },
    });
    const text = await response.text();
    expect(response.status, `${address}: ${text}`).not.toBe(500);
    if (address.includes('/changes?')) expect(response.status, `${address}: ${text}`).toBe(200);
  }
  const api = new ConsoleApi(running.url).withToken(aged.tokens.narrow);
  expect(await api.get('/clusters/c0/changes')).toMatchObject({ changes: [{ path: '/rare' }], more: false });
  expect(running.child.output()).not.toMatch(/"level":(50|"error")/);
});
