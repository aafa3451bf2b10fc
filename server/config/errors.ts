import { parseDuration } from '@/lib/base/duration';

/** Reports all errors of a configuration at once. Each names the key, the limit and the value. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';

  constructor(
    readonly source: string,
    readonly faults: readonly string[],
  ) {
    super(`${source} cannot be used:\n${faults.map((fault) => `  ${fault}`).join('\n')}`);
  }
}

const meanings: ReadonlyMap<string, boolean> = new Map([
  ['true', true],
  ['yes', true],
  ['false', false],
  ['no', false],
]);

/** Parses a duration with one of the units that ZooKeeper 3.10 accepts. */
export const parseConfigDuration = (value: string): number | null =>
  parseDuration(value, ['ms', 's', 'm', 'h', 'd']);

/** How Apache's server reads a boolean system property: its words for on and off, and which values count as on. */
export interface Switch {
  readonly on: string;
  readonly off: string;
  counts(value: string): boolean;
}

/** Parses values and collects their errors, so that one start reports all of them. */
export class ConfigErrors {
  readonly list: string[] = [];
  readonly warnings: string[] = [];

  /** Ignores duplicates. */
  add(fault: string): void {
    if (!this.list.includes(fault)) this.list.push(fault);
  }

  warn(warning: string): void {
    this.warnings.push(warning);
  }

  /** Parses an integer from `min` to `max`. Otherwise records an error and returns `fallback`. */
  integer(key: string, value: string, min: number, max: number, fallback: number): number {
    const number = /^[+-]?\d{1,15}$/.test(value) ? Number(value) : NaN;
    if (Number.isNaN(number)) this.add(`${key}=${value}: must be a whole number from ${min} to ${max}.`);
    else if (number < min || number > max) this.add(`${key}=${value}: must be from ${min} to ${max}.`);
    else return number;
    return fallback;
  }

  /**
   * Parses a system property like Java's Integer.getInteger: the prefixes 0x and # mean hexadecimal, and 0 means octal.
   * Templates often leave a value empty, which selects the default.
   */
  property(key: string, value: string, min: number, max: number, fallback: number): number {
    if (value === '') return fallback;
    const [, sign = '', hex, octal] = /^([+-]?)(?:(?:0x|#)([0-9a-f]+)|0([0-7]+))$/i.exec(value) ?? [];
    if (hex !== undefined) return this.integer(key, `${sign}${BigInt(`0x${hex}`)}`, min, max, fallback);
    if (octal === undefined) return this.integer(key, value, min, max, fallback);
    const number = `${sign}${BigInt(`0o${octal}`)}`;
    if (Number(number) !== Number(value))
      this.warn(`${key}=${value} counts as ${number}, as with Apache's server: a 0 in front makes it octal.`);
    return this.integer(key, number, min, max, fallback);
  }

  /** Parses milliseconds, or a duration such as 30s, which Apache's server silently ignores. */
  duration(key: string, value: string, min: number, max: number, fallback: number): number {
    const read = parseConfigDuration(value);
    if (read === null) return this.property(key, value, min, max, fallback);
    if (read >= min && read <= max) return read;
    this.add(`${key}=${value}: must be from ${min} to ${max} ms.`);
    return fallback;
  }

  /** `true` or `false` in any case. */
  boolean(key: string, value: string, fallback: boolean): boolean {
    const lower = value.toLowerCase();
    if (lower === 'true') return true;
    if (lower === 'false') return false;
    this.add(`${key}=${value}: must be true or false.`);
    return fallback;
  }

  /** Parses a boolean system property like Apache's server, and warns if the result is the opposite of what the value says. */
  switched(key: string, value: string, fallback: boolean, { on, off, counts }: Switch): boolean {
    if (value === '') {
      const isOn = counts(value);
      if (isOn !== fallback)
        this.warn(`${key} is empty and counts as ${isOn ? on : off}, as with Apache's server.`);
      return isOn;
    }
    const isMeant = meanings.get(value.toLowerCase());
    if (isMeant === undefined) {
      this.add(`${key}=${value}: must be ${on} or ${off}.`);
      return fallback;
    }
    const isOn = counts(value);
    if (isOn !== isMeant)
      this.warn(
        `${key}=${value} counts as ${isOn ? on : off}, as with Apache's server; write ${isMeant ? on : off} if you mean that.`,
      );
    return isOn;
  }
}
