import { expect, test } from 'vitest';
import { OwnWrites } from '@/lib/services/core/clusters/own-writes';

const answer = (zxid: bigint) => Promise.resolve({ zxid });

test('a change is the console’s own if all its notifications have zxids of its writes', async () => {
  const writes = new OwnWrites();
  await Promise.all([writes.track(answer(7n)), writes.track(answer(8n))]);
  await writes.whenSettled();
  const made = (...zxids: (bigint | null)[]) => writes.made({ kind: 'dataChanged', path: '/a', zxids });
  expect([made(7n), made(7n, 8n), made(7n, 9n), made(9n), made(null)]).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

test('a deletion reported without a zxid is matched by its path, once', () => {
  const writes = new OwnWrites();
  writes.noteDeleted('/a');
  const made = (path: string) => writes.made({ kind: 'deleted', path, zxids: [null] });
  expect([made('/b'), made('/a'), made('/a')]).toEqual([false, true, false]);
});

test('whenSettled waits for a pending write, even if the write is rejected', async () => {
  const writes = new OwnWrites();
  expect(writes.whenSettled()).toBeNull();
  let refuse: (error: Error) => void = () => undefined;
  const refused = writes.track(new Promise<{ zxid: bigint }>((_, reject) => (refuse = reject)));
  const waiting = writes.whenSettled();
  expect(waiting).not.toBeNull();
  refuse(new Error('BADVERSION'));
  await expect(refused).rejects.toThrow('BADVERSION');
  await waiting;
  expect(writes.whenSettled()).toBeNull();
});
