// Which test files belong to which vitest project, and which projects to which tier (docs/develop/testing.md).
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { projectFiles, root } from './support/project-files.mjs';

/** Files whose `apache` is the newest release; elsewhere it is Debian's. */
const newest = [
  ...['conformance/conformance', 'clients', 'console-probes', 'differences', 'ensemble-mixed', 'zk-cli'],
  ...['folder-sizes', 'kazoo', 'metrics', 'migration', 'read-only', 'shared-locks', 'zk-data-logs'],
].map((name) => `tests/interop/${name}.test.ts`);

/** Tests of code that keeps something in its process, such as a host, a journal or sessions. Each file gets its own modules. */
const apart = [
  'tests/{faults,fuzz}/**/*.test.ts',
  'tests/lib/{services,client,recipes}/**/*.test.{ts,tsx}',
  'tests/lib/config/live-settings.test.ts',
  'tests/lib/launch/config-reloader.test.ts',
];

/** Fake timers would also run whatever an earlier file left in the process, such as a client that keeps reconnecting. */
const fakeTimers = projectFiles().filter(
  (file) => /\.test\.tsx?$/.test(file) && readFileSync(`${root}/${file}`, 'utf8').includes('useFakeTimers('),
);

/** Browser tests of features beyond the tree, roles, charts, watches and ACLs. CI tests their services, and opens every page. */
const lessUsed = [
  ...['assistants', 'backups', 'clients', 'compare', 'exports', 'fleet', 'heartbeat', 'identity', 'imports'],
  ...['intended-loss', 'lens-systems', 'lenses', 'protobuf', 'snapshots', 'speed', 'storage', 'terms'],
  ...['timeline', 'usage'],
].map((name) => `tests/e2e/${name}.test.ts`);

const makesNetworks = 'tests/e2e/outages.test.ts';
const comparesLatencies = 'tests/e2e/incidents.test.ts';
const hasDeadlines = 'tests/field/console-backend.test.ts';
const installedInBrowser = 'tests/install/installed.test.ts';
const moreSeeds = 'tests/sim/more-seeds.test.ts';
const otherReleases = 'tests/process/releases.test.ts';
const buildsImage = 'tests/install/image.test.ts';
const runsKubernetes = 'tests/install/cluster.test.ts';
const buildsFromGit = ['tests/install/project.test.ts', 'tests/install/release.test.ts'];

/** A limit only ends a test that hangs. Beside the others, a test can take several times as long as alone. */
const hangMs = 480_000;

