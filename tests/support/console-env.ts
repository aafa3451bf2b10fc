/** Only the runs of `npm test` and `npm run test:all` have such a folder (tests/runner/steps.mjs). */
const hasRunFolder = process.env.TEST_RUN_FOLDER !== undefined;
const compileCache = `--import=${new URL('./compile-cache.mjs', import.meta.url).href}`;

/** The environment of a console that a test starts: without vitest's variables, and with the run's compile cache. */
export const consoleEnv = {
  NODE_ENV: undefined,
  VITEST: undefined,
  NODE_OPTIONS: hasRunFolder ? compileCache : undefined,
};
