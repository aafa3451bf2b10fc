/** Finds the watched znode whose changes cause a watch storm, from two readings of some Stats. Pure. */

export interface Version {
  readonly at: number;
  readonly version: number;
}

export interface StormSource {
  readonly path: string;
  readonly changesPerSecond: number;
  readonly watches: number;
}

export function stormSource(
  watches: ReadonlyMap<string, number>,
  before: ReadonlyMap<string, Version>,
  after: ReadonlyMap<string, Version>,
): StormSource | null {
  const sources = [...watches].flatMap(([path, count]): StormSource[] => {
    const was = before.get(path);
    const is = after.get(path);
    // A lower version means that the znode was created again.
    if (was === undefined || is === undefined || is.at <= was.at || is.version <= was.version) return [];
    const changesPerSecond = (is.version - was.version) / ((is.at - was.at) / 1_000);
    return [{ path, changesPerSecond, watches: count }];
  });
  const notifications = (source: StormSource) => source.changesPerSecond * source.watches;
  return sources.sort((left, right) => notifications(right) - notifications(left))[0] ?? null;
}
