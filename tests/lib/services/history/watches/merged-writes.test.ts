import { expect, onTestFinished, test, vi } from 'vitest';
import { HistoryWriter } from '@/lib/data/history/writer';
import * as previews from '@/lib/services/history/changes/previews';
import { me, set, start, useScene } from './scene';

useScene();

test('no row loses its values if the history merges writes while a page is read', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const flush = vi.spyOn(HistoryWriter.prototype, 'flush');
  start();
  await me.add({ path: '/config' });
  // More than ten of them are in one minute.
  for (let count = 1; count <= 21; count += 1) {
    await set('/config/a', `v${count}`);
    await expect.poll(async () => (await me.rows()).at(-1)?.preview?.after).toBe(`v${count}`);
  }
  const { readPreviews } = previews;
  const merge = vi.spyOn(previews, 'readPreviews').mockImplementationOnce((...args) => {
    (flush.mock.contexts.at(-1) as HistoryWriter)['compact']();
    return readPreviews(...args);
  });
  const rows = await me.rows();
  expect(rows.filter(({ preview }) => preview?.after === undefined)).toEqual([]);
  expect(rows.reduce((sum, row) => sum + 1 + row.recorded!.thinned, 0)).toBe(21);
  expect(merge).toHaveBeenCalledTimes(2);
});
