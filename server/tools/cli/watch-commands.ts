import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchKind } from '@/lib/client/watch-registry';
import { pathOf, watchKindOf, watchModeOf } from '@/lib/shell/operands';
import type { Arguments } from '@/lib/shell/words';
import { nothing, type CliResult } from './answer';

async function addWatch(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const mode = watchModeOf(given);
  await client.addWatch(pathOf(given), mode);
  return nothing;
}

const removedTypes: Readonly<Record<WatchKind, string>> = {
  child: 'ChildWatchRemoved',
  persistent: 'PersistentWatchRemoved',
  persistentRecursive: 'PersistentWatchRemoved',
  data: 'DataWatchRemoved',
  exist: 'DataWatchRemoved',
};

async function removeWatches(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const path = pathOf(given);
  const kind = watchKindOf(given);
  const removed = await client.removeWatchesOf(path, kind, given.flags.has('l'));
  const types = [...new Set(removed.map((gone) => removedTypes[gone]))];
  return {
    text: types
      .map((type) => `\nWATCHER::\n\nWatchedEvent state:SyncConnected type:${type} path:${path}`)
      .join('\n'),
    value: { removed: types },
  };
}

export const watchCommands = { addWatch, removewatches: removeWatches };
