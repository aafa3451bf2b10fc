import { expect, test } from 'vitest';
import { StartHooks } from '@/lib/launch/start-hooks';

test('each hook runs once, whether it is registered before or after startup', () => {
  const hooks = new StartHooks();
  const started: string[] = [];
  hooks.add(() => started.push('early'));
  expect(started).toEqual([]);
  hooks.run();
  hooks.add(() => started.push('late'));
  hooks.run();
  expect(started).toEqual(['early', 'late']);
});
