import path from 'node:path';
import type { SourceFile } from 'typescript/ast';
import { serverFS } from 'typescript/fs';
import { API, flattenDiagnosticMessage } from 'typescript/sync';
import { root } from './project-files.ts';
import type { Source } from './sources';

/** Asks TypeScript's compiler, which runs as a process of its own. Files are named relative to the project. */

const inProject = (file: string): string => path.join(root, file);

export function syntaxTrees(sources: readonly Source[]): SourceFile[] {
  using api = new API({ cwd: root });
  return sources.map(({ file, text }) => api.createSourceFile(inProject(file), text).sourceFile);
}

export const fileOf = ({ fileName }: SourceFile): string => path.relative(root, fileName);

/** What tsconfig.json selects. */
export function checkedFiles(): { readonly files: string[]; readonly checksJavaScript: boolean } {
  using api = new API({ cwd: root });
  const { fileNames, options } = api.parseConfigFile(inProject('tsconfig.json'));
  return {
    files: fileNames.map((file) => path.relative(root, file)),
    checksJavaScript: options.checkJs === true,
  };
}

interface Trial {
  /** Texts that the compiler reads instead of these files, which need not exist. */
  readonly texts: ReadonlyMap<string, string>;
  readonly paths?: Readonly<Record<string, string[]>>;
}

/** Returns the errors of each file, with the project's options. */
export function typeErrors(files: readonly string[], { texts, paths }: Trial): Map<string, string[]> {
  const useOS: typeof serverFS.useOS = serverFS.useOS;
  const textOf = (file: string): string | undefined => texts.get(path.relative(root, file));
  const others = {
    directoryExists: useOS,
    getAccessibleEntries: useOS,
    realpath: useOS,
    stat: useOS,
  } as const;
  using api = new API({
    cwd: root,
    fs: {
      ...others,
      fileExists: (file) => textOf(file) !== undefined || useOS,
      readFile: (file) => textOf(file) ?? useOS,
      writeFile: serverFS.error,
      removeFile: serverFS.error,
    },
  });
  const { options } = api.parseConfigFile(inProject('tsconfig.json'));
  const program = api.createProgram(files.map(inProject), {
    ...options,
    paths: { ...options.paths, ...paths },
  });
  const errorsOf = (file: string): string[] =>
    [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)].map((error) =>
      flattenDiagnosticMessage(error, ' '),
    );
  return new Map(files.map((file) => [file, errorsOf(inProject(file))]));
}
