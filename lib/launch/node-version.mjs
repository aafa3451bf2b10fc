// This file is loaded first, by any version of Node, so it uses old syntax and has no imports.

/** The minimum Node version as major and minor. A test keeps it equal to `engines` in package.json. */
export const oldestNode = /** @type {const} */ ([20, 19]);

/**
 * Returns an error message if the Node version (`process.versions.node`) is too old, otherwise null.
 * @param {string} version
 */
export function nodeFault(version) {
  const parts = version.split('.');
  const major = Number(parts[0]);
  const minor = Number(parts[1]);
  if (major > oldestNode[0] || (major === oldestNode[0] && minor >= oldestNode[1])) return null;
  return (
    'Zoodeck needs Node ' +
    oldestNode.join('.') +
    ' or newer; this is Node ' +
    version +
    '. Get a newer one from https://nodejs.org.'
  );
}
