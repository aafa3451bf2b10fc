/** Decides which snapshots and logs the recorder keeps. Pure. */

export interface SizedBase {
  readonly atMs: number;
  readonly snapshotBytes: number;
  /** The logs up to the next base. */
  readonly logBytes: number;
}

export interface SizedSpan<Base extends SizedBase> {
  readonly bases: readonly Base[];
  readonly endMs: number;
  /** The last state of an `onlyCopy` is nowhere else, as far as the recorder knows. */
  readonly kind: 'current' | 'onlyCopy' | 'superseded';
  readonly znodes: number;
}

export interface RetentionLimits {
  readonly nowMs: number;
  readonly keepMs: number;
  /** How long the last state of an only copy stays. */
  readonly onlyCopyMs: number;
  readonly bytes: number;
}

/** The current span keeps a second snapshot, in case the newest cannot be read. */
const basesMin = { current: 2, onlyCopy: 1, superseded: 0 };
/** So many only copies stay even above the size limit. */
const onlyCopiesMin = 2;

/** A span can begin only at a snapshot. Spaced like this, removing the oldest shortens it by a small part of a limit. */
export function isWorthSnapshot(
  since: { readonly ms: number; readonly logBytes: number },
  snapshotBytes: number,
  { keepMs, bytes }: Pick<RetentionLimits, 'keepMs' | 'bytes'>,
): boolean {
  return since.ms >= keepMs / 4 || since.logBytes >= Math.max(bytes / 8, snapshotBytes);
}

/** Removes a snapshot between two others. Its logs stay, and count for the previous one. */
function removeBetween<Base extends SizedBase>(bases: Base[], index: number): void {
  const previous = bases[index - 1]!;
  const removed = bases[index]!;
  bases.splice(index - 1, 2, { ...previous, logBytes: previous.logBytes + removed.logBytes });
}

function withinTime<Base extends SizedBase>(span: SizedSpan<Base>, limits: RetentionLimits): Base[] {
  const { kind, endMs } = span;
  const startMs = limits.nowMs - limits.keepMs;
  if (kind !== 'current' && endMs < startMs)
    return kind === 'onlyCopy' && endMs >= limits.nowMs - limits.onlyCopyMs ? span.bases.slice(-1) : [];
  const needed = span.bases.findLastIndex(({ atMs }) => atMs <= startMs);
  const bases = span.bases.slice(Math.max(Math.min(needed, span.bases.length - basesMin[kind]), 0));
  for (let index = 1; index < bases.length - Math.max(basesMin[kind], 1);) {
    const previous = bases[index - 1]!;
    const base = bases[index]!;
    const since = { ms: base.atMs - previous.atMs, logBytes: previous.logBytes };
    if (isWorthSnapshot(since, base.snapshotBytes, limits)) index += 1;
    else removeBetween(bases, index);
  }
  return bases;
}

/** Frees some space, with the least loss first. Returns false if everything that is left must stay. */
function shrink<Base extends SizedBase>(spans: readonly SizedSpan<Base>[], kept: readonly Base[][]): boolean {
  for (const [at, bases] of kept.entries()) {
    const last = bases.length - Math.max(basesMin[spans[at]!.kind], 1);
    const index = bases.findIndex(
      (base, index) => index > 0 && index < last && base.snapshotBytes > bases[index - 1]!.logBytes,
    );
    if (index < 0) continue;
    removeBetween(bases, index);
    return true;
  }
  const oldest = kept.find((bases, at) => bases.length > basesMin[spans[at]!.kind]);
  if (oldest !== undefined) return oldest.shift() !== undefined;
  const copies = [...spans.entries()].filter(([at, { kind }]) => kind === 'onlyCopy' && kept[at]!.length > 0);
  if (copies.length <= onlyCopiesMin) return false;
  // Empty members can replace the tree again and again. That must not push out the real one.
  const [smallest] = copies.reduce((least, one) => (one[1].znodes < least[1].znodes ? one : least));
  return kept[smallest]!.pop() !== undefined;
}

/** Returns the bases to keep of each span. The spans are oldest first. */
export function retainedBases<Base extends SizedBase>(
  spans: readonly SizedSpan<Base>[],
  limits: RetentionLimits,
): Base[][] {
  const kept = spans.map((span) => withinTime(span, limits));
  const bytes = (): number => kept.flat().reduce((sum, base) => sum + base.snapshotBytes + base.logBytes, 0);
  while (bytes() > limits.bytes && shrink(spans, kept));
  return kept;
}
