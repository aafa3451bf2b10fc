// Fills the folder of a portable build: the npm package, its dependencies for one system, Node and the launcher.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { extract } from 'tar';
import { noticeSeparator } from '../package/licenses.ts';
import { portableSbom } from '../package/sbom.ts';

/** @import { NodeBinary } from './node-binary.ts' */

/** @param {string} file */
const readJson = (file) => JSON.parse(fs.readFileSync(file, 'utf8'));

/**
 * @param {string} folder
 * @param {string[]} args
 */
export function npm(folder, ...args) {
  const program = process.env.npm_execpath;
  if (program === undefined) throw new Error('Run this with npm: npm run portable');
  execFileSync(process.execPath, [program, ...args, '--loglevel=warn'], { cwd: folder, stdio: 'inherit' });
}

/**
 * Returns the names of the package's executable files, because a folder on Windows does not keep their modes.
 * @param {string} tarball
 * @param {string} folder
 */
export async function unpackPackage(tarball, folder) {
  /** @type {string[]} */
  const executables = [];
  fs.mkdirSync(folder);
  await extract({
    file: tarball,
    cwd: folder,
    strip: 1,
    strict: true,
    // npm dates every file 1985, and the server reports its file's date as that of the build.
    noMtime: true,
    onReadEntry: ({ path: name, mode = 0 }) => {
      if ((mode & 0o100) !== 0) executables.push(name.replace(/^package\//, ''));
    },
  }).catch((error) => {
    throw new Error(`${tarball} cannot be unpacked: ${error.message}`, { cause: error });
  });
  if (!fs.existsSync(path.join(folder, 'server/bin/zoodeck.cmd')))
    throw new Error(`${tarball} is not a package of this version of Zoodeck. Make one with npm pack.`);
  return executables;
}

/**
 * Installs the versions of the lock file, whose hashes npm checks, and which the inventory lists.
 * @param {string} lockFile
 * @param {NodeBinary} node
 * @param {string} folder
 */
export function installDependencies(lockFile, node, folder) {
  /** @type {Record<string, { dev?: boolean, optional?: boolean }>} */
  const locked = readJson(lockFile).packages;
  const binary = `node_modules/${node.libsql}`;
  if (locked[binary] === undefined) throw new Error(`libsql has no binary for ${node.label}.`);
  const { dependencies } = readJson(path.join(folder, 'package.json'));
  const needed = Object.entries(locked).filter(([name, { dev }]) => name !== '' && dev !== true);
  const lock = { lockfileVersion: 3, packages: { '': { dependencies }, ...Object.fromEntries(needed) } };
  const project = fs.mkdtempSync(`${folder}-dependencies-`);
  fs.writeFileSync(path.join(project, 'package.json'), JSON.stringify({ dependencies }));
  fs.writeFileSync(path.join(project, 'package-lock.json'), JSON.stringify(lock));
  npm(project, 'ci', `--os=${node.os}`, `--cpu=${node.cpu}`, '--ignore-scripts', '--no-audit', '--no-fund');
  // npm only warns if an optional package fails.
  if (!fs.existsSync(path.join(project, binary))) throw new Error(`npm did not install ${node.libsql}.`);
  for (const [name, { optional }] of needed)
    if (optional !== true || name === binary)
      fs.cpSync(path.join(project, name), path.join(folder, name), { recursive: true });
}

/**
 * Adds Node with its licence, and lists it in the inventory. Returns the name of its file.
 * @param {NodeBinary} node
 * @param {Buffer} bytes
 * @param {string} license
 * @param {string} folder
 */
export function addNode(node, bytes, license, folder) {
  const { version } = node;
  const name = node.os === 'win32' ? 'node/node.exe' : 'node/node';
  fs.mkdirSync(path.join(folder, 'node'));
  fs.writeFileSync(path.join(folder, name), bytes);
  fs.writeFileSync(path.join(folder, 'node/LICENSE'), license);
  fs.appendFileSync(
    path.join(folder, 'dist/LICENSES.txt'),
    `${noticeSeparator}node ${version}\n\n${license}`,
  );
  const inventory = path.join(folder, 'dist/sbom.cdx.json');
  const component = /** @type {const} */ ({
    ref: `node@${version}`,
    name: 'node',
    version,
    license: 'MIT',
    integrity: `sha256-${createHash('sha256').update(bytes).digest('base64')}`,
    delivery: 'bundled',
    purl: `pkg:generic/node@${version}`,
    cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
  });
  fs.writeFileSync(inventory, portableSbom(fs.readFileSync(inventory, 'utf8'), component, node.libsql));
  return name;
}

/**
 * Returns the name of its file.
 * @param {NodeBinary} node
 * @param {string} folder
 */
export function addLauncher(node, folder) {
  const name = node.os === 'win32' ? 'zoodeck.cmd' : 'zoodeck';
  fs.copyFileSync(new URL(name, import.meta.url), path.join(folder, name));
  return name;
}
