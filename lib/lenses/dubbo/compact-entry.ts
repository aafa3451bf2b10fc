import { LRUCache } from 'lru-cache';
import type { Entry } from './entries';

/** The parameters that the lens uses. */
const keptNames = [
  'application',
  'version',
  'group',
  'weight',
  'protocol',
  'ext.protocol',
  'enabled',
  'disabled',
  'timestamp',
  'rule',
  'force',
  'classifier',
]
  .flatMap((name) => [name, `default.${name}`])
  .concat('release', 'dubbo', 'provided-by', 'dubbo.tag');

/** Most values repeat. Random ones, such as timestamps, must not fill the memory. */
const knownTexts = new LRUCache<string, string>({
  max: 10_000,
  maxSize: 1 << 20,
  sizeCalculation: (text) => text.length + 1,
});

/** Returns a shared copy, because a part of a string keeps the whole one in memory. */
function copyOf(text: string): string {
  const known = knownTexts.get(text);
  if (known !== undefined) return known;
  const copy = JSON.parse(JSON.stringify(text)) as string;
  knownTexts.set(copy, copy);
  return copy;
}

class KeptParameters {
  /** Names and values in turn. */
  private readonly pairs: readonly string[];

  /** `slice` drops the spare room of a grown array. */
  constructor(all: Entry['parameters']) {
    this.pairs = keptNames
      .filter((name) => all.has(name))
      .flatMap((name) => [name, copyOf(all.get(name)!)])
      .slice();
  }

  get(name: string): string | null {
    for (let at = 0; at < this.pairs.length; at += 2) if (this.pairs[at] === name) return this.pairs[at + 1]!;
    return null;
  }

  has(name: string): boolean {
    return this.get(name) !== null;
  }
}

/** Drops the parameters that the lens does not use. They would take most of a large registry's memory. */
export const compact = ({ path, protocol, address, parameters }: Entry): Entry => ({
  path,
  protocol,
  address: copyOf(address),
  parameters: new KeptParameters(parameters),
});
