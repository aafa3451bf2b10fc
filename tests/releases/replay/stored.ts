import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../support/member';
import type { Answers } from './answers';

/** Only the last release has answers. */
export const answersFolder = 'tests/releases/replay/answers';

const read = <Value>(file: string): Value => JSON.parse(readFileSync(file, 'utf8'));

/** The version of a checkout is that of the last release before it. */
export const versionOf = (checkout: string): string =>
  read<{ version: string }>(path.join(checkout, 'package.json')).version;

export const answersFile = (version: string, script: string): string =>
  path.join(root, answersFolder, version, `${script}.json`);

/** Returns null if the script was not recorded. */
export function storedAnswers(version: string, script: string): Answers | null {
  const file = answersFile(version, script);
  return existsSync(file) ? read(file) : null;
}
