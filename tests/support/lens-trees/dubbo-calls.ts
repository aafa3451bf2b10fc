import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Tree } from '../lens-tree';
import { linesOf, treeOf } from './recorded';

// Calls of real Dubbo consumers, and the trees at that time.
// `RECORD_TREES=1 npm run test:all -- lenses/long/dubbo-calls` writes them again.

export type Cause =
  | 'version'
  | 'group'
  | 'classifier'
  | 'protocol'
  | 'none'
  | 'disabled'
  | 'level'
  | 'mapping'
  | 'revision'
  | 'notExported'
  | 'registry'
  | 'route';

/** The migration step, and where it is set. Only a step in a consumer's `URL` or in `ZooKeeper` is in the tree. */
export type Step = '' | `${'FORCE_INTERFACE' | 'FORCE_APPLICATION'} ${'local' | 'URL' | 'ZooKeeper'}`;

export interface Call {
  readonly scene: string;
  /** Why the call failed, or null if it succeeded. */
  readonly cause: Cause | null;
  /** The consumer's release of Dubbo. */
  readonly release: string;
  readonly application: string;
  /** The root of the consumer's registry. */
  readonly root: string;
  readonly interface: string;
  /** The version, group and protocol that the consumer requests. Each is empty if it is not set. */
  readonly version: string;
  readonly group: string;
  readonly protocol: string;
  readonly step: Step;
  /** With `check`, a consumer without a provider fails at its start, before the call. */
  readonly check: boolean;
  /** The first line of Dubbo's message, or null if the call succeeded. */
  readonly error: string | null;
}

const folder = path.join(import.meta.dirname, 'recorded', 'dubbo-calls');

export function recordCalls(setup: string, tree: Tree, calls: readonly Call[]): void {
  if (process.env.RECORD_TREES !== '1') return;
  writeFileSync(path.join(folder, `${setup}.tsv`), linesOf(tree));
  writeFileSync(path.join(folder, `${setup}.json`), `${JSON.stringify(calls, null, 2)}\n`);
}

export function recordedCalls(): { setup: string; tree: Tree; calls: Call[] }[] {
  const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8');
  return readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => {
      const setup = path.basename(name, '.json');
      return { setup, tree: treeOf(read(`${setup}.tsv`)), calls: JSON.parse(read(name)) as Call[] };
    });
}
