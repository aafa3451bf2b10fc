import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answerLengthMax, answerText } from '@/lib/services/entry/assistants/answer';

// This test blocks the event loop for seconds, so it must not share a file with tests that keep a session open.
test('any text round-trips, and no response exceeds the size limit', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (data) => JSON.parse(answerText({ data })).data === data),
  );
  const text = answerText({ data: Array.from({ length: 500 }, () => '<'.repeat(5_000)) });
  expect(text.length).toBeLessThanOrEqual(answerLengthMax);
  expect(JSON.parse(text).data.at(-1)).toEqual({ leftOut: 497 });
});
