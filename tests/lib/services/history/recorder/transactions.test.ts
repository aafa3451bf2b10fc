import { expect, test } from 'vitest';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import { idAfter } from '@/lib/services/history/recorder/transactions';
import { Random } from '../../../../sim/random';
import { someDrafts, withTempDir } from '../../../data/history/drafts';

test('finds the position of a transaction in the history by its zxid', () =>
  withTempDir('transactions', async (folder) => {
    const start = Date.now() - 3_600_000;
    let nowMs = start;
    const writer = new HistoryWriter(folder, { days: 30, bytes: 1e9 }, () => nowMs);
    const drafts = someDrafts(new Random(1), 6_000, start);
    for (let at = 0; at < drafts.length; at += 1_500) {
      for (const draft of drafts.slice(at, at + 1_500)) writer.add(draft);
      nowMs = drafts[at + 1_499]!.atMs + 1;
      writer.flush(BigInt(at + 1_500));
    }
    writer.close();
    const reader = new HistoryReader(folder);
    const all = [...reader.find({})].flat();
    for (const { zxid, id } of all.filter((_, index) => index % 997 === 0)) {
      const after = idAfter(reader, zxid);
      expect(after).toBeGreaterThan(id);
      const [first] = reader.find({ before: after });
      // The position is at most one second of changes away.
      expect(
        first!.some((change) => change.zxid === zxid) ||
          first![0]!.atMs - 1_000 <= all.find((one) => one.id === id)!.atMs,
      ).toBe(true);
    }
    expect(idAfter(reader, 10n ** 9n)).toBe(Number.MAX_SAFE_INTEGER);
    reader.close();
  }));
