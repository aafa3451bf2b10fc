import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect } from 'vitest';
import manifest from '@/package.json';
import { root } from '../../support/project-files.mjs';
import { acceptedBreaks } from './accepted';
import { surfaceBreaks, type Surface } from './surface';

/** The rendered chart is stored separately, because only it needs Helm. */
type Part = 'programs' | 'chart';

const folder = path.join(root, 'tests/releases/surface/stored');
const extension = '.json.gz';

/** `name` is like `0.6.0-chart`. */
export const storedSurface = (name: string): Surface =>
  JSON.parse(gunzipSync(readFileSync(path.join(folder, name + extension))).toString());

function plainValue(_key: string, value: unknown): unknown {
  if (value instanceof Set) return Object.fromEntries([...value].map((one) => [one, true]));
  if (value instanceof Map) return Object.fromEntries(value);
  return typeof value === 'bigint' || value === Infinity ? String(value) : value;
}

/** Compares a surface with those of all releases. `npm run release` sets STORE_SURFACE, which adds this one to them. */
export function expectReleasesKept(part: Part, surface: Surface): void {
  const text = JSON.stringify(surface, plainValue);
  const own = `${manifest.version}-${part}`;
  if (process.env.STORE_SURFACE === '1')
    writeFileSync(path.join(folder, own + extension), gzipSync(text, { level: 9 }), { flag: 'wx' });
  const names = readdirSync(folder).map((file) => path.basename(file, extension));
  expect(names).toContain(own);
  for (const name of names.filter((one) => one.endsWith(`-${part}`)))
    expect(
      surfaceBreaks(storedSurface(name), JSON.parse(text)).sort(),
      `Changes since ${name} (see "The public surface" in docs/develop/testing.md)`,
    ).toEqual((acceptedBreaks[name] ?? []).toSorted());
}
