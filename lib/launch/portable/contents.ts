// Fills the folder of a portable build: the npm package, Node and the launcher.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { extract } from 'tar';
import { noticeSeparator } from '../package/licenses.ts';
import { readManifest } from '../package/read-json.ts';
import { portableSbom } from '../package/sbom.ts';
import type { NodeBinary } from './node-binary.ts';

export function npm(folder: string, ...args: string[]) {
  const program = process.env.npm_execpath;
  if (program === undefined) throw new Error('Run this with npm: npm run portable');
  execFileSync(process.execPath, [program, ...args, '--loglevel=warn'], { cwd: folder, stdio: 'inherit' });
}

/** Returns the names of the package's executable files, because a folder on Windows does not keep their modes. */
export async function unpackPackage(tarball: string, folder: string) {
  const executables: string[] = [];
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
  }).catch((error: Error) => {
    throw new Error(`${tarball} cannot be unpacked: ${error.message}`, { cause: error });
  });
  if (
    !fs.existsSync(path.join(folder, 'server/bin/zoodeck.cmd')) ||
    readManifest(folder).dependencies !== undefined
  )
    throw new Error(`${tarball} is not a package of this version of Zoodeck. Make one with npm pack.`);
  return executables;
}

/** Adds Node with its licence, and lists it in the inventory. Returns the name of its file. */
export function addNode(node: NodeBinary, bytes: Buffer, license: string, folder: string) {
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
  const component = {
    ref: `node@${version}`,
    name: 'node',
    version,
    license: 'MIT',
    integrity: `sha256-${createHash('sha256').update(bytes).digest('base64')}`,
    delivery: 'bundled',
    purl: `pkg:generic/node@${version}`,
    cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
  } as const;
  fs.writeFileSync(inventory, portableSbom(fs.readFileSync(inventory, 'utf8'), component));
  return name;
}

/** Returns the name of its file. */
export function addLauncher(node: NodeBinary, folder: string) {
  const name = node.os === 'win32' ? 'zoodeck.cmd' : 'zoodeck';
  fs.copyFileSync(new URL(name, import.meta.url), path.join(folder, name));
  return name;
}
