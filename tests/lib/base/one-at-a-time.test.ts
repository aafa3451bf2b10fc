import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { oneAtATime } from '@/lib/base/one-at-a-time';

test('tasks never overlap, keep their order, and fail only for their own caller', async () => {
  await fc.assert(
    fc.property(fc.scheduler(), fc.array(fc.boolean()), async (scheduler, failing) => {
      const enqueue = oneAtATime();
      const steps: string[] = [];
      const results = failing.map((fails, at) =>
        enqueue(async () => {
          steps.push(`start ${at}`);
          await scheduler.schedule(Promise.resolve());
          steps.push(`end ${at}`);
          if (fails) throw new Error(`failed ${at}`);
          return at;
        }).catch((error: Error) => error.message),
      );
      expect(await scheduler.waitFor(Promise.all(results))).toEqual(
        failing.map((fails, at) => (fails ? `failed ${at}` : at)),
      );
      expect(steps).toEqual(failing.flatMap((_, at) => [`start ${at}`, `end ${at}`]));
    }),
  );
});
