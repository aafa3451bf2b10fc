/** Finds a place in the window where a floating box covers no control. Pure. */

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

export interface Obstacle {
  readonly box: Box;
  /** The cost of covering it. */
  readonly weight: number;
}

const margin = 12;
const gap = 6;

export const overlaps = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  other.x < one.x + one.width &&
  one.y < other.y + other.height &&
  other.y < one.y + one.height;

export const costOf = (place: Box, obstacles: readonly Obstacle[]): number =>
  obstacles.reduce((sum, { box, weight }) => sum + (overlaps(place, box) ? weight : 0), 0);

/** Returns the cheapest place, and among those the nearest to the bottom right corner. */
export function freePlace({ width, height }: Size, window: Size, obstacles: readonly Obstacle[]): Box {
  const corner = { x: window.width - width - margin, y: window.height - height - margin, width, height };
  const upTo = (last: number, values: readonly number[]): Set<number> =>
    new Set([last, ...values.map(Math.floor).filter((value) => value >= 0 && value < last)]);
  const tops = upTo(
    corner.y,
    obstacles.map(({ box }) => box.y - height - gap),
  );
  let best = { place: corner, cost: costOf(corner, obstacles) };
  for (const y of tops) {
    const inRow = obstacles.filter(({ box }) => overlaps(box, { x: 0, y, width: window.width, height }));
    for (const x of upTo(
      corner.x,
      inRow.map(({ box }) => box.x - width - gap),
    )) {
      const place = { x, y, width, height };
      const cost = costOf(place, inRow);
      if (cost < best.cost || (cost === best.cost && x + y > best.place.x + best.place.y))
        best = { place, cost };
    }
  }
  return best.place;
}
