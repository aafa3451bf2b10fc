import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, onTestFinished, test } from 'vitest';
import { compactChunks } from '@/lib/launch/package/compact.mjs';
import { removeDir, tempDir } from '../../support/temp';

async function buildWith(chunks: readonly string[]) {
  const build = await tempDir('compact');
  onTestFinished(() => removeDir(build));
  const folder = path.join(build, 'server/chunks');
  mkdirSync(path.join(folder, 'ssr'), { recursive: true });
  chunks.forEach((code, at) => writeFileSync(path.join(folder, `${at}.js`), code));
  return { build, folder };
}

const mode = '(() => (function () { return this ? "sloppy" : "strict"; })())';

test.each(['checkout', 'package'] as const)(
  'joined modules keep their ids and their mode in a %s',
  async (target) => {
    const { build, folder } = await buildWith([
      `(()=>{"use strict";module.exports=[1,2,${mode}];})()`,
      `module.exports=[(()=>{"use strict";return[3,${mode}]})(),4,${mode}];`,
      `module.exports=[4,${mode},5,${mode}];`,
    ]);
    await compactChunks(build, target);
    expect(readdirSync(folder)).toEqual(['small-chunks.js', 'ssr']);
    const module = { exports: [] as unknown[] };
    runInNewContext(readFileSync(path.join(folder, 'small-chunks.js'), 'utf8'), { module });
    const items = module.exports.flat().map((item) => (typeof item === 'function' ? item() : item));
    expect(items.join(' ')).toBe('1 2 strict 3 strict 4 sloppy 5 sloppy');
  },
);

test('references follow a joined chunk, also if a variable has their folder', async () => {
  const { build } = await buildWith([`module.exports=[1,${mode}];`]);
  const page = path.join(build, 'server/page.js');
  writeFileSync(
    page,
    'const p0 = "static/chunks/", p1 = "server/chunks/"; [p0+"0.js",p1+"0.js","server/chunks/0.js"]',
  );
  await compactChunks(build, 'checkout');
  const joined = 'server/chunks/small-chunks.js';
  expect(runInNewContext(readFileSync(page, 'utf8'))).toEqual(['static/chunks/0.js', joined, joined]);
});

test('a chunk in another format fails the build', async () => {
  const { build } = await buildWith(['export default [];']);
  await expect(compactChunks(build, 'checkout')).rejects.toThrow('server/chunks/0.js has an unknown format');
});
