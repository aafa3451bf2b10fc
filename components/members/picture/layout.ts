/** Where the picture draws the members. Pure. */

/** Percentages of the picture's width and height. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A larger ensemble appears only in the table. */
export const picturedMax = 9;

export interface Layout {
  /** The leader's place. */
  readonly hub: Point;
  readonly around: readonly Point[];
}

/** On an ellipse, small ensembles would leave most of the picture empty. */
const smallLayouts: Readonly<Record<number, Layout>> = {
  1: { hub: { x: 30, y: 50 }, around: [{ x: 70, y: 50 }] },
  2: {
    hub: { x: 50, y: 33 },
    around: [
      { x: 21, y: 68 },
      { x: 79, y: 68 },
    ],
  },
  3: {
    hub: { x: 50, y: 60 },
    around: [
      { x: 50, y: 25 },
      { x: 83, y: 74 },
      { x: 17, y: 74 },
    ],
  },
};

/** Places members around the leader. None is behind the leader's label. */
export function layoutOf(count: number): Layout {
  const step = (2 * Math.PI) / count;
  const start = count % 2 === 0 ? -step / 2 : 0;
  // Four members at the corners use less of the ellipse's width and height than more do.
  const [rx, ry] = count === 4 ? [44, 36] : [36, 30];
  const around = Array.from({ length: count }, (_, index) => ({
    x: Math.round(50 + rx * Math.sin(start + index * step)),
    y: Math.round(50 - ry * Math.cos(start + index * step)),
  }));
  return smallLayouts[count] ?? { hub: { x: 50, y: 50 }, around };
}
