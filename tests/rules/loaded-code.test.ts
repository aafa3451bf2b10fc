import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { root } from '../support/member';

/** A start, and the first request of a route, wait for all that they import. These imports were the largest. */

/** Returns the files and packages that loading `entry` runs: all but types and dynamic imports. */
async function loadedBy(entry: string): Promise<string[]> {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const loaded = new Set([entry]);
  for (const file of loaded)
    for (const { path, kind } of metafile.inputs[file]?.imports ?? [])
      if (kind !== 'dynamic-import') loaded.add(path);
  return [...loaded];
}

test.each([
  [
    'lib/services/http.ts',
    'lib/api/errors.ts',
    /probes\/prober|^lib\/(client\/client|sasl|connect|lenses)\b/,
  ],
  ['app/api/clusters/[cluster]/data/route.ts', 'lib/lenses/secrets.ts', /^lib\/lenses\/(all\.ts|\w+\/)/],
  ['lib/services/start.ts', 'zod', /^(undici|nodemailer|age-encryption|openid-client)$/],
  ['lib/launch/main.ts', 'pino', /^lib\/(launch\/cli\/commands|client\/client)\.ts$/],
])('%s loads %s, but nothing like %s', async (entry, needed, forbidden) => {
  const loaded = await loadedBy(entry);
  expect(loaded).toContain(needed);
  expect(loaded.filter((name) => forbidden.test(name))).toEqual([]);
});
