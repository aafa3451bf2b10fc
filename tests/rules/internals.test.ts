import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../support/member';
import { sources } from '../support/sources';

/** The table of the dependencies' internals that we rely on stays true and complete. */

const rows = sources(/^docs\/(.*\/)?internals\.md$/)
  .flatMap(({ text }) => [...text.matchAll(/^\|.*\|(.*)\|(.*)\|$/gm)].slice(2))
  .map(([, where, guard]) => {
    const [, testFile = '', title = ''] = /`(.+?)` “(.+)”/.exec(guard!) ?? [];
    return { paths: [...where!.matchAll(/`(.+?)`/g)].map(([, name]) => name!), testFile, title };
  });

/** An import from inside a package, a member whose name begins with an underscore, or a private symbol or variable. */
const signs =
  /from '(?:@\w[^/']*\/)?\w[^/']*\/(?:lib|dist|src|build)\/|\w[?)!]?\._[A-Za-z]|as \{ _[a-z]|getOwnPropertySymbols|__NEXT_|_PACOTE_/;

test('each row names existing files, and a test with that title', () => {
  expect(rows.length).toBeGreaterThan(10);
  const exists = (name: string) => name !== '' && existsSync(path.join(root, name));
  const isTrue = ({ paths, testFile, title }: (typeof rows)[number]) =>
    paths.length > 0 &&
    [...paths, testFile].every(exists) &&
    readFileSync(path.join(root, testFile), 'utf8').includes(`'${title}'`);
  expect(rows.filter((row) => !isTrue(row))).toEqual([]);
});

test('each file that shows a sign of using internals has a row', () => {
  const listed = rows.flatMap(({ paths }) => paths);
  const users = sources(/^(app|components|lib|server)\/.*\.(tsx?|mjs)$/)
    .filter(({ text }) => signs.test(text))
    .map(({ file }) => file);
  expect(users).toContain('lib/connect/tunnel/key-login.ts');
  expect(users.filter((file) => !listed.some((name) => `${file}/`.startsWith(`${name}/`)))).toEqual([]);
});
