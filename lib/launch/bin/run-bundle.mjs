// The package's commands begin here, because npm can start only a Node program on Windows. This file uses old syntax,
// so that an old Node can still print the version error.
import { existsSync } from 'fs';
import { nodeFault, oldestNode } from '../node-version.mjs';

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  process.stderr.write(message + '\n');
  process.exit(1);
}

/**
 * @param {string} command
 * @param {string} bundle a file in dist/server
 */
export function runBundle(command, bundle) {
  const url = new URL('../../../dist/server/' + bundle, import.meta.url);
  if (nodeFault(process.versions.node))
    fail(`${command}: Node.js ${oldestNode} or later is needed; this is ${process.version}.`);
  if (!existsSync(url)) fail(command + ': it is not built; run npm run build first.');
  import(url.href).catch((error) => fail(error.message));
}
