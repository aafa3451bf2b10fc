import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { WatchedChange } from '@/lib/api/saved-watches';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import * as recordedAcls from '@/lib/services/core/redaction/recorded-acls';
import { me, restart, set, start, useScene } from './scene';

/** The history thins a busy znode while somebody reads it. */

useScene();

/** More than ten of them are in one minute. */
const writes = 21;
let writer: HistoryWriter;
const thin = (): void => writer['compact']();

beforeEach(async () => {
  const flush = vi.spyOn(HistoryWriter.prototype, 'flush');
  start();
  await me.add({ path: '/config' });
  for (let count = 1; count <= writes; count += 1) await write(count);
  writer = flush.mock.contexts.at(-1) as HistoryWriter;
});
afterEach(() => void vi.restoreAllMocks());

async function write(count: number): Promise<void> {
  const { position } = await me.list();
  await set('/config/a', `v${count}`);
  await expect.poll(async () => (await me.list()).position).toBeGreaterThan(position);
}

function expectRows(rows: readonly WatchedChange[], count: number): void {
  expect(rows.filter(({ preview }) => preview?.after === undefined)).toEqual([]);
  expect(rows.reduce((sum, row) => sum + 1 + row.recorded!.thinned, 0)).toBe(count);
}

async function expectEvents(
  stream: Awaited<ReturnType<typeof me.openChanges>>,
  count: number,
): Promise<void> {
  await expect.poll(() => stream.all('change').at(-1)?.data.new.text).toBe(`v${count}`);
  expect(stream.all('change').filter(({ data }) => data.new.text === undefined)).toEqual([]);
  expect(stream.all('change').reduce((sum, { data }) => sum + 1 + data.merged, 0)).toBe(count);
}

const openStream = () => me.openChanges('path=/config&lastEventId=0');

const { find } = HistoryReader.prototype;
const { laterAclsOf } = recordedAcls;
const moments = Object.entries({
  'between two blocks': () =>
    vi.spyOn(HistoryReader.prototype, 'find').mockImplementation(function* (this: HistoryReader, query) {
      for (const batch of find.call(this, query)) {
        yield batch;
        if (query.roots !== undefined) thin();
      }
    }),
  'before the values are loaded': () =>
    vi.spyOn(recordedAcls, 'laterAclsOf').mockImplementation((...args) => {
      thin();
      return laterAclsOf(...args);
    }),
});

test.each(moments)('a page counts each write once if they are thinned %s', async (_, arrange) => {
  arrange();
  expectRows(await me.rows(), writes);
});

test.each(moments)('a stream counts each write once if they are thinned %s', async (_, arrange) => {
  arrange();
  await expectEvents(await openStream(), writes);
});

/** Adds a write that counts the earlier ones, unless the minute has just ended. */
async function writeAndThin(): Promise<void> {
  vi.restoreAllMocks();
  const flush = writer.flush.bind(writer);
  vi.spyOn(writer, 'flush').mockImplementation((...args) => {
    const { newestId } = writer;
    flush(...args);
    if (writer.newestId > newestId) thin();
  });
  await write(writes + 1);
}

test('a later page and an open stream count each write once', async () => {
  const first = await me.page({ limit: 100 });
  const stream = await openStream();
  await expectEvents(stream, writes);
  await writeAndThin();
  expectRows([...first.changes, ...(await me.page({ after: first.position })).changes], writes + 1);
  await expectEvents(stream, writes + 1);
});

test.each([writes, 15])(
  'a stream that resumes after write %i and a restart counts each write once',
  async (got) => {
    const stream = await openStream();
    await expectEvents(stream, writes);
    stream.close();
    await writeAndThin();
    await restart(() => Promise.resolve());
    const resumed = await me.openChanges(`path=/config&lastEventId=${stream.all('change')[got - 1]!.id}`);
    await expect.poll(() => resumed.all('change').at(-1)?.data.new.text).toBe(`v${writes + 1}`);
    expect(resumed.all('change').reduce((sum, { data }) => sum + 1 + data.merged, got)).toBe(writes + 1);
  },
);
