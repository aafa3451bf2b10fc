// Makes a release. In a checkout of that version's tag, it only builds the files again.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../support/member';
import { releaseNotes, withRelease } from './changelog';
import { reasonProblems, reasonsFile, storedReasons } from './reasons';
import { failures } from './replay/compare';
import { scripts } from './replay/scripts';
import { answersFolder, storedAnswers } from './replay/stored';
import { isLater, parseVersion, versionPlaces, withVersion } from './version';

const output = path.join(root, 'dist/release');

const usage = `Usage: npm run release -- VERSION

Sets the version, dates the changelog, adds the release's data to the upgrade tests, replaces the last release's public surface and answers, commits and tags.
It then writes the package, its SBOM, the release notes and their checksums to dist/release. It publishes nothing.`;

const read = (file: string) => readFileSync(path.join(root, file), 'utf8');

const git = (...args: string[]) =>
  execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();

const node = (...args: string[]) => execFileSync(process.execPath, args, { cwd: root, stdio: 'inherit' });

const surfaceFiles = (version: string): string[] =>
  ['programs', 'chart'].map((part) => `tests/releases/surface/stored/${version}-${part}.json.gz`);

const recordedScripts = (version: string): string[] =>
  Object.keys(scripts).filter((name) => scripts[name]!.newerThan !== version);

/** Fails for a difference without a reason. */
function replaceSurface(previous: string): void {
  const tests = ['tests/rules/surface.test.ts', 'tests/install/chart-surface.test.ts'];
  execFileSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...tests], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, REPLACED_RELEASE: previous },
  });
  for (const file of surfaceFiles(previous)) rmSync(path.join(root, file));
}

/** Fails for a difference without a reason. */
function replaceAnswers(previous: string, version: string): void {
  node('tests/releases/replay/run-record.ts', root);
  const found = recordedScripts(previous).flatMap((name) =>
    failures(name, storedAnswers(previous, name) ?? {}, storedAnswers(version, name)!, storedReasons()),
  );
  if (found.length > 0)
    throw new Error(`Scripts get other answers than from ${previous}:\n${found.join('\n')}`);
  rmSync(path.join(root, answersFolder, previous), { recursive: true });
}

/** Leaves the work tree as it was if a step fails. */
function commitRelease(version: string): void {
  const current = JSON.parse(read('package.json')).version;
  if (!isLater(version, current))
    throw new Error(`The version must be later than ${current}, but is ${version}.`);
  // Fails now, instead of after the build, if git does not know the author.
  git('var', 'GIT_AUTHOR_IDENT');
  const problems = reasonProblems(storedReasons(), read('CHANGELOG.md'), recordedScripts(current));
  if (problems.length > 0) throw new Error(problems.join('\n'));
  const changelog = withRelease(read('CHANGELOG.md'), version, new Date().toISOString().slice(0, 10));
  const changed = [
    'CHANGELOG.md',
    ...Object.keys(versionPlaces),
    `${answersFolder}/${current}`,
    ...surfaceFiles(current),
    reasonsFile,
  ];
  const fixture = [
    `${answersFolder}/${version}`,
    ...['zip', 'json'].map((type) => `tests/releases/data/${version}.${type}`),
    ...surfaceFiles(version),
  ];
  try {
    writeFileSync(path.join(root, 'CHANGELOG.md'), changelog);
    for (const [file, place] of Object.entries(versionPlaces))
      writeFileSync(path.join(root, file), withVersion(read(file), place, version));
    node('lib/launch/build.ts');
    replaceSurface(current);
    replaceAnswers(current, version);
    writeFileSync(path.join(root, reasonsFile), '[]\n');
    node('tests/releases/run-write.ts', version, root);
    git('add', ...changed, ...fixture);
    git('commit', '--message', `Release ${version}`);
  } catch (error) {
    git('restore', '--staged', '--worktree', ...changed);
    git('rm', '-r', '--quiet', '--cached', '--ignore-unmatch', ...fixture);
    for (const file of fixture) rmSync(path.join(root, file), { recursive: true, force: true });
    throw error;
  }
  git('tag', '--annotate', '--message', `Zoodeck ${version}`, `v${version}`);
}

function requireTaggedCheckout(version: string): void {
  if (git('rev-parse', `v${version}^{commit}`) !== git('rev-parse', 'HEAD'))
    throw new Error(
      `The tag v${version} exists, and is another commit. To build it, run: git checkout v${version}`,
    );
  const current = JSON.parse(read('package.json')).version;
  if (current !== version)
    throw new Error(`The tag is v${version}, but package.json has the version ${current}.`);
}

function buildFiles(version: string, npm: string): void {
  const notes = releaseNotes(read('CHANGELOG.md'), version);
  rmSync(output, { recursive: true, force: true });
  mkdirSync(output, { recursive: true });
  node(npm, 'pack', '--loglevel=warn', '--pack-destination', output);
  const sbom = `zoodeck-${version}.cdx.json`;
  copyFileSync(path.join(root, 'dist/sbom.cdx.json'), path.join(output, sbom));
  writeFileSync(path.join(output, 'NOTES.md'), notes);
  const sums = [`zoodeck-${version}.tgz`, sbom, 'NOTES.md'].map((name) => {
    const hash = createHash('sha256').update(readFileSync(path.join(output, name)));
    return `${hash.digest('hex')}  ${name}\n`;
  });
  writeFileSync(path.join(output, 'SHA256SUMS'), sums.join(''));
}

const [given, ...others] = process.argv.slice(2);
const npm = process.env.npm_execpath;
if (given === undefined || given.startsWith('-') || others.length > 0 || npm === undefined) {
  console.error(usage);
  process.exit(given === '--help' ? 0 : 2);
}
try {
  const version = parseVersion(given);
  const changed = git('status', '--porcelain');
  if (changed !== '') throw new Error(`Commit or remove these changes first:\n${changed}`);
  if (git('tag', '--list', `v${version}`) === '') commitRelease(version);
  requireTaggedCheckout(version);
  buildFiles(version, npm);
  console.log(`The files of v${version} are in ${output}. To publish the tag, run: git push --follow-tags`);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
