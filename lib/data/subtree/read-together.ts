import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import type { KnownStats } from './kept-znodes';
import { multiReadGroups } from './read-batch';
import type { TreeReader } from './walk';

/** Reads the Stats of known znodes again with `multiRead` (3.6+), which returns a Stat only together with the value. */

/** A request of its own for the Stat is cheaper than a larger value. */
const valueBytesMax = 4_096;
const requestBytesMax = 64_000;
/** After a failure, which may have closed the connection, the znodes are read one by one for this time. */
const pauseMs = 600_000;

export class StatsReader {
  private failedAt = -Infinity;

  /** Leaves out large and unreadable znodes, and all of them if the member has no `multiRead`. */
  async read(reader: TreeReader, known: KnownStats): Promise<KnownStats> {
    const small = [...known]
      .map(([path, stat]) => ({ path, stat }))
      .filter(({ stat }) => (stat?.dataLength ?? 0) <= valueBytesMax);
    const stats = new Map<string, Stat | null>();
    await reader.run(async (client) => {
      if (!client.hasMultiRead || performance.now() - this.failedAt < pauseMs) return;
      const limit = reader.juteMaxBuffer ?? jutemaxbufferDefault;
      try {
        for (const group of multiReadGroups(client, small, limit, requestBytesMax)) {
          const paths = group.map(({ path }) => path);
          await this.readGroup(reader, client, paths, stats);
        }
      } catch (error) {
        this.failedAt = performance.now();
        if (!isKeeperError(error) && !isConnectionFault(error, 'tooLarge')) throw error;
      }
    });
    return stats;
  }

  private async readGroup(
    { reads, load }: TreeReader,
    client: ZooKeeperClient,
    paths: readonly string[],
    stats: Map<string, Stat | null>,
  ): Promise<void> {
    await reads.wait(paths.length);
    let bytes = 0;
    // The caller may only need the Stat, which members can show although they refuse the value.
    (await client.multiGetData(paths, { reportsRefusals: false })).forEach((result, at) => {
      if (result === 'NONODE') stats.set(paths[at]!, null);
      if (typeof result === 'string') return;
      stats.set(paths[at]!, result.stat);
      bytes += result.stat.dataLength;
    });
    load?.noteBatch({ count: paths.length, bytes });
  }
}
