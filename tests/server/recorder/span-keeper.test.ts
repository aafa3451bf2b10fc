import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { currentSpanFolder, readSpan } from '@/lib/data/history/spans';
import { SpanKeeper } from '@/server/recorder/span-keeper';
import { removeDir, tempDir } from '../../support/temp';

test.each([
  ['the same end', 2n],
  ['an earlier end', 3n],
])('closing stores the final end while a write of %s is waiting for the log', async (_, last) => {
  const tree = await tempDir('span-keeper');
  onTestFinished(() => removeDir(tree));
  const folder = currentSpanFolder(tree);
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, 'snapshot.1'), '');
  const keeper = new SpanKeeper({ tree, days: 1, znodes: () => 5, nowMs: () => 0 }, { hours: 1, bytes: 1e9 });
  keeper.applied(1n, 1_000, 0);
  keeper.inSync(false);
  keeper.applied(2n, 2_000, 0);
  const waiting: (() => void)[] = [];
  keeper.writeEnd((write) => waiting.push(write));
  keeper.applied(last, 3_000, 0);

  keeper.close();
  expect(readSpan(folder)?.end.zxid).toBe(last);
  expect(waiting).toHaveLength(1);
  waiting[0]!();
  expect(readSpan(folder)?.end.zxid).toBe(last);
});
