// Loaded into the consoles of a run through NODE_OPTIONS. Each of them compiles 25 MB of Next and its build, which is a third of
// its start. The first one saves V8's bytecode for the others. Node 22 has `NODE_COMPILE_CACHE` for this, but Node 20 does not.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';

const smallestChars = 3_000;
/** `import()` does not work in a cached script. The exceptions are types in comments. */
const dynamicImport = /\bimport\((?!\)|'[^']*'\)[}[]|['"][^'"]*['"]\)\.(?!then|catch))/;

/** V8 rejects bytecode from other flags, and the console changes this one (lib/launch/heap-growth.ts). */
function withFirstFlags(/** @type {number} */ firstTag, /** @type {() => any} */ work) {
  if (cachedDataVersionTag() === firstTag) return work();
  setFlagsFromString('--heap-growing-percent=0');
  try {
    return work();
  } finally {
    setFlagsFromString('--heap-growing-percent=50');
  }
}

/** @param {string} folder */
function cacheIn(folder) {
  setFlagsFromString('--no-flush-bytecode');
  const flags = cachedDataVersionTag();
  const compile = Module.prototype._compile;
  /** @type {Map<string, Script>} */
  const unsaved = new Map();

  /** The module's function, or null if Node must compile it. */
  function functionOf(/** @type {string} */ code, /** @type {string} */ filename) {
    const key = `${filename} ${statSync(filename).mtimeMs} ${flags}`;
    const file = path.join(folder, createHash('sha1').update(key).digest('hex'));
    const cachedData = existsSync(file) ? readFileSync(file) : undefined;
    if (cachedData === undefined && dynamicImport.test(code)) return null;
    try {
      const script = withFirstFlags(flags, () => new Script(Module.wrap(code), { filename, cachedData }));
      if (cachedData === undefined) unsaved.set(file, script);
      return script.runInThisContext();
    } catch {
      // An ES module, or a script with a shebang.
      return null;
    }
  }

  Module.prototype._compile = function (code, filename, ...rest) {
    this.compiled = code.length < smallestChars ? null : functionOf(code, filename);
    // Node still supplies `require` and the other arguments.
    const body = this.compiled === null ? code : 'return module.compiled.apply(this, arguments);';
    return compile.call(this, body, filename, ...rest);
  };

  // By now, the bytecode also has the functions that were compiled at their first call.
  process.once('exit', () => {
    mkdirSync(folder, { recursive: true });
    for (const [file, script] of unsaved) {
      const bytecode = withFirstFlags(flags, () => script.createCachedData());
      writeFileSync(`${file}.${process.pid}`, bytecode);
      renameSync(`${file}.${process.pid}`, file);
    }
  });
}

// Members, recorders and npm also inherit NODE_OPTIONS, but must not use the cache.
const isConsole = /\/(start|held-build-main)\.mjs$/.test(process.argv[1] ?? '');
if (isConsole) cacheIn(path.join(process.env.TEST_RUN_FOLDER, 'bytecode'));
