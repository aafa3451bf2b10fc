import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test } from 'vitest';
import { root } from '../support/member';
import { runToEnd } from '../support/child';
import { removeDir, tempDir } from '../support/temp';

const page = readFileSync(path.join(root, 'docs/operate/alerts.md'), 'utf8');

test('Prometheus accepts the alert rules in the docs', async () => {
  const home = await tempDir('rules');
  const rules = /```yaml\n(groups:[\s\S]*?)```/.exec(page)![1]!;
  const file = path.join(home, 'rules.yml');
  await writeFile(file, rules);
  await runToEnd('/usr/bin/promtool', ['check', 'rules', file]);
  await removeDir(home);
});
