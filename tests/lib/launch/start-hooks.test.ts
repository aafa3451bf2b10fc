import { expect, test } from 'vitest';
import { StartHooks } from '@/lib/launch/start-hooks';

test('work starts once, whether it is registered before or after the console serves', () => {
  const hooks = new StartHooks();
  const started: string[] = [];
  hooks.add(() => started.push('early'));
  expect(started).toEqual([]);
  hooks.run();
  hooks.add(() => started.push('late'));
  hooks.run();
  expect(started).toEqual(['early', 'late']);
});
