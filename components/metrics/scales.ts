/**
 * Minimal scales that replace d3-scale for recharts (see next.config.js). Our axes are numeric and get their ticks
 * elsewhere. d3-scale would also pull in its time and colour scales, a fifth of the page's code.
 */
export interface Scale {
  /** Returns a value's position on screen, or undefined if it has none. */
  (value: unknown): number | undefined;
  domain(): readonly unknown[];
  domain(values: Iterable<unknown>): Scale;
  range(): readonly number[];
  range(ends: Iterable<unknown>): Scale;
  copy(): Scale;
}

/** Returns a value's relative position in the domain: 0 at the start, 1 at the end. */
type FractionOf = (value: unknown, domain: readonly unknown[]) => number | undefined;

/** A numeric scale. If the domain is a single number, it maps to the middle. */
export function scaleLinear(): Scale {
  return scaleOf((value, domain) => {
    const from = Number(domain[0]);
    const to = Number(domain.at(-1));
    const at = Number(value);
    if (Number.isNaN(at)) return undefined;
    return from === to ? 0.5 : (at - from) / (to - from);
  });
}

/** Evenly spaced categories. recharts uses this for an axis until the axis has registered itself as numeric. */
export function scalePoint(): Scale {
  return scaleOf((value, domain) => {
    const index = domain.indexOf(value);
    if (index < 0) return undefined;
    return domain.length === 1 ? 0.5 : index / (domain.length - 1);
  });
}

function scaleOf(
  fractionOf: FractionOf,
  values: readonly unknown[] = [0, 1],
  ends: readonly number[] = [0, 1],
): Scale {
  let domain = values;
  let range = ends;
  const scale = (value: unknown): number | undefined => {
    const part = fractionOf(value, domain);
    const [start = 0, end = 0] = range;
    return part === undefined ? undefined : start + part * (end - start);
  };
  const result: Scale = Object.assign(scale, {
    domain: (next?: Iterable<unknown>) => (next === undefined ? domain : ((domain = [...next]), result)),
    range: (next?: Iterable<unknown>) =>
      next === undefined ? range : ((range = Array.from(next, Number)), result),
    copy: () => scaleOf(fractionOf, domain, range),
  }) as Scale;
  return result;
}
