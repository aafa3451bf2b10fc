import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { HistoryWriter } from '@/lib/data/history/writer';
import { ops } from '@/lib/protocol/ops';
import { SessionLifetimes } from '@/server/recorder/session-lifetimes';
import { TreeChanges } from '@/server/recorder/tree-changes';
import { removeDir, tempDir } from '../../support/temp';
import { expectLinear } from '../../support/work';
import { create, endSession, newDatabase, startMs, txn } from './stage';

test.each([
  ['many sessions with 20 ephemerals', (size: number) => size / 20],
  ['one session with many ephemerals', () => 1],
])('the expiry of %s is recorded in linear work', async (_, sessionsAt) => {
  const folder = await tempDir('recorder-work');
  onTestFinished(() => removeDir(folder));
  expectLinear(1_000, (size) => {
    const database = newDatabase();
    const sessions = Array.from({ length: sessionsAt(size) }, (_, index) => BigInt(index + 1));
    let zxid = 0n;
    for (const session of sessions) database.apply(txn(++zxid, { type: ops.createSession.code, session }));
    for (let index = 0; index < size; index += 1) {
      const session = sessions[index % sessions.length]!;
      database.apply(txn(++zxid, create(`/e-${index}`, '', { ephemeral: true, session })));
    }
    expect(database.tree.ephemeralsCount).toBe(size);
    const writer = new HistoryWriter(path.join(folder, String(size)), { days: 1, bytes: 1 << 30 });
    const lifetimes = new SessionLifetimes((period) => writer.note(period));
    const changes = new TreeChanges(database);
    return () => {
      for (const session of sessions) {
        const end = txn(++zxid, endSession(session));
        for (const change of changes.apply(end, startMs)) writer.add(change);
        lifetimes.add(end, startMs, true);
      }
      writer.flush(zxid);
      writer.maintain();
      writer.close();
    };
  });
});
