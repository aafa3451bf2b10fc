import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { runToEnd, startChild } from '../support/child';
import { ConsoleApi, zoodeck } from '../support/console-api';
import { root } from '../support/member';
import { ensemblePorts, freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { builtCheckout } from './checkout';
import { fill } from './fill';
import { features, fixtureFolder, loginConfig, password, type Fixture } from './fixture';

/** Lets the code of a release write a data folder. `zoodeck backup` then packs it, which migrates nothing. */

async function writeData(checkout: string, home: string, dataDir: string): Promise<Fixture> {
  const has = features.filter((name) =>
    ['app/api', 'app/api/clusters/[cluster]'].some((folder) => existsSync(path.join(checkout, folder, name))),
  );
  const port = await freePort();
  const serverPort = await ensemblePorts();
  const args = ['--data', dataDir, '--port', String(port), '--server-port', String(serverPort)];
  // Only the recorder needs a leader, and a single server starts faster.
  if (!has.includes('recorder')) args.push('--single');
  if (has.includes('tokens')) {
    const config = path.join(home, 'zoodeck.yaml');
    await writeFile(config, loginConfig);
    args.push('--config', config);
    for (const name of ['ann', 'bob'])
      zoodeck(['user', 'add', name, '--group', 'sre', '--data', dataDir], password, checkout);
  }
  const child = startChild(process.execPath, ['lib/launch/start.mjs', ...args], { cwd: checkout });
  try {
    const api = new ConsoleApi(`http://127.0.0.1:${port}`);
    await until('the console is ready', () => api.fetch('GET', '/health/ready'));
    return { features: has, ...(await fill(api, has, serverPort)), at: Date.now() };
  } finally {
    await child.stop(20_000);
  }
}

const [commit, built] = process.argv.slice(2);
if (commit === undefined) throw new Error('Usage: node tests/releases/run-write.ts RELEASE [BUILT_CHECKOUT]');
const home = await tempDir('release');
try {
  const dataDir = path.join(home, 'data');
  const fixture = await writeData(built ?? (await builtCheckout(commit)), home, dataDir);
  const file = path.join(fixtureFolder, commit);
  console.log(zoodeck(['backup', `${file}.zip`, '--force', '--data', dataDir]));
  await writeFile(`${file}.json`, JSON.stringify(fixture));
  await runToEnd('npx', ['oxfmt', `${file}.json`], { cwd: root });
} finally {
  await removeDir(home);
}
