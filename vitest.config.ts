import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { canUnshare, ownNetworkPool } from './tests/runner/own-network.ts';
import { projectFiles, root } from './tests/support/project-files.ts';

// A project says how its files run. tests/suites.ts says which command runs them.

const alias = { '@': root, 'server-only': `${root}/tests/support/server-only.ts` };

// Reading these certificates can double the time that Node needs to start. Only npm needs them (tests/support/packed.ts).
process.env.REGISTRY_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? '';
delete process.env.NODE_EXTRA_CA_CERTS;

const globs = (...names: string[]): string[] => names.map((name) => `tests/${name}.test.ts`);

/** Fake timers would also run whatever an earlier file left in the process, and a mock needs new modules. */
const needOwnProcess = projectFiles().filter(
  (file) =>
    file.endsWith('.test.ts') &&
    /\bvi\.(useFakeTimers|mock|doMock|resetModules)\(/.test(readFileSync(`${root}/${file}`, 'utf8')),
);

const alone = globs(
  // The console blames a member only if it answers several times slower than the others. On a busy machine, all are slow.
  'e2e/incidents',
  // These programs move hundreds of megabytes within deadlines of their own.
  'field/console-backend',
  // It creates networks, and needs the machine's own for the npm registry.
  'install/image',
  // Healthy requests must finish within the client's timeouts of 400 ms, and a session of one second must not expire.
  'interop/console-faults',
  // The member must answer its leader within a syncLimit of 3 s while it applies its backlog.
  'interop/join-under-load',
  // A write must take less than the slow disk's 400 ms, and an election less than a fault's 2 s.
  'process/staged-faults',
);

/** These listen on fixed ports, or create networks. Chromium aborts its requests when the networks of its machine change. */
const needOwnNetwork = globs(
  'field/*',
  'lenses/long/*',
  'e2e/first-minute',
  'e2e/outages',
  'install/cluster',
  'portable/*',
  'process/default-config',
  'process/faults',
  'process/ipv6',
  'process/local-ensemble',
);
const inBrowser = globs('e2e/*', 'install/installed');

/**
 * The phases run one after the other. They have more workers than cores, because many tests wait half of their time. Still
 * more would slow each down, until deadlines of the product pass.
 */
const cores = availableParallelism();
const phases = {
  node: { maxWorkers: Math.min(cores + 2, 8), sequence: { groupOrder: 1 } },
  system: { maxWorkers: Math.min(cores + 1, 8), sequence: { groupOrder: 2 } },
  alone: { maxWorkers: 1, sequence: { groupOrder: 3 } },
};

const setup = (...names: string[]): string[] =>
  ['fail-on-warnings', 'property-settings', ...names].map((name) => `tests/support/${name}.ts`);

/** A unit test that fails or hangs ends within a minute. Its waits end earlier, because they say what was missing. */
const unitLimits = {
  testTimeout: 60_000,
  hookTimeout: 60_000,
  expect: { poll: { timeout: 45_000, interval: 100 } },
  env: { TEST_WAIT_MS: '45000' },
};

const projects = [
  {
    name: 'unit',
    ...phases.node,
    ...unitLimits,
    include: globs('{bench,components,faults,fuzz,lib,rules,server,sim}/**/*'),
    exclude: [...needOwnProcess, ...globs('sim/more-seeds')],
    // Loading the modules again for each file would take longer than its tests.
    isolate: false,
    setupFiles: setup('reset-after-file'),
  },
  { name: 'unit-isolated', ...phases.node, ...unitLimits, include: needOwnProcess },
  {
    name: 'unit-dom',
    ...phases.node,
    ...unitLimits,
    include: ['tests/**/*.test.tsx'],
    environment: './tests/support/dom/environment.ts',
    isolate: false,
    setupFiles: setup('reset-after-file', 'dom/setup'),
  },
  {
    name: 'servers',
    ...phases.system,
    include: globs('{api,install,interop,lenses,process}/**/*', 'sim/more-seeds'),
    exclude: [...inBrowser, ...needOwnNetwork, ...alone],
  },
  {
    name: 'browser',
    ...phases.system,
    include: inBrowser,
    exclude: [...needOwnNetwork, ...alone],
    // The files of a worker share Playwright and one Chromium.
    isolate: false,
    setupFiles: setup('failed-pages'),
  },
  {
    name: 'network',
    ...(canUnshare ? { ...phases.system, pool: ownNetworkPool } : phases.alone),
    include: needOwnNetwork,
    exclude: alone,
  },
  { name: 'alone', ...phases.alone, include: alone },
];

/** The longest files of their suites. If one started last, it would run while the other workers are idle. */
const longest = globs(
  'sim/seeds',
  'sim/clients/seeds',
  'sim/more-seeds',
  'install/release',
  'install/project',
  'install/cluster',
  'install/installed',
  'interop/everyday/everyday',
  'interop/ensemble-mixed',
  'process/faults',
  'process/commands/commands',
  'components/pages/watches',
);

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification) => longest.some((file) => moduleId.includes(file));
    const sorted = await super.sort(files);
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}

/** This limit only ends a system test or an extended test that hangs. Beside the others, a test can take several times as long as alone. */
const hangMs = 900_000;

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    globalSetup: 'tests/support/build-bundles.ts',
    projects: projects.map((own) => ({
      resolve: { alias },
      test: {
        tags: [{ name: 'extended', description: 'See tests/support/extended.ts.', timeout: hangMs }],
        testTimeout: hangMs,
        hookTimeout: hangMs,
        expect: { poll: { timeout: 60_000, interval: 100 } },
        // The summary of a run has only the message of each failure, so that must show the values.
        chaiConfig: { truncateThreshold: 280 },
        setupFiles: setup(),
        ...own,
      },
    })),
    coverage: {
      provider: 'v8',
      // With this list, the report also has the files that no test loads.
      include: ['{app,components,lib,server}/**/*.{ts,tsx,mjs}', 'instrumentation*.ts'],
      exclude: ['**/*.d.ts'],
      reporter: ['text-summary', 'html', 'json', 'json-summary'],
      reportOnFailure: true,
    },
  },
});
