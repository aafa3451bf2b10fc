import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { parseImport } from '@/lib/data/imports/parse';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../support/console-host';
import { serviceScene } from '../../support/service-scene';

const scene = serviceScene('limits', (port) => [cluster('c', [port])]);
const page = readFileSync('docs/reference/limits.md', 'utf8');
const limitAfter = (words: string): number =>
  Number(/\d[\d,]+/.exec(page.split(words)[1]!)![0].replaceAll(',', ''));

test('an ACL may have as many entries as the manual says', async () => {
  await scene.client.create('/a', null, openAcl, 'persistent');
  const open = (await callRoute(node.GET, 'GET', 'c', { query: { path: '/a' } })).body.acl!;
  const set = async (length: number) => {
    const entries = Array.from({ length }, (_, n) =>
      n === 0 ? open[0]! : { ...open[0]!, scheme: 'ip', id: `10.0.${n >> 8}.${n % 256}` },
    );
    return (await callRoute(acl.PUT, 'PUT', 'c', { body: { path: '/a', acl: entries, aversion: 0 } })).status;
  };
  const max = limitAfter('An ACL may have');
  expect([await set(max + 1), await set(max)]).toEqual([400, 200]);
});

test('a CSV file may list as many znodes as the manual says, whatever parents they need', async () => {
  const csv = (length: number) =>
    Buffer.from(`path,value\n${Array.from({ length }, (_, n) => `/${n}/a,1\n`).join('')}`);
  const max = limitAfter('znodes that an imported file lists');
  expect((await parseImport(csv(max))).nodes).toHaveLength(max);
  await expect(parseImport(csv(max + 1))).rejects.toThrow(`more than ${max} znodes`);
});
