type Figures<Figure> = Readonly<Record<'read' | 'write' | 'sync', Figure | null>>;

/** Returns the slowest member's figure for each kind of request. */
export function slowestLatency<Figure extends { readonly ms: number }>(
  members: readonly (Figures<Figure> | undefined)[],
): Figures<Figure> {
  const slowest = (kind: keyof Figures<Figure>): Figure | null =>
    members.flatMap((figures) => figures?.[kind] ?? []).sort((left, right) => right.ms - left.ms)[0] ?? null;
  return { read: slowest('read'), write: slowest('write'), sync: slowest('sync') };
}
