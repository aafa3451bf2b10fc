import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { formatZxid } from '@/lib/protocol/zxid';
import type { Db } from '@/lib/store/sqlite/driver';
import { shownStat } from './shown-stat';
import { writeOrCatchUp } from '../disk/disk-state';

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

/** A znode that the console may not read proves nothing, like a missing one. */
async function visibleStat(client: ZooKeeperClient, path: string): Promise<Stat | null> {
  const stat = await shownStat(client, path);
  return stat === 'hidden' ? null : stat;
}

/** Returns null if the console may not list the root. */
async function topLevelNames(client: ZooKeeperClient): Promise<string[] | 'tooMany' | null> {
  try {
    if (((await client.exists('/')).value?.numChildren ?? 0) > childrenMax) return 'tooMany';
    return (await client.getChildren('/')).value.children.filter((name) => name !== 'zookeeper');
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return null;
    throw error;
  }
}

interface Found {
  readonly path: string;
  readonly stat: Stat;
}

async function oldestOf(
  client: ZooKeeperClient,
  paths: readonly string[],
): Promise<{ oldest: Found[]; hasHidden: boolean }> {
  const found = await Promise.all(paths.map(async (path) => ({ path, stat: await shownStat(client, path) })));
  const oldest = found
    .flatMap(({ path, stat }) =>
      stat === null || stat === 'hidden' || isEphemeral(stat.ephemeralOwner) ? [] : [{ path, stat }],
    )
    .sort((a, b) => (a.stat.czxid < b.stat.czxid ? -1 : 1))
    .slice(0, landmarksMax);
  return { oldest, hasHidden: found.some(({ stat }) => stat === 'hidden') };
}

/** `zxid` is the member's last one. `completeTo` is the zxid up to which no top-level znode is missing, if that is known. */
export async function oldestTopLevel(
  client: ZooKeeperClient,
  zxid: bigint,
): Promise<{ oldest: Found[]; completeTo: bigint | null }> {
  const names = await topLevelNames(client);
  if (names === null || names === 'tooMany') return { oldest: [], completeTo: null };
  const { oldest, hasHidden } = await oldestOf(
    client,
    names.map((name) => `/${name}`),
  );
  if (hasHidden) return { oldest, completeTo: null };
  // One transaction can create several znodes.
  return { oldest, completeTo: oldest.length < landmarksMax ? zxid : oldest.at(-1)!.stat.czxid - 1n };
}

export class Landmarks {
  constructor(
    private readonly db: Db,
    private readonly cluster: string,
  ) {}

  /** True if several landmarks exist and none is the original. Picks new landmarks if no original remains. */
  async wereReplaced(client: ZooKeeperClient): Promise<boolean> {
    const known = this.db
      .prepare<Landmark>('SELECT path, made FROM landmarks WHERE cluster = ?')
      .all(this.cluster);
    const now = await Promise.all(known.map(({ path }) => visibleStat(client, path)));
    const isSame = known.some(({ made }, index) => {
      const stat = now[index] ?? null;
      return stat !== null && creationOf(stat) === made;
    });
    if (isSame) return false;
    const names = await topLevelNames(client);
    // Below a closed root, only the known paths can be found.
    const paths =
      names === 'tooMany' ? [] : (names?.map((name) => `/${name}`) ?? known.map(({ path }) => path));
    const { oldest } = await oldestOf(client, paths);
    const landmarks = oldest.map(({ path, stat }) => ({ path, made: creationOf(stat) }));
    writeOrCatchUp(`landmarks ${this.cluster}`, () => this.remember(landmarks));
    return now.filter((stat) => stat !== null).length >= replacedMin;
  }

  private remember(landmarks: readonly Landmark[]): void {
    const insert = this.db.prepare('INSERT INTO landmarks (cluster, path, made) VALUES (?, ?, ?)');
    this.db.transaction(() => {
      this.db.prepare('DELETE FROM landmarks WHERE cluster = ?').run(this.cluster);
      for (const { path, made } of landmarks) insert.run(this.cluster, path, made);
    })();
  }
}
