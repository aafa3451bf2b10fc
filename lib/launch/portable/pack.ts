// `npm run portable` packs the npm package with a Node binary, so that it runs on a machine without Node.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { create } from 'tar';
import { ZipFile } from 'yazl';
import { readManifest } from '../package/read-json.ts';
import { addLauncher, addNode, npm, unpackPackage } from './contents.ts';
import { describeNode } from './node-binary.ts';

const usage = `Usage: npm run portable -- [--node FILE] [--license FILE] [--package PATH] [--out FOLDER]

Writes a zip file for Windows, or a tar file for Linux or macOS, and its SHA-256 checksum. The Node binary decides the system.

  --node     a Node binary from nodejs.org, for any system (default: the one that runs this command)
  --license  Node's licence (default: the file LICENSE in the binary's folder, or in the one above)
  --package  the result of npm pack, or the folder that has it (default: pack this checkout)
  --out      where to write the files (default: dist/release)`;

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** The folder has no version in its name, so that shortcuts and the PATH survive an upgrade. */
const folderName = 'zoodeck';

/** npm changes to the checkout, but the user's paths are relative to where npm was called. */
const given = (name: string) => path.resolve(process.env.INIT_CWD ?? '.', name);

function read(what: string, file: string) {
  if (fs.statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new Error(`${what} must be a file, but ${file} is not.`);
  return fs.readFileSync(file);
}

function licenseOf(nodeFile: string, named: string | undefined) {
  const folder = path.dirname(fs.realpathSync(nodeFile));
  const usual = ['.', '..', '../share/doc/nodejs'].map((one) => path.join(folder, one, 'LICENSE'));
  const candidates = named === undefined ? usual.filter((file) => fs.existsSync(file)) : [given(named)];
  const texts = candidates.map((file) => read('--license', file).toString());
  const license = texts.find((text) => text.includes('Node.js is licensed for use as follows'));
  if (license !== undefined) return license;
  const fact =
    named === undefined ? `Node's licence is not beside ${nodeFile}` : `${named} is not Node's licence`;
  throw new Error(`${fact}. Name the file LICENSE of that release with --license.`);
}

function packageFile(named: string | undefined, work: string) {
  if (named === undefined) npm(root, 'pack', '--pack-destination', work);
  const place = named === undefined ? work : given(named);
  if (fs.statSync(place, { throwIfNoEntry: false })?.isDirectory() !== true) return place;
  const [name, ...others] = fs.readdirSync(place).filter((one) => /^zoodeck-.*\.tgz$/.test(one));
  if (name !== undefined && others.length === 0) return path.join(place, name);
  throw new Error(
    `${place} must have one file zoodeck-*.tgz, but has ${name === undefined ? 0 : others.length + 1}.`,
  );
}

async function writeArchive(folder: string, executables: readonly string[], file: string) {
  const names = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.statSync(path.join(folder, name)).isFile())
    .map((name) => name.replaceAll(path.sep, '/'))
    .sort();
  const modeOf = (name: string) => (executables.includes(name) ? 0o100_755 : 0o100_644);
  if (file.endsWith('.zip')) {
    const zip = new ZipFile();
    for (const name of names)
      zip.addFile(path.join(folder, name), `${folderName}/${name}`, { mode: modeOf(name) });
    zip.end();
    return pipeline(zip.outputStream, fs.createWriteStream(file));
  }
  return create(
    {
      file,
      cwd: folder,
      prefix: folderName,
      gzip: true,
      portable: true,
      onWriteEntry: (entry) => (entry.mode = modeOf(entry.path) & 0o777),
    },
    names,
  );
}

async function pack(options: Partial<Record<'node' | 'license' | 'package' | 'out', string>>, work: string) {
  const nodeFile = given(options.node ?? process.execPath);
  const bytes = read('--node', nodeFile);
  const node = describeNode(nodeFile, bytes);
  const license = licenseOf(nodeFile, options.license);
  const folder = path.join(work, folderName);
  const executables = await unpackPackage(packageFile(options.package, work), folder);
  executables.push(addNode(node, bytes, license, folder), addLauncher(node, folder));

  const { version } = readManifest(folder);
  const name = `zoodeck-${version}-${node.label}.${node.os === 'win32' ? 'zip' : 'tar.gz'}`;
  const out = options.out === undefined ? path.join(root, 'dist/release') : given(options.out);
  const file = path.join(out, name);
  fs.mkdirSync(out, { recursive: true });
  await writeArchive(folder, executables, file);
  const checksum = createHash('sha256').update(fs.readFileSync(file)).digest('hex');
  fs.writeFileSync(`${file}.sha256`, `${checksum}  ${name}\n`);
  console.log(`Wrote ${file}, with Node ${node.version}.`);
}

const work = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-portable-'));
try {
  const { values } = parseArgs({
    options: {
      node: { type: 'string' },
      license: { type: 'string' },
      package: { type: 'string' },
      out: { type: 'string' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) console.log(usage);
  else await pack(values, work);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
} finally {
  fs.rmSync(work, { recursive: true, force: true });
}
