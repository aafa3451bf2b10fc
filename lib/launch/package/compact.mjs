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
const strictStart = '(()=>{"use strict";';
/** @param {string} code */
const isChunk = (code) =>
  code.startsWith('module.exports=[', code.startsWith(strictStart) ? strictStart.length : 0);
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
    const linked = withNewNames(code, renamed);
    if (!isChunk(code)) return writeFileSync(file, linked);
    // Routes and background work keep their function names, for the stack traces in the log.
    const keepNames = path.basename(path.dirname(file)) !== 'ssr';
    const options = target === 'package' ? { ...minified, keepNames } : stripped;
    writeFileSync(file, (await transform(linked, options)).code);
  });
  await Promise.all(work);
}

/**
 * A page's manifest keeps the folder in a variable, and names a chunk as `p1+"name.js"`.
 * @param {string} code
 * @param {ReadonlyMap<string, string>} renamed
 */
function withNewNames(code, renamed) {
  let linked = code.replace(/(?<=")server\/chunks\/[^"]+\.js(?=")/g, (name) => renamed.get(name) ?? name);
  for (const [, variable, folder = ''] of code.matchAll(/\b(p\d+) = "(server\/chunks\/[^"]*)"/g))
    linked = linked.replace(
      new RegExp(`(?<=\\b${variable}\\+")[^"]+`, 'g'),
      (name) => renamed.get(folder + name)?.slice(folder.length) ?? name,
    );
  return linked;
}

/**
 * A chunk is in strict mode as a whole, or may begin with a list of its strict modules. Their own text does not show that.
 * @param {string} code
 */
function listsOf(code) {
  /** @type {{ exports: unknown[] }} */
  const module = { exports: [] };
  compileFunction(code, ['module'])(module);
  if (code.startsWith(strictStart)) return { strict: module.exports, sloppy: [] };
  const [first, ...rest] = module.exports;
  return Array.isArray(first) ? { strict: first, sloppy: rest } : { strict: [], sloppy: module.exports };
}

/**
 * Returns each module as source text. In the list, each module's function follows its ids.
 * @param {readonly unknown[]} list
 */
function modulesOf(list) {
  const modules = [''];
  for (const item of list) {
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
  const joined = { name: `${folder}/small-chunks.js`, strict: new Set(), sloppy: new Set() };
  const firsts = new Map();
  for (const base of readdirSync(path.join(build, folder)).sort()) {
    const name = `${folder}/${base}`;
    if (!base.endsWith('.js') || base === '[turbopack]_runtime.js') continue;
    const code = readFileSync(path.join(build, name), 'utf8').replace(/^\/\/# sourceMappingURL=.*$/m, '');
    if (!isChunk(code)) throw new Error(`The chunk ${name} has an unknown format: ${code.slice(0, 40)}`);
    if (code.length < smallChunkChars) {
      const { strict, sloppy } = listsOf(code);
      for (const module of modulesOf(strict)) joined.strict.add(module);
      for (const module of modulesOf(sloppy)) joined.sloppy.add(module);
      renamed.set(name, joined.name);
    } else if (firsts.has(code)) renamed.set(name, firsts.get(code));
    else firsts.set(code, name);
    if (renamed.has(name)) rmSync(path.join(build, name));
  }
  const strictList = `${strictStart}return[${[...joined.strict].join('')}]})()`;
  writeFileSync(
    path.join(build, joined.name),
    `module.exports=[${strictList},${[...joined.sloppy].join('')}];\n`,
  );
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
