import { isUtf8 } from 'node:buffer';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { System } from '@/lib/api/applications/systems';
import type { Planted, Tree } from '../lens-tree';

// Trees that the real systems wrote. `RECORD_TREES=1 npm run test:all -- lenses` writes them again.
// A line has the path, `e` for an ephemeral znode, and the value: text as JSON, bytes as hex digits.

export type Health = 'healthy' | 'broken';

const fileOf = (system: System, health: Health): string =>
  path.join(import.meta.dirname, 'recorded', `${system}-${health}.tsv`);

/** Serializes a tree from `plantedTree`. */
export function linesOf(tree: Tree): string {
  const lines = Object.entries(tree as Record<string, Planted>).map(([at, { data, owner }]) => {
    const bytes = Buffer.from((data as Uint8Array | null) ?? []);
    const value = isUtf8(bytes) ? JSON.stringify(bytes.toString()) : bytes.toString('hex');
    return `${at}\t${owner === 0n ? '' : 'e'}\t${value}\n`;
  });
  return lines.sort().slice(1).join('');
}

export function recordTree(system: System, health: Health, tree: Tree): void {
  if (process.env.RECORD_TREES === '1') writeFileSync(fileOf(system, health), linesOf(tree));
}

type RecordedTree = Record<string, Planted & { data: Uint8Array }>;

export function recordedTree(system: System, health: Health): RecordedTree {
  return treeOf(readFileSync(fileOf(system, health), 'utf8'));
}

/** Parses the result of `linesOf`. */
export function treeOf(text: string): RecordedTree {
  const lines = text.trimEnd().split('\n');
  return Object.fromEntries(
    lines.map((line) => {
      const [at = '', mode, value = ''] = line.split('\t');
      const bytes = value.startsWith('"')
        ? Buffer.from(JSON.parse(value) as string)
        : Buffer.from(value, 'hex');
      return [at, { data: new Uint8Array(bytes), owner: mode === 'e' ? 1n : undefined }];
    }),
  );
}
