/** Where the picture draws the members, and how it names them. Pure. */

/** Percentages of the picture's width and height. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export const centre: Point = { x: 50, y: 50 };
export const orbit = { rx: 35, ry: 29 } as const;
/** A larger ensemble appears only in the table. */
export const picturedMax = 9;

/** Spreads members evenly on the orbit. None is straight below the centre, where the leader's label is. */
export function orbitPoints(count: number): Point[] {
  const step = (2 * Math.PI) / count;
  const start = count % 2 === 0 ? -step / 2 : 0;
  return Array.from({ length: count }, (_, index) => ({
    x: Math.round((centre.x + orbit.rx * Math.sin(start + index * step)) * 100) / 100,
    y: Math.round((centre.y - orbit.ry * Math.cos(start + index * step)) * 100) / 100,
  }));
}

const hostOf = (name: string): string => name.replace(/:\d+$/, '');
const isAddress = (host: string): boolean => /^[\d.]+$|:/.test(host);

/** Returns the shortest form of `host:port` that fits in `lengthMax` and still tells the members apart. */
export function shortNames(names: readonly string[], lengthMax: number): readonly string[] {
  if (names.every(({ length }) => length <= lengthMax)) return names;
  const firstLabel = (name: string) => (isAddress(hostOf(name)) ? hostOf(name) : hostOf(name).split('.')[0]!);
  const port = (name: string) => name.slice(hostOf(name).length);
  const forms = [firstLabel, port].map((shorten) => names.map(shorten));
  return forms.find((form) => new Set(form).size === names.length) ?? names;
}
