// `npm run lenses` runs all real systems, and `npm run lenses -- kafka solr` runs only these files. `--install`
// installs their prerequisites.
//
// Several systems listen on every address and on fixed ports, so they run in a network namespace that has only
// loopback.
import { spawnSync } from 'node:child_process';
import { buildBundles } from '../../lib/launch/build.mjs';
import { install, needs, needsOf, reportMissing } from '../runner/needs.mjs';
import { projectFiles } from '../support/project-files.mjs';

const args = process.argv.slice(2).filter((arg) => arg !== '--install');
const used = projectFiles()
  .filter((file) => /^tests\/lenses\/(run\.mjs|.*\.test\.ts)$/.test(file))
  .flatMap((file) => needsOf(file));
const wanted = needs.filter((need) => used.includes(need));
if (process.argv.includes('--install')) await install(wanted, console.log);
if (reportMissing(wanted, console.log).length > 0) process.exit(1);
console.log('Maven fetches the systems that are missing. The first run takes some minutes.');
await import('./long/fetch.mjs');

await buildBundles();

const script = 'ip link set lo up && exec node_modules/.bin/vitest run --project "lenses*" "$@"';
const { status, error } = spawnSync('unshare', ['--net', 'sh', '-c', script, 'sh', ...args], {
  stdio: 'inherit',
});
if (error !== undefined) throw error;
process.exitCode = status ?? 1;
