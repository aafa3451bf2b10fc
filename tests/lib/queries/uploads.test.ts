import { expect, test } from 'vitest';
import { nextPartBytes } from '@/lib/queries/uploads';

test.each([3_000, 50_000, 1_000_000, 100_000_000])(
  'upload parts adapt to stay within proxy timeouts at %i bytes a second',
  (speed) => {
    // Starts with the largest part size, as when a laptop leaves a fast network.
    let size = 8 * 1_048_576;
    for (let part = 0; part < 10; part += 1) size = nextPartBytes(size, (size / speed) * 1000);
    expect(size / speed).toBeLessThan(30);
    expect(size).toBeGreaterThanOrEqual(Math.min(speed / 2, 8 * 1_048_576));
  },
);
