import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import type { valuePreview } from '@/lib/data/formats/change-preview';
import { root } from '../support/member';
import { median } from './median';

/** Measures the previews of changed values, in turns with those of an earlier release. */

const lines = (count: number, line: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => line(index));

/** The last setting changes. */
const formats: Record<string, (count: number, last: string) => string> = {
  JSON: (count, last) =>
    `{${lines(count, (at) => `"db${at}":{"host":"mysql-${at}","port":3306}`).join()},"pool":${last}}`,
  YAML: (count, last) =>
    `${lines(count, (at) => `db${at}:\n  host: mysql-${at}\n  port: 3306\n`).join('')}pool: ${last}\n`,
  properties: (count, last) =>
    `${lines(count, (at) => `db${at}.host=mysql-${at}\ndb${at}.port=3306\n`).join('')}pool=${last}\n`,
  text: (count, last) => `${lines(count, (at) => `10.0.0.${at}:2181`).join()} ${last}`,
};

async function previewOf(checkout: string, outfile: string): Promise<typeof valuePreview> {
  const entryPoints = ['formats', 'values'].map((folder) =>
    path.join(checkout, 'lib/data', folder, 'change-preview.ts'),
  );
  await build({ entryPoints: entryPoints.filter(existsSync), bundle: true, format: 'esm', outfile });
  return (await import(pathToFileURL(outfile).href)).valuePreview;
}

export async function previewRows(checkout: string, dir: string, rounds: number): Promise<string[]> {
  const previews = [
    await previewOf(checkout, path.join(dir, 'released.mjs')),
    await previewOf(root, path.join(dir, 'now.mjs')),
  ];
  return Object.entries(formats).flatMap(([format, write]) =>
    [3, 200].map((count) => {
      const before = Buffer.from(write(count, '10'));
      const after = Buffer.from(write(count, '20'));
      const calls = Math.round(30_000 / count);
      const times: number[][] = [[], []];
      for (let round = 0; round < 3 * rounds; round += 1)
        previews.forEach((preview, index) => {
          const start = process.cpuUsage();
          for (let call = 0; call < calls; call += 1) preview(before, after);
          const { user, system } = process.cpuUsage(start);
          times[index]!.push((user + system) / calls);
        });
      const [released, now] = times.map(median) as [number, number];
      const cells = [`${released.toFixed(0)} µs`, `${now.toFixed(0)} µs`, (now / released).toFixed(2)];
      return `| the preview of a change in ${before.length} B of ${format} | ${cells.join(' | ')} |`;
    }),
  );
}
