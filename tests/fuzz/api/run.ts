import { loadavg } from 'node:os';
import { watchHealth, type Wait } from './health';
import { discover, fuzzRoutes } from './routes';
import { heapMiB, Scene } from './scene';
import { parseHostileFiles, parseHostileValues } from './work';

/**
 * The target `api` of `npm run fuzz`.
 *
 * It tests the limits of every route and MCP tool on a real console. Fields for addresses, commands and folders only
 * get those of the test's own servers. It fails if the console ends, fails internally or sends a refusal above 16 KiB,
 * or if /api/health takes more than 250 ms. On a busy machine, compare each wait with the processor time printed beside
 * it.
 */

const waitMsMax = 250;
const casesPerSeed = 10;
const shownWaits = 8;

/** Prints the longest health check waits, each with the request that was running. */
function report(scene: Scene, waits: readonly Wait[], measure: 'ms' | 'cpuMs'): void {
  const shown = new Set<string | undefined>();
  for (const wait of [...waits].sort((one, other) => other[measure] - one[measure])) {
    const during = scene.sent.findLast(({ at }) => at <= wait.at + wait.ms / 2)?.label;
    if (!shown.has(during))
      console.log(`  ${wait.ms} ms, ${wait.cpuMs.toFixed(0)} ms of event loop CPU: ${during}`);
    if (shown.add(during).size === shownWaits) return;
  }
}

/** Prints the findings, and returns whether the run passed. */
export async function fuzzApi(seed: number, seeds: number): Promise<boolean> {
  const scene = await Scene.start();
  let waits: Wait[];
  try {
    const operations = await discover(scene);
    const endWatch = await watchHealth(scene.running.url, scene.running.child.pid);
    try {
      for (let round = 0; round < seeds; round += 1)
        await fuzzRoutes(scene, operations, { seed: seed + round, cases: casesPerSeed, withFiles: true });
      await parseHostileValues(scene);
      await parseHostileFiles(scene);
      await scene.requireUp('all requests');
    } catch (error) {
      scene.failures.push(String(error));
    }
    waits = await endWatch();
    scene.failures.push(...scene.loggedErrors());
    const statuses = [...scene.statuses].sort().map(([status, count]) => `${status}: ${count}`);
    console.log(
      `api: ${scene.sent.length} requests to ${operations.length} operations (${statuses.join(', ')}).`,
    );
  } finally {
    await scene.stop();
  }
  for (const failure of new Set(scene.failures)) console.log(`api: ${failure}`);
  const longest = waits.reduce((most, { ms }) => Math.max(most, ms), 0);
  const load = loadavg()[1]!.toFixed(1);
  console.log(
    `The longest of ${waits.length} waits for /api/health (limit ${waitMsMax} ms, heap ${heapMiB} MiB, load ${load}):`,
  );
  report(scene, waits, 'ms');
  console.log('Those with the most processor time, which depends less on other programs:');
  report(scene, waits, 'cpuMs');
  return scene.failures.length === 0 && longest <= waitMsMax;
}
