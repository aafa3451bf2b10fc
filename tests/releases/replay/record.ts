import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { runToEnd } from '../../support/child';
import { root } from '../../support/member';
import { builtCheckout } from '../checkout';
import { play } from './scene';
import { scripts } from './scripts';
import { answersFile, versionOf } from './stored';

const usage = `Usage: npm run replay:record -- RELEASE [SCRIPT...]

Runs the scripts against a release, and stores its answers. RELEASE is its tag or commit, or the folder of a built checkout.
The scripts are: ${Object.keys(scripts).join(', ')}`;

const [release, ...named] = process.argv.slice(2);
if (release === undefined || release.startsWith('-') || named.some((name) => !Object.hasOwn(scripts, name))) {
  console.error(usage);
  process.exit(release === '--help' ? 0 : 2);
}
const isFolder = existsSync(path.join(release, 'package.json'));
const checkout = isFolder ? path.resolve(release) : await builtCheckout(release);
const version = versionOf(checkout);
const files: string[] = [];
for (const [name, script] of Object.entries(scripts)) {
  if ((named.length > 0 && !named.includes(name)) || script.newerThan === version) continue;
  const began = performance.now();
  const { answers, error } = await play(script, checkout);
  const file = answersFile(version, name);
  await mkdir(path.dirname(file), { recursive: true });
  await writeFile(file, JSON.stringify(answers));
  files.push(file);
  const seconds = Math.round((performance.now() - began) / 1_000);
  console.log(`${path.relative(root, file)}: ${Object.keys(answers).length} steps in ${seconds} s`);
  if (error === undefined) continue;
  console.error(`The script ${name} failed, so its answers are incomplete.`, error);
  process.exitCode = 1;
}
if (files.length > 0) await runToEnd('npx', ['oxfmt', ...files], { cwd: root });
