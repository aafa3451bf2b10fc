// Turns the filters of a command into the checks and test files that it runs. It loads no package.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { suiteNamed, suites } from '../suites.ts';
import { projectFiles, root } from '../support/project-files.ts';

export interface TestFile {
  /** Relative to the root. */
  file: string;
  suite: string | undefined;
  /** Vitest's filter of tags. Without one, the whole file runs. */
  tags?: 'extended' | '!extended';
}

export interface Selection {
  checks: string[];
  /** Those that were named, by themselves or by their share. */
  suites: string[];
  files: TestFile[];
}

export const checks = ['typecheck', 'lint', 'format', 'deadcode'];
export const subjects = Object.keys(suites).filter((name) => suiteNamed(name).share !== undefined);
export const shareCount = Math.max(...subjects.map((name) => suiteNamed(name).share ?? 0));

export const patterns = Object.entries(suites).flatMap(([suite, { files = {} }]) =>
  Object.entries(files).flatMap(([folder, names]) =>
    names
      .trim()
      .split(/\s+/)
      .map((name) => ({ suite, text: `tests/${folder}/${name}` })),
  ),
);

/** The pattern that decides a test file's suite, if there is one. */
export function patternFor(file: string) {
  const name = /^(.*)\.test\.tsx?$/.exec(file)?.[1];
  if (name === undefined) return undefined;
  return (
    patterns.find(({ text }) => text === name) ??
    patterns
      .filter(({ text }) => text.endsWith('*') && name.startsWith(text.slice(0, -1)))
      .sort((one, other) => other.text.length - one.text.length)[0]
  );
}

export const testFiles: TestFile[] = projectFiles()
  .filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file))
  .map((file) => ({ file, suite: patternFor(file)?.suite }));

export const inNoSuite = (file: string) =>
  /^tests\/.*\.test\.tsx?$/.test(file)
    ? `${file} is in no suite. Add it to tests/suites.ts.`
    : `${file} is in no suite. A test must be below tests/, and end in .test.ts or .test.tsx.`;

export const hasExtendedTests = (file: string) =>
  /^import .*\/support\/extended';$/m.test(readFileSync(path.join(root, file), 'utf8'));

/**
 * The share that a counter selects: 1 is the first, and after the last it begins again.
 * @param counter the text of `.ci/share`
 */
export function shareFor(counter: string) {
  const text = counter.trim();
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new RangeError(
      `.ci/share must hold a whole number from 1 to 999999999, but has "${text.slice(0, 40)}".`,
    );
  return `share-${((Number(text) - 1) % shareCount) + 1}`;
}

export const currentShare = () => shareFor(readFileSync(path.join(root, '.ci/share'), 'utf8'));

/** The checks and suites that a filter names. A part of a path names none. */
function expand(filter: string) {
  if (filter === 'checks') return checks;
  if (checks.includes(filter) || Object.hasOwn(suites, filter)) return [filter];
  const share = filter === 'share' ? currentShare() : filter;
  return subjects.filter((name) => share === `share-${suiteNamed(name).share}`);
}

const needsMore = (filter: string, advice = '') =>
  new RangeError(`"${filter}" needs more than Node. Run: npm run test:all -- ${filter}${advice}`);

function filesMatching(filter: string, isNodeOnly: boolean) {
  // npm runs its scripts in the root, wherever the user is.
  const start = path.resolve(process.env.INIT_CWD ?? '', filter);
  const isPath = /^\.{0,2}\//.test(filter) || /^\.{1,2}$/.test(filter);
  const matches = ({ file }: TestFile) =>
    isPath ? path.join(root, file).startsWith(start) : file.includes(filter);
  const found = filter === '' ? [] : testFiles.filter(matches);
  if (found.length === 0)
    throw new RangeError(`No check, suite or test file matches "${filter}". See --help.`);
  const lost = found.find(({ suite }) => suite === undefined);
  if (lost !== undefined) throw new RangeError(inNoSuite(lost.file));
  const allowed = found.filter(
    ({ suite }) => !isNodeOnly || (suite !== undefined && suiteNamed(suite).isNodeOnly),
  );
  if (allowed.length === 0) throw needsMore(filter);
  return allowed;
}

/** Throws a RangeError for a filter that matches nothing. */
export function select(filters: readonly string[], { isNodeOnly = false } = {}): Selection {
  // Many suites are also parts of paths. Running those files instead would pass for the suite.
  const system = filters.find((filter) =>
    expand(filter).some((name) => Object.hasOwn(suites, name) && !suiteNamed(name).isNodeOnly),
  );
  if (isNodeOnly && system !== undefined) {
    const isFolder = testFiles.some(({ file }) => file.includes(`/${system}/`));
    throw needsMore(system, isFolder ? `\nFor the folders of this name, run: npm test -- ${system}/` : '');
  }
  const names = filters.flatMap(expand);
  const byPath = filters
    .filter((filter) => expand(filter).length === 0)
    .flatMap((filter) => filesMatching(filter, isNodeOnly));
  const files: TestFile[] = testFiles.flatMap((one) => {
    const hasOrdinary = names.some((name) => name === one.suite);
    const hasExtended = names.includes('extended') && hasExtendedTests(one.file);
    if (byPath.includes(one) || (hasOrdinary && hasExtended)) return [one];
    if (hasExtended) return [{ ...one, tags: 'extended' }];
    return hasOrdinary ? [{ ...one, tags: '!extended' }] : [];
  });
  return {
    checks: checks.filter((name) => names.includes(name)),
    suites: Object.keys(suites).filter((name) => names.includes(name)),
    files,
  };
}
