import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import { formatZxid } from '@/lib/protocol/zxid';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * Landmarks are a few of a cluster's oldest top-level znodes, with their creation zxid and time. If different znodes
 * have these paths, a different ensemble is answering, even if its zxids are ahead. Behind a tunnel, the address proves
 * nothing.
 */

const landmarksMax = 5;
/** A single znode may just have been recreated. */
const replacedMin = 2;
/** If the root has more children than this, no landmarks are chosen. */
const childrenMax = 200;

const creationOf = ({ czxid, ctime }: Stat): string => `${formatZxid(czxid)} ${ctime}`;

interface Landmark {
  readonly path: string;
  readonly made: string;
}

export class Landmarks {
  constructor(
    private readonly db: Db,
    private readonly cluster: string,
  ) {}

  /** True if several landmarks exist and none is the original. Picks new landmarks if no original remains. */
  async wereReplaced(client: ZooKeeperClient): Promise<boolean> {
    const known = this.db
      .prepare('SELECT path, made FROM landmarks WHERE cluster = ?')
      .all(this.cluster) as Landmark[];
    const now = await Promise.all(known.map(async ({ path }) => (await client.exists(path)).value));
    const isSame = known.some(({ made }, index) => {
      const stat = now[index] ?? null;
      return stat !== null && creationOf(stat) === made;
    });
    if (isSame) return false;
    this.remember(await this.oldest(client));
    return now.filter((stat) => stat !== null).length >= replacedMin;
  }

  private async oldest(client: ZooKeeperClient): Promise<Landmark[]> {
    if (((await client.exists('/')).value?.numChildren ?? 0) > childrenMax) return [];
    const names = (await client.getChildren('/')).value.children.filter((name) => name !== 'zookeeper');
    const found = await Promise.all(
      names.map(async (name) => ({ path: `/${name}`, stat: (await client.exists(`/${name}`)).value })),
    );
    return found
      .flatMap(({ path, stat }) =>
        stat === null || isEphemeral(stat.ephemeralOwner) ? [] : [{ path, stat }],
      )
      .sort((a, b) => (a.stat.czxid < b.stat.czxid ? -1 : 1))
      .slice(0, landmarksMax)
      .map(({ path, stat }) => ({ path, made: creationOf(stat) }));
  }

  private remember(landmarks: readonly Landmark[]): void {
    const insert = this.db.prepare('INSERT INTO landmarks (cluster, path, made) VALUES (?, ?, ?)');
    this.db.transaction(() => {
      this.db.prepare('DELETE FROM landmarks WHERE cluster = ?').run(this.cluster);
      for (const { path, made } of landmarks) insert.run(this.cluster, path, made);
    })();
  }
}
