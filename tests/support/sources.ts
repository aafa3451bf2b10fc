import { readFileSync } from 'node:fs';
import path from 'node:path';
import { projectFiles, root } from './project-files.ts';

/** One file of the project's own code, as the rule tests read it. */
export interface Source {
  /** Relative to the root. */
  readonly file: string;
  readonly text: string;
}

/** Every file of the project whose path matches. */
export function sources(matching: RegExp): Source[] {
  return projectFiles()
    .filter((file) => matching.test(file))
    .map((file) => ({ file, text: readFileSync(path.join(root, file), 'utf8') }));
}
