/** Only the runs of `npm test` and `npm run test:all` have such a folder (tests/runner/steps.ts). */
const runFolder = process.env.TEST_RUN_FOLDER;

/** Without it, each console compiles 25 MB of Next and its build. */
export const compileCacheEnv = { NODE_COMPILE_CACHE: runFolder && `${runFolder}/bytecode` };

/** The environment of a console that a test starts: without vitest's variables, and with the run's compile cache. */
export const consoleEnv = {
  NODE_ENV: undefined,
  VITEST: undefined,
  NODE_OPTIONS: undefined,
  ...compileCacheEnv,
};
