import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect } from 'vitest';
import manifest from '@/package.json';
import { root } from '../../support/project-files.ts';
import { storedReasons } from '../reasons';
import { surfaceBreaks, type Surface } from './surface';

/** The rendered chart is stored separately, because only it needs Helm. */
type Part = 'programs' | 'chart';

const fileOf = (version: string, part: Part): string =>
  path.join(root, `tests/releases/surface/stored/${version}-${part}.json.gz`);

/** `npm run release` names it, because package.json then has the new version. */
const lastRelease = process.env.REPLACED_RELEASE ?? manifest.version;

export const storedSurface = (part: Part): Surface =>
  JSON.parse(gunzipSync(readFileSync(fileOf(lastRelease, part))).toString());

function plainValue(_key: string, value: unknown): unknown {
  if (value instanceof Set) return Object.fromEntries([...value].map((one) => [one, true]));
  if (value instanceof Map) return Object.fromEntries(value);
  return typeof value === 'bigint' || value === Infinity ? String(value) : value;
}

/** Compares a surface with the last release's. During `npm run release`, it then stores it. */
export function expectReleaseKept(part: Part, surface: Surface): void {
  const text = JSON.stringify(surface, plainValue);
  const found = surfaceBreaks(storedSurface(part), JSON.parse(text));
  const recorded = storedReasons().flatMap((reason) => reason[part] ?? []);
  const failures = [
    ...found.filter((message) => !recorded.includes(message)).map((message) => JSON.stringify(message)),
    ...recorded
      .filter((message) => !found.includes(message))
      .map((message) => `This recorded message matches no difference: ${message}`),
  ];
  const advice = `See "Intended differences" in docs/develop/testing.md. In "${part}", since ${lastRelease}:`;
  expect(failures.length, `${advice}\n${failures.join('\n')}\n`).toBe(0);
  if (lastRelease !== manifest.version)
    writeFileSync(fileOf(manifest.version, part), gzipSync(text, { level: 9 }), { flag: 'wx' });
}
