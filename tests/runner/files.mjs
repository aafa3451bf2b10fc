import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createVitest } from 'vitest/node';
import { root } from '../support/project-files.mjs';
import { projects, steps } from '../tiers.mjs';

const hasLongRows = (file) => /^import .*\/support\/matrix';$/m.test(readFileSync(file, 'utf8'));

/** Every test file as vitest finds it, once for each project that includes it. */
export async function testFiles() {
  const vitest = await createVitest('test', { root, watch: false });
  try {
    return (await vitest.globTestSpecifications()).map(({ moduleId, project }) => {
      const { name, step } = projects.find((one) => one.name === project.name);
      const tiers = [steps[step].tier, ...(hasLongRows(moduleId) ? ['long'] : [])];
      return { file: path.relative(root, moduleId), project: name, step, tiers };
    });
  } finally {
    await vitest.close();
  }
}

/** A filter is the name of a project, or else a part of a file's path. */
export function matches(filter, { file, project }) {
  if (projects.some(({ name }) => name === filter))
    return project === filter || project.startsWith(`${filter}-`);
  return file.includes(/^\.?\//.test(filter) && existsSync(filter) ? path.relative(root, filter) : filter);
}
