import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** The figures that are equal on all members at one zxid, and how far they may differ on equal trees. Pure. */

export const figureNames = ['znodes', 'ephemerals', 'dataBytes'] as const;
export type TreeFigure = (typeof figureNames)[number];

/** A member does not report its zxid and its figures atomically, so the figures may include later transactions. */
export interface FigureSample extends Pick<ProbeReading, TreeFigure> {
  readonly zxid: string;
  /** The member reported the same zxid and number of znodes again afterwards. */
  readonly isSettled: boolean;
}

type Release = Pick<ProbeReading, 'version' | 'product'>;

export function hasDigests({ version }: Release): boolean {
  const kind = kindOfVersion(version);
  return kind?.product === 'zookeeper' && isAtLeast(kind.release, [3, 6, 0]);
}

/** Releases have different znodes of their own. For example, 3.4 has no /zookeeper/config. */
const ownZnodesMax = 3;
/** The data size includes the server lines, which each member words in its own way. */
const serverLineBytesMax = 256;

/** Returns the largest difference that equal trees can show, or null if the figure cannot be compared. */
export function toleranceOf(
  figure: TreeFigure,
  left: Release,
  right: Release,
  servers: number,
): number | null {
  const isSameRelease = left.version === right.version && left.product === right.product;
  if (figure === 'znodes') return isSameRelease ? 0 : ownZnodesMax;
  const kind = kindOfVersion(left.version);
  if (!isSameRelease || kind?.product !== 'zookeeper') return null;
  if (figure === 'ephemerals') return 0;
  // Since 3.6 the size is a running total, which misses the changes of quota znodes.
  if (isAtLeast(kind.release, [3, 6, 0])) return null;
  return isAtLeast(kind.release, [3, 5, 0]) ? servers * serverLineBytesMax : 0;
}
