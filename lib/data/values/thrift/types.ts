export const wires = {
  stop: 0,
  bool: 2,
  i8: 3,
  double: 4,
  i16: 6,
  i32: 8,
  i64: 10,
  string: 11,
  struct: 12,
  map: 13,
  set: 14,
  list: 15,
} as const;

type Simple = 'bool' | 'i8' | 'i16' | 'i32' | 'i64' | 'double' | 'string';

export type Type =
  | { readonly kind: Simple }
  | { readonly kind: 'enum'; readonly words: readonly string[] }
  | { readonly kind: 'struct'; readonly struct: () => Struct }
  | { readonly kind: 'list' | 'set'; readonly of: Type }
  | { readonly kind: 'map'; readonly key: Type; readonly value: Type };

export interface ThriftField {
  readonly name: string;
  readonly type: Type;
  readonly required: boolean;
}

export interface Struct {
  readonly name: string;
  readonly fields: ReadonlyMap<number, ThriftField>;
}

export function wireOf(type: Type): number {
  return wires[type.kind === 'enum' ? 'i32' : type.kind];
}

export function elementsOf(type: Type): readonly Type[] {
  if (type.kind === 'map') return [type.key, type.value];
  return type.kind === 'list' || type.kind === 'set' ? [type.of] : [];
}

/**
 * Parses compact struct definitions, one per line: `Node: 1 node string!, 2 port set<i64>!`. `!` marks a required
 * field. `Status = ACTIVE INACTIVE` is an enum from 0, in which `-` skips a number.
 */
export function defineStructs(definitions: string): ReadonlyMap<string, Struct> {
  const structs = new Map<string, Struct>();
  const words = new Map<string, readonly string[]>();
  const typeOf = (text: string): Type => {
    const [, kind = '', inner = ''] = /^(list|set|map)<(.*)>$/.exec(text) ?? [];
    if (kind === 'map') {
      const cut = topComma(inner);
      return { kind, key: typeOf(inner.slice(0, cut)), value: typeOf(inner.slice(cut + 1)) };
    }
    if (kind !== '') return { kind: kind as 'list' | 'set', of: typeOf(inner) };
    if (words.has(text)) return { kind: 'enum', words: words.get(text)! };
    return text in wires ? { kind: text as Simple } : { kind: 'struct', struct: () => structs.get(text)! };
  };
  for (const line of definitions.trim().split('\n')) {
    const [, name = '', mark, rest = ''] = /^\s*(\w+)\s*([:=])\s*(.*)$/.exec(line)!;
    if (mark === '=') {
      words.set(
        name,
        rest.split(' ').map((word) => (word === '-' ? '' : word)),
      );
      continue;
    }
    const fields = [...rest.matchAll(/(\d+) (\w+) ([^\s!]+?)(!?)(?:, |$)/g)].map(
      ([, number, title, type, required]) =>
        [Number(number), { name: title!, type: typeOf(type!), required: required === '!' }] as const,
    );
    structs.set(name, { name, fields: new Map(fields) });
  }
  return structs;
}

/** Returns the index of the first comma outside angle brackets. */
function topComma(text: string): number {
  let depth = 0;
  return [...text].findIndex((letter) => {
    if (letter === '<') depth += 1;
    if (letter === '>') depth -= 1;
    return letter === ',' && depth === 0;
  });
}
