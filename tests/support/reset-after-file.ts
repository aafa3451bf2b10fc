import { afterAll, vi } from 'vitest';
import { resetServices } from './singletons';

// The unit test files of a worker share its process and its modules. This hook runs after all hooks of a file.

const env = { ...process.env };
// Libraries and child processes of many files each listen for the exit.
process.setMaxListeners(0);

afterAll(async () => {
  await resetServices();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
  Object.assign(process.env, env);
});
