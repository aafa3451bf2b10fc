import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { releaseNotes, unreleasedChanges, withRelease } from '../releases/changelog';
import { isLater, parseVersion, versionPlaces, versionsIn, withVersion } from '../releases/version';
import manifest from '@/package.json';
import { root } from '../support/member';

const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const changelog = '# Changelog\n\n## Unreleased\n\n### Fixed\n\n- New.\n\n## 0.1.0 - 2026-01-02\n\n- Old.\n';

test.each(Object.entries(versionPlaces))('a release changes only the version in %s', (file, place) => {
  const text = read(file);
  expect(new Set(versionsIn(text, place))).toEqual(new Set([manifest.version]));
  const changed = withVersion(text, place, '123.45.6');
  expect(versionsIn(changed, place)).toEqual(versionsIn(text, place).map(() => '123.45.6'));
  expect(changed.replaceAll('123.45.6', manifest.version)).toBe(text);
});

test('accepts a version or its tag, and compares versions by number', () => {
  expect(['1.10.0', 'v1.10.0'].map(parseVersion)).toEqual(['1.10.0', '1.10.0']);
  for (const text of ['1.2', '01.2.3', '1.2.3-rc.1', 'minor'])
    expect(() => parseVersion(text)).toThrow(`"${text}"`);
  expect(['0.10.0', '0.9.0', '0.8.11'].map((version) => isLater(version, '0.9.0'))).toEqual([
    true,
    false,
    false,
  ]);
});

test('a release takes the unreleased changes, and cannot be empty', () => {
  const released = withRelease(changelog, '0.2.0', '2026-03-04');
  expect(released).toContain('## Unreleased\n\n## 0.2.0 - 2026-03-04\n\n### Fixed\n');
  expect(unreleasedChanges(released)).toBe('');
  expect(releaseNotes(released, '0.2.0')).toBe('### Fixed\n\n- New.\n');
  expect(releaseNotes(released, '0.1.0')).toBe('- Old.\n');
  expect(() => releaseNotes(released, '0.3.0')).toThrow('no section "0.3.0 - DATE"');
  expect(() => withRelease(released, '0.3.0', '2026-03-05')).toThrow('is empty');
});

test('the changelog begins with Unreleased and the current version, and dates every release', () => {
  const [first, ...releases] = read('CHANGELOG.md').match(/^## .*/gm) ?? [];
  expect(first).toBe('## Unreleased');
  expect(releases[0]).toContain(`## ${manifest.version} - `);
  for (const title of releases) expect(title).toMatch(/^## \d+\.\d+\.\d+ - \d{4}-\d\d-\d\d$/);
});
