import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { runToEnd } from '../../support/child';
import { root } from '../../support/member';

/** Runs the commands of docs/operate/recovery.md as they are written there. */

export const page = readFileSync(path.join(root, 'docs/operate/recovery.md'), 'utf8');

/** The lines that only give a variable an example value are left out. */
export const pageCommands = [...page.matchAll(/^ *```sh\n([^]*?)^ *```/gm)]
  .map(([, block]) => block!.replace(/^ *[A-Z]+=.*\n/gm, '').trim())
  .filter((block) => block !== '');

const patterns = {
  copy: /cp -pR/,
  compare: /verify "\$OTHERS" --against/,
  moveAside: /^for dir /,
  verify: /verify "\$MEMBERS"/,
  inspect: /inspect "\$DATA"/,
  combine: /inspect member-/,
  build: /build "\$DATA".*"\$OUT"$/,
  install: /cp -R /,
  history: /zkData history/,
  dryRun: /--dry-run$/,
  buildAt: /--at "\$AT"$/,
  buildFrom: /build "\$SOURCE"/,
  purge: /zkData purge/,
};
export type Step = keyof typeof patterns;

export function commandOf(step: Step): string {
  const found = pageCommands.filter((block) => patterns[step].test(block));
  assert.equal(found.length, 1, `docs/operate/recovery.md must have one command for ${step}`);
  return found[0]!;
}

/** Returns the command's output, and rejects if it fails. */
export function runStep(step: Step, cwd: string, variables: Record<string, string>): Promise<string> {
  for (const name of Object.keys(variables)) assert.match(page, new RegExp(`^ *${name}=`, 'm'));
  const PATH = `${path.join(root, 'server/bin')}:${process.env.PATH}`;
  return runToEnd('sh', ['-euc', commandOf(step)], { cwd, env: { ...variables, PATH } });
}
