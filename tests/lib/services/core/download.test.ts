import { expect, test } from 'vitest';
import { downloadOf } from '@/lib/services/core/http/download';

test('a download lets other work run, even if its reader never waits', async () => {
  let hasOtherWorkRun = false;
  setImmediate(() => (hasOtherWorkRun = true));
  const response = downloadOf(
    async (emit) => {
      for (let lines = 0; lines < 200_000 && !hasOtherWorkRun; lines += 1) await emit('line\n');
      await emit(hasOtherWorkRun ? 'shared' : 'blocked');
    },
    { name: 'lines.txt', type: 'text/plain' },
  );
  expect((await response.text()).split('\n').at(-1)).toBe('shared');
});
