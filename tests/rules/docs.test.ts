import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { typeErrors } from '../support/compiler';
import { root } from '../support/member';
import { sources } from '../support/sources';

/** Everything that the docs refer to exists, and their code samples type-check. */

const pages = sources(/^([A-Z]+(\.zh-CN)?|docs\/.*)\.md$/);

/** Returns the anchors that GitHub generates for a page's headings. */
function anchors(text: string): string[] {
  return [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function isThere(file: string, target: string): boolean {
  const [name, anchor] = target.split('#') as [string, string | undefined];
  const to = name === '' ? file : path.join(path.dirname(file), decodeURI(name));
  if (!existsSync(path.join(root, to))) return false;
  const page = pages.find((one) => one.file === to);
  return anchor === undefined || page === undefined || anchors(page.text).includes(anchor);
}

test('every relative link in the docs has a target', () => {
  const broken = pages.flatMap(({ file, text }) =>
    [...text.matchAll(/\]\(([^)\s]+)\)/g)]
      .map(([, target]) => target!)
      .filter((target) => !/^[a-z]+:/.test(target) && !isThere(file, target))
      .map((target) => `${file}: ${target}`),
  );
  expect(broken).toEqual([]);
});

test('every source path that the docs name exists', () => {
  const missing = pages.flatMap(({ file, text }) =>
    [...text.matchAll(/`((?:app|components|lib|server|tests)\/[\w./[\]-]+)`/g)]
      .map(([, name]) => name!)
      .filter((name) => !['', '.ts'].some((ending) => existsSync(path.join(root, name + ending))))
      .map((name) => `${file}: ${name}`),
  );
  expect(missing).toEqual([]);
});

/** Declarations that the code samples assume. */
const given = `import type { ZooKeeperClient } from 'zoodeck/client';
declare const client: ZooKeeperClient;
declare function pay(how: { fence: bigint; signal: AbortSignal }): Promise<void>;
declare function lead(signal: AbortSignal, fence: bigint): Promise<void>;
`;

/** The compiler takes long on a machine that is busy with other work. */
const compileMs = 900_000;

test(
  'the code samples in the docs type-check',
  () => {
    const programs = new Map(
      pages.flatMap(({ file, text }) =>
        [...text.matchAll(/^```ts\n([^]*?)^```/gm)].map(([, code], index) => [
          `${path.basename(file, '.md')}-${index + 1}.ts`,
          /(const|using) client\b/.test(code!) ? code! : given + code!,
        ]),
      ),
    );
    expect(programs.size).toBeGreaterThan(3);
    const paths = {
      'zoodeck/client': [path.join(root, 'lib/client/index.ts')],
      'zoodeck/recipes': [path.join(root, 'lib/recipes/index.ts')],
    };
    const files = ['lib/client/node-zookeeper-client.d.ts', ...programs.keys()];
    const faults = [...typeErrors(files, { texts: programs, paths })].filter(
      ([, errors]) => errors.length > 0,
    );
    expect(faults).toEqual([]);
  },
  compileMs,
);
