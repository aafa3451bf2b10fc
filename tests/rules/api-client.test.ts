import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { projectFiles } from '../support/project-files.ts';

const files = projectFiles().filter((file) => /^(app|components|lib)\/.*\.tsx?$/.test(file));
const browserFiles = files.filter((file) => /^(app\/(?!api\/)|components\/|lib\/queries\/)/.test(file));
const matching = (among: string[], pattern: RegExp) =>
  among.filter((file) => pattern.test(readFileSync(file, 'utf8')));

test('app/api/registry.ts has a row for each route, with the types of that route', () => {
  const wanted = files.flatMap((file) => /^app\/api\/(.*)\/route\.ts$/.exec(file)?.[1] ?? []);
  const rows = [
    ...readFileSync('app/api/registry.ts', 'utf8').matchAll(/^ +'?([^'\s]+)'?: typeof import\('(.*)'\)/gm),
  ];
  expect(rows.map(([, path, module]) => `${path}: ${module}`).sort()).toEqual(
    wanted.map((path) => `${path}: ./${path}/route`).sort(),
  );
});

test('nothing imports the registry of routes', () => {
  expect(matching(files, /from '[^']*api\/registry'/)).toEqual([]);
});

test('pages reach the API only through the typed client', () => {
  // A download checks a link that `apiUrl` made.
  expect(matching(browserFiles, /import \{[^}]*\brequest\b[^}]*\} from '[^']*\/fetcher'/)).toEqual([
    'lib/queries/api.ts',
    'lib/queries/download.ts',
  ]);
  expect(matching(browserFiles, /(\$\{basePath\}|')\/api\//)).toEqual(['lib/queries/api.ts']);
});
