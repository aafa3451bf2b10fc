import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { projects, steps, type Project } from './tests/tiers.mjs';

const root = fileURLToPath(new URL('.', import.meta.url));
const alias = { '@': root.replace(/\/$/, ''), 'server-only': `${root}tests/support/server-only.ts` };

// Reading these certificates can double the time that Node needs to start. Only npm needs them (tests/support/packed.ts).
process.env.REGISTRY_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? '';
delete process.env.NODE_EXTRA_CA_CERTS;

/** Test files run in parallel. They share only the machine, and tests/support/ports.ts gives them separate ports. */
function project({ step, timeoutMs, sharesModules = false, hasOwnProcess = false, ...own }: Project) {
  const setup = ['property-settings'];
  if (!sharesModules) setup.push('fresh-modules');
  if (own.name.startsWith('e2e')) setup.push('failed-pages');
  return {
    resolve: { alias },
    test: {
      ...own,
      // V8 keeps the counters of each copy of a module, so with coverage a reused worker would get slower with each file.
      isolate: hasOwnProcess || (!sharesModules && process.argv.includes('--coverage.enabled')),
      tags: [{ name: 'long', description: 'Rows of a matrix that only the long tier runs.' }],
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      maxWorkers: steps[step]!.workers,
      // If one vitest command names projects from several steps, the steps run one after another.
      sequence: { groupOrder: Object.keys(steps).indexOf(step) },
      setupFiles: setup.map((name) => `${root}tests/support/${name}.ts`),
      environment: 'node' as const,
      // Generous, because a busy machine is slow. It only limits how long a failing poll takes.
      expect: { poll: { timeout: 60_000, interval: 100 } },
    },
  };
}

/**
 * Test files that are slow for their size, which is what vitest sorts by. They start first: if one started last, it
 * would run alone while the other worker is idle.
 */
const longest = [
  'sim/seeds',
  'sim/clients/seeds',
  'api/releases',
  'server/storage/power-loss',
  'server/net/fuzz',
  'fuzz/fuzz',
  'process/signals',
  'process/faults',
  'process/start',
  'process/many-connections',
  'process/proxies-configured',
  'interop/conformance/conformance',
  'interop/console-quorum-lost',
  'interop/incidents/clients',
  'interop/ensemble-mixed',
  'interop/migration',
  'interop/quorum-security',
  'interop/cluster-replaced',
  'interop/read-only',
  'e2e/guide',
  'e2e/hostile-names',
  'e2e/hostile-pages',
  'e2e/pages',
  'install/installed',
];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification): number => {
      const index = longest.findIndex((name) => moduleId.endsWith(`/tests/${name}.test.ts`));
      return index < 0 ? longest.length : index;
    };
    return (await super.sort(files)).sort((one, other) => rankOf(one) - rankOf(other));
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: projects.map(project),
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
