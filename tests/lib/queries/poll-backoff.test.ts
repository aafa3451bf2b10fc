import { expect, test } from 'vitest';
import { pollBackoffMs } from '@/lib/queries/poll-backoff';

test('the polling interval starts short and doubles up to the given maximum', () => {
  const waits = [0, 1, 2, 3, 4, 5, 6, 2_000].map((dataUpdateCount) =>
    pollBackoffMs(500, { dataUpdateCount }),
  );
  expect(waits).toEqual([50, 50, 100, 200, 400, 500, 500, 500]);
});
