import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { zookeeperVersion } from '@/server/admin/version';
import { longTierReleases, releases } from '../support/releases.mjs';

/** The pages in docs/differences name a test for each difference. Each test must exist with exactly that title. */

const folder = path.resolve('docs/differences');
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
const items = fs.readdirSync(folder).flatMap((page) =>
  oneLine(fs.readFileSync(path.join(folder, page), 'utf8').replace(/\n## /g, '\n- # '))
    .split(/ - (?=\*\*)/)
    .slice(1),
);

/** The Apache release that the tests and these pages compare our server with. */
const compared = releases['ZooKeeper 3.9'];

test('all pages compare with the release that the tests run', () => {
  const pages = ['docs/differences.md', ...fs.readdirSync(folder).map((page) => `docs/differences/${page}`)];
  for (const page of pages) {
    const [, opening] = fs.readFileSync(page, 'utf8').split('\n\n');
    expect(oneLine(opening!), page).toContain(`ZooKeeper ${compared}`);
  }
  expect(zookeeperVersion).toBe(compared);
});

test('README and docs/members.md name every release that the tests run', () => {
  const text = fs.readFileSync('docs/members.md', 'utf8');
  const list = text.slice(text.indexOf('## What was tested'));
  const readme = fs.readFileSync('README.md', 'utf8');
  for (const [name, version] of Object.entries({ ...releases, ...longTierReleases }))
    for (const page of [list, readme]) expect(page, name).toContain(version);
});

test('the pages list more than 15 differences', () => {
  expect(items.length).toBeGreaterThan(15);
});

test.each(items.map((item) => [/\*\*(.+?)\*\*/.exec(item)![1]!, item]))('%s', (_, item) => {
  const references = [...item.matchAll(/\]\((\.\.\/[^)]+)\) “([^”]+)”/g)];
  expect(references.length).toBeGreaterThan(0);
  for (const [, target, name] of references) {
    const text = fs.readFileSync(path.resolve(folder, target!), 'utf8');
    expect(oneLine(text), target).toContain(name!);
  }
});
