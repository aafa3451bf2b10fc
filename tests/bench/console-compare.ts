import { createWriteStream } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type { ComparisonView } from '@/lib/api/comparisons';
import { backupText } from '@/lib/data/backup/write';
import { openAcl, createdStat } from '@/lib/protocol/data';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { askedOf, onConsole, uploaded } from './console-backups';
import type { Line } from './console-line';
import { peakResidentMb, residentMb } from './proc';

/** Two large trees side by side: how long it takes, and how much more memory the console needs than at rest. */

const together = 1_000;
const differsEvery = 100;
const memoryMaxMb = 200;

/** `side` is in every hundredth value. */
async function* treeOf(nodes: number, side: string): AsyncGenerator<WalkedZnode[]> {
  const walked = (name: string, value: string): WalkedZnode => {
    const data = Buffer.from(value.padEnd(100, '.'));
    const stat = createdStat(1n, data.length);
    return { path: name, place: { path: name, parent: null }, data, acl: openAcl, stat, readable: true };
  };
  yield [walked('/m', '')];
  for (let from = 0; from < nodes; from += together)
    yield Array.from({ length: Math.min(together, nodes - from) }, (_, index) => {
      const number = from + index;
      return walked(`/m/node-${number}.x`, number % differsEvery === 0 ? side : 'same');
    });
}

async function save(nodes: number, side: string, file: string): Promise<void> {
  const source = { cluster: side, root: '/m', nodes: treeOf(nodes, side) };
  const text = backupText(source, { nodes: 0, unread: 0, bytes: 0 });
  await pipeline(Readable.from(text), createGzip({ level: 1 }), createWriteStream(file));
}

export async function benchCompare(nodes: number): Promise<Line[]> {
  const dir = await tempDir('bench-compare');
  try {
    return await onConsole('zoodeck', async (running) => {
      const ask = askedOf(running);
      const files = ['left', 'right'].map((side) => ({ side, file: path.join(dir, `${side}.jsonl.gz`) }));
      for (const { side, file } of files) await save(nodes, side, file);
      const { pid } = running.child;
      const before = residentMb(pid);
      const began = performance.now();
      const sides = [];
      for (const { file } of files)
        sides.push({ kind: 'upload', upload: await uploaded(ask, file), path: '/' });
      const body = JSON.stringify({ left: sides[0], right: sides[1] });
      const headers = { 'content-type': 'application/json' };
      const { id } = await ask<ComparisonView>('comparisons', { method: 'POST', headers, body });
      const done = await until(
        'the trees are compared',
        async () => {
          const view = await ask<ComparisonView>(`comparisons/${id}`);
          return view.state === 'running' ? undefined : view;
        },
        3_600_000,
        500,
      );
      const seconds = ((performance.now() - began) / 1_000).toFixed(0);
      if (done.counts?.different !== Math.ceil(nodes / differsEvery)) throw new Error(JSON.stringify(done));
      const more = peakResidentMb(pid) - before;
      return [
        {
          what: `uploading and comparing two backups of ${nodes.toLocaleString('en')} znodes: time, memory beyond ${before.toFixed(0)} MiB at rest`,
          value: `${seconds} s, ${more.toFixed(0)} MiB`,
          limit: `${memoryMaxMb} MiB`,
          good: more <= memoryMaxMb,
        },
      ];
    });
  } finally {
    await removeDir(dir);
  }
}
