import path from 'node:path';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import formatting from '@/.oxfmtrc.json';
import { problemReference } from '../docs/problem-reference';
import { root } from '../support/project-files.ts';

test('docs/reference/problems.md is up to date (npm run docs:settings)', async () => {
  const filepath = path.join(root, 'docs/reference/problems.md');
  const { code } = await format(filepath, problemReference(), formatting);
  await expect(code).toMatchFileSnapshot(filepath);
});
