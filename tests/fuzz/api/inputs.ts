import { exampleOf, type JsonSchema } from '@/lib/services/entry/openapi/example';
import type { Random } from '../../sim/random';

/**
 * Generates an input that fits a JSON schema, and then replaces one part with something huge, deep, wide or of another
 * type.
 */

export interface Schema extends JsonSchema {
  readonly maxLength?: number;
  readonly maxItems?: number;
  readonly contentEncoding?: string;
}

export interface Known {
  /** Values that reach more code than an example does, such as existing paths and ids from earlier replies. */
  readonly valuesOf: (name: string) => readonly unknown[];
  readonly files: readonly (() => Buffer)[];
  /** The only text that a field gets if the console could connect to it, run it or write there. Undefined for other fields. */
  readonly pinned: (name: string) => string | undefined;
}

interface Slot {
  readonly name: string;
  readonly place: string;
  readonly schema: Schema;
  readonly value: unknown;
  readonly set: (value: unknown) => void;
}

/** JSON text that is put into the body as it is. */
class Raw {
  constructor(readonly text: string) {}
}

export function jsonOf(value: unknown): string {
  const raws: string[] = [];
  const text = JSON.stringify(value, (_, part: unknown) =>
    part instanceof Raw ? `<raw ${raws.push(part.text)}>` : part,
  );
  return (text ?? '').replace(/"<raw (\d+)>"/g, (_, number: string) => raws[Number(number) - 1]!);
}

const otherTypes = [null, true, -1, 0.5, 2 ** 53, -1e308, [], {}, [[]], [null], undefined];
const oddTexts = [
  '',
  ' ',
  '\0',
  '\ud800',
  '%',
  '...',
  '__proto__',
  'constructor',
  '-1',
  '1e999',
  '9'.repeat(30),
  '\'"\n',
];
const repeated = ['a', '/a', '/', ' ', '/*', '.a', '0', '中', '\n', '[0]', 'a,', '=', '*/1,'];

export class Input {
  value: unknown;
  /** Describes the mutation, for the report. */
  change = 'valid';
  private readonly slots: Slot[] = [];

  /** `charsMax` is the maximum size of a mutated part. */
  constructor(
    schema: Schema,
    private readonly random: Random,
    private readonly known: Known,
    private readonly charsMax: number,
  ) {
    this.fill(schema, '', '$', (value) => (this.value = value));
  }

  mutate(): void {
    const { random, slots } = this;
    const slot = slots.length > 1 && random.chance(0.9) ? random.pick(slots.slice(0, -1)) : slots.at(-1)!;
    const [kind, value] = this.hostile(slot);
    slot.set(value);
    this.change = `${slot.place}: ${kind}`;
  }

  private fill(schema: Schema, name: string, place: string, set: Slot['set']): void {
    const options = schema.anyOf ?? schema.oneOf;
    if (options !== undefined) return this.fill(this.random.pick(options), name, place, set);
    const value = this.valid(schema, name, place);
    set(value);
    this.slots.push({ name, place, schema, value, set });
  }

  private valid(schema: Schema, name: string, place: string): unknown {
    const { random, known } = this;
    if (schema.const !== undefined) return schema.const;
    if (schema.enum !== undefined) return random.pick(schema.enum);
    if (schema.type === 'object') {
      const object: Record<string, unknown> = {};
      for (const [key, part] of Object.entries(schema.properties ?? {}))
        if (schema.required?.includes(key) === true || random.chance(0.3))
          this.fill(part, key, `${place}.${key}`, (value) => (object[key] = value));
      return object;
    }
    if (schema.type === 'array') {
      const list: unknown[] = [];
      for (let at = 0; at < Math.max(schema.minItems ?? 0, 1); at += 1)
        this.fill(schema.items ?? {}, name, `${place}[${at}]`, (value) => (list[at] = value));
      return list;
    }
    if (schema.type === 'boolean') return random.chance(0.5);
    if (schema.type !== 'string') return exampleOf(schema, name);
    const values = known.valuesOf(name);
    return known.pinned(name) ?? (values.length > 0 ? random.pick(values) : exampleOf(schema, name));
  }

  private hostile({ name, schema, value }: Slot): [string, unknown] {
    const { random, known, charsMax } = this;
    const size = (limit: number | undefined, unit: number): number =>
      Math.floor(
        Math.min(charsMax / unit, random.pick([limit ?? 1_000, (limit ?? 5_000) + 1, 19_000, charsMax])),
      );
    // In a query, a value of any type becomes text.
    if (known.pinned(name) !== undefined) return ['left out', undefined];
    const kind = random.int(0, 9);
    if (kind <= 1) {
      const other = random.pick(otherTypes);
      return [`${JSON.stringify(other)}`, other];
    }
    if (kind === 2) {
      const depth = size(60, 6);
      const [open, close] = random.pick([
        ['[', ']'],
        ['{"a":', '}'],
      ] as const);
      return [`${open} nested ${depth} times`, new Raw(`${open.repeat(depth)}0${close.repeat(depth)}`)];
    }
    if (Array.isArray(value) || kind === 3) {
      const entry =
        Array.isArray(value) && random.chance(0.6) ? jsonOf(value[0]) : random.pick(['0', '{}', '[]']);
      const count = Math.max(1, size(schema.maxItems, entry.length + 1));
      return [`${count} times ${entry.slice(0, 40)}`, new Raw(`[${`${entry},`.repeat(count - 1)}${entry}]`)];
    }
    if (schema.type === 'object') {
      const count = Math.min(size(undefined, 12), 300_000);
      const keys = Array.from({ length: count }, (_, index) => `"k${index}":0,`).join('');
      const own = jsonOf(value).slice(1);
      return [`${count} more keys`, new Raw(`{${keys}"__proto__":{}${own === '}' ? '' : ','}${own}`)];
    }
    if (schema.contentEncoding === 'base64' && charsMax > 1_000_000 && kind >= 7) {
      const file = random.int(0, known.files.length - 1);
      return [`hostile file ${file}`, known.files[file]!().toString('base64')];
    }
    if (kind === 4 || schema.type !== 'string') {
      const text = random.pick(oddTexts);
      return [JSON.stringify(text), text];
    }
    const unit = schema.contentEncoding === 'base64' ? 'AAAA' : random.pick(repeated);
    const start = random.pick(['', '/', '$', String(value)]);
    const end = random.pick(['', '', '/', '!']);
    const count = Math.max(
      0,
      Math.floor((size(schema.maxLength, 1) - start.length - end.length) / unit.length),
    );
    return [
      `${JSON.stringify(start.slice(0, 40))}, ${count} times ${JSON.stringify(unit)}, "${end}"`,
      start + unit.repeat(count) + end,
    ];
  }
}