/** @type {import('./tiers.d.mts').Project[]} */
export const projects = [
  {
    name: 'unit',
    step: 'node',
    include: ['tests/{rules,server,components,lib}/**/*.test.{ts,tsx}'],
    exclude: [...apart, ...fakeTimers],
    timeoutMs: hangMs,
    // Loading the modules again for each file would take longer than its tests.
    sharesModules: true,
  },
  { name: 'unit-apart', step: 'node', include: apart, exclude: fakeTimers, timeoutMs: hangMs },
  { name: 'unit-timers', step: 'node', include: fakeTimers, timeoutMs: hangMs, hasOwnProcess: true },
  {
    name: 'sim',
    step: 'node',
    include: ['tests/sim/**/*.test.ts'],
    exclude: [moreSeeds],
    timeoutMs: 900_000,
  },
  { name: 'api', step: 'node', include: ['tests/api/**/*.test.ts'], timeoutMs: hangMs },

  {
    name: 'process',
    step: 'servers',
    include: ['tests/process/**/*.test.ts'],
    exclude: [otherReleases],
    timeoutMs: hangMs,
  },
  {
    name: 'interop',
    step: 'servers',
    include: ['tests/interop/**/*.test.ts'],
    exclude: newest,
    timeoutMs: hangMs,
  },
  {
    name: 'interop-newest',
    step: 'servers',
    include: newest,
    timeoutMs: hangMs,
    env: { APACHE_RELEASE: process.env.APACHE_RELEASE ?? 'apache 3.9' },
  },
  {
    name: 'install',
    step: 'servers',
    include: ['tests/install/**/*.test.ts'],
    exclude: [installedInBrowser, buildsImage, runsKubernetes, ...buildsFromGit],
    timeoutMs: hangMs,
  },
  { name: 'lenses', step: 'servers', include: ['tests/lenses/*.test.ts'], timeoutMs: hangMs },
  {
    name: 'e2e',
    step: 'browser',
    include: ['tests/e2e/**/*.test.ts', installedInBrowser],
    exclude: [makesNetworks, comparesLatencies, ...lessUsed],
    timeoutMs: hangMs,
    // The files of a worker share Playwright, one Chromium and the tests' support.
    sharesModules: true,
  },
  { name: 'e2e-outages', step: 'outages', include: [makesNetworks], timeoutMs: hangMs },
  {
    name: 'field',
    step: 'field',
    include: ['tests/field/**/*.test.ts'],
    exclude: [hasDeadlines],
    timeoutMs: hangMs,
  },
  { name: 'field-heavy', step: 'heavy', include: [hasDeadlines], timeoutMs: hangMs },

  // The long tier also runs some rows of the other tiers' files (tests/support/matrix.ts).
  { name: 'sim-more', step: 'seeds', include: [moreSeeds], timeoutMs: 5_400_000 },
  { name: 'e2e-more', step: 'features', include: lessUsed, timeoutMs: hangMs, sharesModules: true },
  { name: 'e2e-alone', step: 'alone', include: [comparesLatencies], timeoutMs: hangMs },
  { name: 'process-releases', step: 'releases', include: [otherReleases], timeoutMs: hangMs },
  { name: 'install-image', step: 'image', include: [buildsImage], timeoutMs: hangMs },
  { name: 'install-git', step: 'background', include: buildsFromGit, timeoutMs: hangMs },
  { name: 'install-cluster', step: 'cluster', include: [runsKubernetes], timeoutMs: hangMs },
  { name: 'lenses-long', step: 'lenses', include: ['tests/lenses/long/*.test.ts'], timeoutMs: 400_000 },
];

const cores = availableParallelism();

/**
 * A step is one vitest process, whose projects share its workers. One file more than there are cores runs at once, because many tests
 * spend half of their time waiting for elections and session timeouts. More would only slow each down, until deadlines of the product pass.
 *
 * @type {Record<string, import('./tiers.d.mts').Step>}
 */
export const steps = {
  node: { tier: 'fast', workers: Math.min(cores + 2, 8) },
  servers: { tier: 'system', workers: Math.min(cores + 1, 10) },
  // These three compute for minutes without a deadline. They do so at the lowest priority, while the tests beside them wait.
  image: { tier: 'long', workers: 1 },
  seeds: { tier: 'long', workers: 1 },
  background: { tier: 'long', workers: 1 },
  // `field` runs beside it, and in the long tier `background`.
  browser: { tier: 'system', workers: Math.min(cores, 6) },
  // Chromium aborts its requests when the networks of its machine change, and this file changes them.
  outages: { tier: 'system', workers: 1, hasOwnNetwork: true },
  // Programs from the field listen on ports of their own choice.
  field: { tier: 'system', workers: 1, hasOwnNetwork: true },
  // These programs move hundreds of megabytes within deadlines of their own, so they need a processor to themselves.
  heavy: { tier: 'system', workers: 1, hasOwnNetwork: true },
  // The console blames a member only if it answers several times slower than the others. On an overloaded machine all are slow.
  alone: { tier: 'long', workers: 1 },
  features: { tier: 'long', workers: Math.min(cores, 6) },
  releases: { tier: 'long', workers: 1 },
  // Its pods have networks of their own.
  cluster: { tier: 'long', workers: 1, hasOwnNetwork: true },
  // Several systems listen on every address and on fixed ports.
  lenses: { tier: 'long', workers: 1, hasOwnNetwork: true },
};
