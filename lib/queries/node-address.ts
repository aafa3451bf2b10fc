export interface NodeReading {
  readonly full?: boolean;
  readonly sync?: boolean;
  readonly reveal?: boolean;
  readonly at?: number;
}

/** Returns the input of the route that reads a znode. */
export function nodeAddress(cluster: string, path: string, { full, sync, reveal, at }: NodeReading = {}) {
  const query = {
    path,
    full: full === true ? '1' : '0',
    sync: sync === true ? '1' : '0',
    reveal: reveal === true ? '1' : undefined,
    history: at === undefined ? '1' : undefined,
    at,
  } as const;
  return { cluster, query };
}
