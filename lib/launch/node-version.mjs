// This file is loaded first, by any version of Node, so it uses old syntax and has no imports.

/** The minimum major version of Node. A test keeps it equal to `engines` in package.json. */
export const oldestNode = 26;

/**
 * Returns an error message if the Node version (`process.versions.node`) is too old, otherwise null.
 * @param {string} version
 */
export function nodeFault(version) {
  if (parseInt(version, 10) >= oldestNode) return null;
  return (
    'Zoodeck needs Node ' +
    oldestNode +
    ' or newer; this is Node ' +
    version +
    '. Get a newer one from https://nodejs.org.'
  );
}
