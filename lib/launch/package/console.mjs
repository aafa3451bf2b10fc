// Copies the built console from `.next/standalone` into the package. It omits platform-specific packages, replaces
// symbolic links (npm does not pack them), and removes this checkout's absolute paths.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** npm installs these as dependencies, because they have platform-specific parts. */
const installedByNpm = ['libsql', '@libsql', '@neon-rs', 'detect-libc'];
/** Only needed to resize images, which the console never does. */
const unused = ['sharp', '@img', 'semver'];

export function copyConsole(root, target) {
  const standalone = path.join(root, '.next', 'standalone');
  const modules = path.join(standalone, 'node_modules');
  const without = new Set([...installedByNpm, ...unused].map((name) => path.join(modules, name)));
  const links = path.join(standalone, '.next', 'node_modules');
  rmSync(target, { recursive: true, force: true });
  for (const name of ['.next', 'node_modules']) {
    const filter = (file) => !without.has(file) && file !== links && !file.endsWith('.map');
    cpSync(path.join(standalone, name), path.join(target, name), { recursive: true, filter });
  }
  cpSync(path.join(root, '.next', 'static'), path.join(target, '.next', 'static'), { recursive: true });
  replaceLinks(links, target);
  forgetFolder(root, path.join(target, '.next', 'required-server-files.json'));
}

/** Next references each unbundled package through a link whose name ends in a hash. */
function replaceLinks(links, target) {
  for (const name of existsSync(links) ? readdirSync(links) : []) {
    const original = name.replace(/-[0-9a-f]{16}$/, '');
    const folder = path.join(target, '.next', 'node_modules', name);
    if (installedByNpm.includes(original)) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(path.join(folder, 'index.js'), `module.exports = require('${original}');\n`);
    } else {
      cpSync(path.join(target, 'node_modules', original), folder, { recursive: true });
    }
  }
}

function forgetFolder(root, file) {
  const folder = root.replace(/[/\\]$/, '');
  const { config } = JSON.parse(readFileSync(file, 'utf8'), (_, value) =>
    typeof value === 'string' && value.startsWith(folder) ? undefined : value,
  );
  writeFileSync(file, JSON.stringify({ version: 1, config }));
}
