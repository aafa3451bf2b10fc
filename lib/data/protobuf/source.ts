import protobuf from 'protobufjs';

// Only the parser of .proto text comes from protobufjs, on the server. The rest uses @bufbuild/protobuf, which needs no
// `eval`.

/** Parses `.proto` text with protobufjs. Its code generation, which it uses to decode values, is never run. */

/** The parser's documented JSON output. Enums have `values`, messages have `fields`, and extensions have `extend`. */
export interface ParsedProtoType {
  readonly edition?: string;
  readonly options?: Readonly<Record<string, unknown>>;
  readonly nested?: Readonly<Record<string, ParsedProtoType>>;
  readonly values?: Readonly<Record<string, number>>;
  readonly fields?: Readonly<Record<string, ParsedProtoField>>;
  readonly oneofs?: Readonly<Record<string, { readonly oneof: readonly string[] }>>;
  readonly group?: boolean;
  readonly extend?: string;
}

export interface ParsedProtoField {
  readonly id: number;
  readonly type: string;
  readonly rule?: string;
  readonly keyType?: string;
  readonly extend?: string;
  readonly options?: Readonly<Record<string, unknown>>;
}

export interface Source {
  readonly text: string;
  readonly package: string;
  readonly imports: readonly string[];
  readonly types: Readonly<Record<string, ParsedProtoType>>;
}

export class SourceError extends Error {
  constructor(
    readonly line: number | null,
    message: string,
  ) {
    super(message);
  }
}

/** Throws a `SourceError` with the line number. */
export function parseSource(text: string): Source {
  requireWithinLimits(text);
  try {
    const parsed = protobuf.parse(text, new protobuf.Root(), { keepCase: true });
    let scope = parsed.root.toJSON() as ParsedProtoType;
    for (const name of parsed.package?.split('.') ?? []) scope = scope.nested?.[name] ?? {};
    return {
      text,
      package: parsed.package ?? '',
      imports: parsed.imports ?? [],
      types: scope.nested ?? {},
    };
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const [, reason = message, line] = /^(.*) \(line (\d+)\)$/s.exec(message) ?? [];
    throw new SourceError(line === undefined ? firstLineWith(text, message) : Number(line), reason);
  }
}

const charactersMax = 1_048_576;
const fieldsMax = 1_000;

/** Limits the size, because the parser's time is quadratic in the number of fields of a message. */
function requireWithinLimits(text: string): void {
  if (text.length > charactersMax)
    throw new SourceError(null, `it has ${text.length} characters, and the limit is ${charactersMax}`);
  const marks = /\/\/|\/\*|["']|(?:\benum\s+\w+\s*)?\{|\boneof\s+\w+\s*\{|[};]/g;
  const open = [{ fields: 0 }];
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    const [word] = mark;
    const top = open.at(-1)!;
    const end = { '//': '\n', '/*': '*/', '"': '"', "'": "'" }[word];
    if (end !== undefined) {
      const at = text.indexOf(end, marks.lastIndex);
      if (at < 0) return;
      marks.lastIndex = at + end.length;
    } else if (word === '}') open.pop();
    else if (word === ';') top.fields += 1;
    // Fields of a oneof count for their message. Enum values are cheap, and do not count.
    else open.push(word.startsWith('oneof') ? top : { fields: word.startsWith('enum') ? -Infinity : 0 });
    if (open.length === 0) return;
    if (top.fields <= fieldsMax) continue;
    const line = text.slice(0, mark.index).split('\n').length;
    throw new SourceError(line, `a message has more than ${fieldsMax} fields`);
  }
}

/** Bisects to find the line of an error that the parser reports without one, such as a duplicate field number. */
function firstLineWith(text: string, message: string): number | null {
  const lines = text.split('\n');
  const fails = (count: number): boolean => {
    try {
      protobuf.parse(lines.slice(0, count).join('\n'), new protobuf.Root(), { keepCase: true });
      return false;
    } catch (error) {
      return error instanceof Error && error.message === message;
    }
  };
  if (text.length > 200_000 || !fails(lines.length)) return null;
  let good = 0;
  let bad = lines.length;
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (fails(middle)) bad = middle;
    else good = middle;
  }
  return bad;
}

export function lineNumberOf(text: string, pattern: RegExp): number | null {
  const at = text.search(pattern);
  return at < 0 ? null : text.slice(0, at).split('\n').length;
}
