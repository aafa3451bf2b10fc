// Generates the type declarations of the client and the recipes, without this project's path aliases.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';

/** Declares packages that have no types of their own. */
const untyped = 'lib/client/node-zookeeper-client.d.ts';

/** Writes the declarations of the entries and their imports to `target`. */
export function writeDeclarations(root: string, entries: readonly string[], target: string) {
  rmSync(target, { recursive: true, force: true });
  const file = path.join(root, 'tsconfig.json');
  const { options } = ts.parseJsonConfigFileContent(
    ts.readConfigFile(file, ts.sys.readFile).config,
    ts.sys,
    root,
  );
  const program = ts.createProgram(
    [...entries, untyped].map((name) => path.join(root, name)),
    {
      ...options,
      noEmit: false,
      declaration: true,
      emitDeclarationOnly: true,
      stripInternal: true,
      incremental: false,
      tsBuildInfoFile: undefined,
      rootDir: root,
      outDir: target,
    },
  );
  const packages = declaredPackages(readFileSync(path.join(root, untyped), 'utf8'));
  const write = (name: string, text: string) => {
    mkdirSync(path.dirname(name), { recursive: true });
    writeFileSync(name, withFiles(text, name, target, packages));
  };
  program.emit(undefined, write);
  for (const [name, text] of packages) write(packageFile(target, name), text);
}

/** Turns each `declare module` into a module of its own. Global declarations could conflict with an importer's types. */
function declaredPackages(text: string) {
  const source = ts.createSourceFile('untyped.d.ts', text, ts.ScriptTarget.Latest, true);
  const modules = source.statements.filter((statement) => ts.isModuleDeclaration(statement));
  return new Map(
    modules.map(({ name, body }) => {
      const statements = (body as ts.ModuleBlock).statements.map((statement) => statement.getFullText());
      return [name.text, statements.join('').replace(/^( *)const /gm, '$1declare const ')];
    }),
  );
}

function packageFile(target: string, name: string) {
  return path.join(target, 'packages', `${name.replace(/\.js$/, '')}.d.ts`);
}

/** Rewrites imports to relative file paths, which work in every module resolution mode. */
function withFiles(text: string, from: string, target: string, packages: ReadonlyMap<string, string>) {
  const { importedFiles } = ts.preProcessFile(text, true, false);
  let result = text;
  for (const { fileName, pos, end } of importedFiles.toReversed()) {
    const file = fileOf(fileName, from, target, packages);
    if (file === null) continue;
    const relative = path.relative(path.dirname(from), file).replaceAll('\\', '/');
    const named = `${relative.startsWith('.') ? '' : './'}${relative}`.replace(/\.d\.ts$/, '.js');
    result = `${result.slice(0, pos + 1)}${named}${result.slice(end + 1)}`;
  }
  return result;
}

function fileOf(name: string, from: string, target: string, packages: ReadonlyMap<string, string>) {
  if (name.startsWith('@/')) return path.join(target, `${name.slice(2)}.d.ts`);
  if (packages.has(name)) return packageFile(target, name);
  return /^\.\.?\//.test(name) ? path.join(path.dirname(from), `${name.replace(/\.js$/, '')}.d.ts`) : null;
}
