import 'server-only';
import { LRUCache } from 'lru-cache';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { NodeKind } from '@/lib/protocol/owners';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { withoutSync } from '@/lib/services/core/databases/journal-database';
import type { JobItem } from '../items/item';
import type { RunContext } from './job-writer';
import { savedParentOf } from '../store/saved-parents';
import type { StateReader } from './state-reader';

/** Saves the ancestors of the znodes that a job is about to delete. Members may delete them next, and an undo needs them. */

const rememberedMax = 10_000;

export class ParentKeeper {
  /** Whether each was saved with its kind, which only the items of its own children know. */
  private readonly saved = new LRUCache<string, boolean>({ max: rememberedMax });

  constructor(private readonly context: RunContext) {}

  /** A parent in the same chunk is in the journal before members can delete it. */
  async keep(client: ZooKeeperClient, reader: StateReader, deletes: readonly JobItem[]): Promise<void> {
    const { job, store } = this.context;
    if (job.facts.undo.kept !== 'all' && job.facts.pairs === undefined) return;
    const own = new Set(deletes.map(({ path }) => path));
    const kinds = new Map<string, NodeKind | undefined>();
    for (const { path, args } of deletes) {
      let kind = args.parentKind;
      for (let at = parentPath(path); at !== '/' && !isSystem(at); at = parentPath(at), kind = undefined) {
        const hasKind = kinds.has(at) ? kinds.get(at) !== undefined : this.saved.get(at);
        if (own.has(at) || hasKind === true || (hasKind === false && kind === undefined)) break;
        kinds.set(at, kind);
      }
    }
    if (kinds.size === 0) return;
    const paths = [...kinds.keys()];
    const states = await reader.read(client, paths, true);
    const parents = paths.flatMap(
      (path, at) => (states[at] && savedParentOf(path, states[at], kinds.get(path))) ?? [],
    );
    withoutSync(() => store.parentsOf(job.id).save(parents));
    for (const [path, kind] of kinds) this.saved.set(path, kind !== undefined);
  }
}
