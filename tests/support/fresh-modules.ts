import { afterAll, vi } from 'vitest';
// Imported first, so that its ports stay claimed until the process really ends: a forgotten client may still connect to one.
import './ports';

// Runs before each file of most projects (tests/tiers.mjs). It makes the end of a file act like the end of its process:
// the next file gets new modules, and so new services. Evaluating them again takes an eighth of the time that a new
// process needs to load them.

const env = { ...process.env };
process.setMaxListeners(0);
const ownListeners = new Set(process.listeners('exit'));

const intervals: NodeJS.Timeout[] = [];
const realSetInterval = setInterval;
globalThis.setInterval = ((...args: Parameters<typeof setInterval>) => {
  const interval = realSetInterval(...args);
  intervals.push(interval);
  return interval;
}) as typeof setInterval;

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  globalThis.setInterval = realSetInterval;
  for (const interval of intervals) clearInterval(interval);
  for (const listener of process.listeners('exit').filter((one) => !ownListeners.has(one))) {
    process.off('exit', listener);
    listener(0);
  }
  for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
  Object.assign(process.env, env);
  for (const key of Object.getOwnPropertySymbols(globalThis))
    if (key.description?.startsWith('zoodeck.')) Reflect.deleteProperty(globalThis, key);
  vi.resetModules();
});
