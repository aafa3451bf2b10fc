import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { expect, test } from 'vitest';
import { RouteLoader } from '@/lib/launch/route-loader';
import { root } from '../support/member';

test.each([
  ['/api/clusters/main/node?path=/', 'api/clusters/[cluster]/node/route.js'],
  ['/c/main/console', 'c/[cluster]/console/page.js'],
])('compiles the chunks of %s in separate turns of the event loop', async (url, entry) => {
  const code = readFileSync(path.join(root, '.next/server/app', entry), 'utf8');
  const chunks = [...code.matchAll(/server\/chunks\/[^"]+/g)].map(([name]) => path.join(root, '.next', name));
  const { cache } = createRequire(import.meta.url);
  const missing = (): number => new Set(chunks.filter((file) => !(file in cache))).size;
  const seen = [missing()];
  let turn = setImmediate(function count() {
    seen.push(missing());
    turn = setImmediate(count);
  });
  await new RouteLoader(root).compile(url);
  clearImmediate(turn);
  expect([seen[0]! > 5, missing()]).toEqual([true, 0]);
  expect(seen.slice(1).filter((left, index) => seen[index]! - left > 1)).toEqual([]);
});
