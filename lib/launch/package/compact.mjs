// Shrinks the console's server code, so that it loads faster and needs less memory and disk.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { compileFunction } from 'node:vm';
import { transform } from 'esbuild';

/**
 * Node prints the whole line of an uncaught error, so lines stay short.
 * @type {import('esbuild').TransformOptions}
 */
const minified = {
  minify: true,
  lineLimit: 500,
  charset: 'utf8',
  legalComments: 'inline',
};
/**
 * A checkout has room for all names, which help in profiles. V8 keeps an ASCII source in half the memory.
 * @type {import('esbuild').TransformOptions}
 */
const stripped = { minifyWhitespace: true, lineLimit: 500, charset: 'ascii', legalComments: 'none' };
const chunkStart = 'module.exports = [';
/** All smaller chunks together are about as large as one of the large ones, and load as quickly. */
const smallChunkChars = 16_000;

/** @param {string} folder */
function scriptsBelow(folder) {
  const entries = readdirSync(folder, { withFileTypes: true, recursive: true });
  return entries
    .filter((entry) => entry.isFile() && entry.name.endsWith('.js'))
    .map((entry) => path.join(entry.parentPath, entry.name))
    .sort();
}

/**
 * Turbopack writes the same modules again for each group of routes, in over a thousand chunks. This keeps one copy of
 * equal chunks, joins the small ones, and renames their references. `build` is the folder `.next`.
 * @param {string} build
 * @param {'checkout' | 'package'} target
 */
export async function compactChunks(build, target) {
  const renamed = new Map();
  // Each folder has its own runtime.
  for (const folder of ['server/chunks', 'server/chunks/ssr']) joinChunks(build, folder, renamed);
  const work = scriptsBelow(path.join(build, 'server')).map(async (file) => {
    const code = readFileSync(file, 'utf8');
    const linked = code.replace(/(?<=")server\/chunks\/[^"]+\.js(?=")/g, (name) => renamed.get(name) ?? name);
    if (!code.startsWith(chunkStart)) return writeFileSync(file, linked);
    // Routes and background work keep their function names, for the stack traces in the log.
    const keepNames = path.basename(path.dirname(file)) !== 'ssr';
    const options = target === 'package' ? { ...minified, keepNames } : stripped;
    writeFileSync(file, (await transform(linked, options)).code);
  });
  await Promise.all(work);
}

/**
 * Returns each module of a chunk as source text. A chunk is a list in which each module's function follows its ids.
 * @param {string} code
 */
function modulesOf(code) {
  /** @type {{ exports: unknown[] }} */
  const module = { exports: [] };
  compileFunction(code, ['module'])(module);
  const modules = [''];
  for (const item of module.exports) {
    if (typeof item === 'function') modules.push(`${modules.pop()}(${item}),\n`, '');
    else modules.push(`${modules.pop()}${JSON.stringify(item)}, `);
  }
  return modules.slice(0, -1);
}

/**
 * @param {string} build
 * @param {string} folder
 * @param {Map<string, string>} renamed
 */
function joinChunks(build, folder, renamed) {
  const joined = { name: `${folder}/small-chunks.js`, modules: new Set() };
  const firsts = new Map();
  for (const base of readdirSync(path.join(build, folder)).sort()) {
    const name = `${folder}/${base}`;
    if (!base.endsWith('.js')) continue;
    const code = readFileSync(path.join(build, name), 'utf8').replace(/^\/\/# sourceMappingURL=.*$/m, '');
    if (!code.startsWith(chunkStart)) continue;
    if (code.length < smallChunkChars) {
      for (const module of modulesOf(code)) joined.modules.add(module);
      renamed.set(name, joined.name);
    } else if (firsts.has(code)) renamed.set(name, firsts.get(code));
    else firsts.set(code, name);
    if (renamed.has(name)) rmSync(path.join(build, name));
  }
  writeFileSync(path.join(build, joined.name), `${chunkStart}\n${[...joined.modules].join('')}];\n`);
}

/**
 * Minifies other packages' scripts. Licence comments and the names of functions and classes stay.
 * @param {string} folder
 */
export async function compactPackages(folder) {
  const work = scriptsBelow(folder).map(async (file) => {
    const code = readFileSync(file, 'utf8');
    // A smaller file takes one block of the disk either way.
    if (code.length <= 4096) return;
    const compact = (await transform(code, { ...minified, keepNames: true })).code;
    if (compact.length < code.length * 0.9) writeFileSync(file, compact);
  });
  await Promise.all(work);
}
