// Generates the type declarations of the client and the recipes, without this project's path aliases.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isModuleDeclaration, isStringLiteral, type ModuleBlock, type SourceFile } from 'typescript/ast';
import { API, formatDiagnostics } from 'typescript/sync';

/** Declares packages that have no types of their own. */
const untyped = 'lib/client/node-zookeeper-client.d.ts';

/** Writes the declarations of the entries and their imports to `target`. */
export function writeDeclarations(root: string, entries: readonly string[], target: string): void {
  rmSync(target, { recursive: true, force: true });
  using api = new API({ cwd: root });
  const { options } = api.parseConfigFile(path.join(root, 'tsconfig.json'));
  const program = api.createProgram(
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
  const { outputFiles, diagnostics } = program.emitToString();
  if (diagnostics.length > 0) throw new Error(formatDiagnostics(diagnostics, api));
  const packages = declaredPackages(program.getSourceFile(path.join(root, untyped))!);
  const write = (name: string, text: string): void => {
    mkdirSync(path.dirname(name), { recursive: true });
    writeFileSync(name, withFiles(api.createSourceFile(name, text).sourceFile, target, packages));
  };
  for (const [name, { text }] of outputFiles) write(name, text);
  for (const [name, text] of packages) write(packageFile(target, name), text);
}

/** Turns each `declare module` into a module of its own. Global declarations could conflict with an importer's types. */
function declaredPackages(source: SourceFile): Map<string, string> {
  return new Map(
    source.statements.filter(isModuleDeclaration).map(({ name, body }) => {
      const statements = (body as ModuleBlock).statements.map((statement) => statement.getFullText());
      return [name.text, statements.join('').replace(/^( *)const /gm, '$1declare const ')];
    }),
  );
}

function packageFile(target: string, name: string): string {
  return path.join(target, 'packages', `${name.replace(/\.js$/, '')}.d.ts`);
}

/** Rewrites imports to relative file paths, which work in every module resolution mode. */
function withFiles(source: SourceFile, target: string, packages: ReadonlyMap<string, string>): string {
  let result = source.text;
  for (const name of source.imports.filter(isStringLiteral).sort((left, right) => right.pos - left.pos)) {
    const file = fileOf(name.text, source.fileName, target, packages);
    if (file === null) continue;
    const relative = path.relative(path.dirname(source.fileName), file).replaceAll('\\', '/');
    const named = `${relative.startsWith('.') ? '' : './'}${relative}`.replace(/\.d\.ts$/, '.js');
    result = `${result.slice(0, name.getStart() + 1)}${named}${result.slice(name.end - 1)}`;
  }
  return result;
}

function fileOf(
  name: string,
  from: string,
  target: string,
  packages: ReadonlyMap<string, string>,
): string | null {
  if (name.startsWith('@/')) return path.join(target, `${name.slice(2)}.d.ts`);
  if (packages.has(name)) return packageFile(target, name);
  return /^\.\.?\//.test(name) ? path.join(path.dirname(from), `${name.replace(/\.js$/, '')}.d.ts`) : null;
}
