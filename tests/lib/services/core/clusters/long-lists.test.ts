import { describe, expect, test } from 'vitest';
import { ConnectionFault } from '@/lib/client/faults';
import { isTooLongList, LongLists } from '@/lib/services/core/clusters/long-lists';

const lost = () => new ConnectionFault('lost', 'the connection ended');

/**
 * Simulates listing children over one connection. Every request stays pending until the test answers it or cuts the
 * connection.
 */
function reading(lengths: Readonly<Record<string, number>>) {
  const lists = new LongLists();
  for (const [path, length] of Object.entries(lengths)) lists.note(path, length);
  const asked: { path: string; answer: () => void; fail: (error: Error) => void }[] = [];
  const read = (path: string): Promise<string> =>
    lists
      .read(
        path,
        () =>
          new Promise<string>((resolve, reject) => {
            asked.push({ path, answer: () => resolve('names'), fail: reject });
          }),
      )
      .catch((error: Error) => (isTooLongList(error) ? 'too long' : error.message));
  const settled = () => new Promise((resolve) => setImmediate(resolve));
  const cut = () => {
    for (const one of asked.splice(0)) one.fail(lost());
  };
  return { lists, asked, read, settled, cut };
}

describe('a child list that broke the connection', () => {
  test('is requested only once, even by concurrent callers', async () => {
    const { asked, read, settled, cut } = reading({ '/wide': 30_000 });
    const all = [read('/wide'), read('/wide'), read('/wide')];
    await settled();
    expect(asked).toHaveLength(1);
    cut();
    expect(await Promise.all(all)).toEqual(['too long', 'too long', 'too long']);
    expect(await read('/wide')).toBe('too long');
    expect(asked).toHaveLength(0);
  });

  test('is requested again only after it has become much shorter', async () => {
    const { lists, asked, read, settled, cut } = reading({ '/wide': 30_000 });
    const first = read('/wide');
    await settled();
    cut();
    await first;
    lists.note('/wide', 29_999);
    expect(await read('/wide')).toBe('too long');
    lists.note('/wide', 26_000);
    const shorter = read('/wide');
    await settled();
    asked[0]!.answer();
    expect(await shorter).toBe('names');
  });

  test('is assumed to be the first long list in flight, and the others can be retried', async () => {
    const { asked, read, settled, cut } = reading({ '/one': 30_000, '/two': 30_000, '/short': 10 });
    const all = [read('/short'), read('/one'), read('/two')];
    await settled();
    cut();
    expect(await Promise.all(all)).toEqual(['the connection ended', 'too long', 'the connection ended']);
    void read('/two');
    await settled();
    expect(asked.map(({ path }) => path)).toEqual(['/two']);
  });
});

test('a caller that waits for a pending list gets a fresh result afterwards', async () => {
  const { asked, read, settled } = reading({ '/wide': 30_000 });
  const first = read('/wide');
  const second = read('/wide');
  await settled();
  asked.shift()!.answer();
  expect(await first).toBe('names');
  await settled();
  expect(asked).toHaveLength(1);
  asked[0]!.answer();
  expect(await second).toBe('names');
});

test('rejects a list of millions of children without sending a request', async () => {
  const { asked, read } = reading({ '/vast': 2_000_001 });
  expect(await read('/vast')).toBe('too long');
  expect(asked).toHaveLength(0);
});
