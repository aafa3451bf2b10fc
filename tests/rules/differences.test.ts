import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { zookeeperVersion } from '@/server/admin/version';
import { releases } from '../support/releases.ts';

/** The docs name the releases that the tests run. */

const folder = path.resolve('docs/server/differences');
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

/** The Apache release that the tests and these pages compare our server with. */
const compared = releases['ZooKeeper 3.9'];

test('all pages compare with the release that the tests run', () => {
  const pages = [
    'docs/server/differences.md',
    ...fs.readdirSync(folder).map((page) => `docs/server/differences/${page}`),
  ];
  for (const page of pages) {
    const [, opening] = fs.readFileSync(page, 'utf8').split('\n\n');
    expect(oneLine(opening!), page).toContain(`ZooKeeper ${compared}`);
  }
  expect(zookeeperVersion).toBe(compared);
});

test('README and docs/reference/members.md name every release that the tests run', () => {
  const text = fs.readFileSync('docs/reference/members.md', 'utf8');
  const list = text.slice(text.indexOf('## What was tested'));
  const readmes = ['README.md', 'README.zh-CN.md'].map((file) => fs.readFileSync(file, 'utf8'));
  for (const [name, version] of Object.entries(releases))
    for (const page of [list, ...readmes]) expect(page, name).toContain(version);
});
