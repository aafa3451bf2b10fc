/** Collects what a script gets, and replaces the parts that differ between two runs of one release. */

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** By the name of the step, in the order of the script. */
export type Answers = Readonly<Record<string, Json>>;

/** A field is named by the end of its path, without list indexes: `text`, or `provenance.zxid`. */
export interface Fields {
  /** Sentences for people. Only their presence is compared. */
  readonly prose?: readonly string[];
  /** Measurements, and values that depend on timing. */
  readonly varies?: readonly string[];
}

const everywhere = {
  prose: ['message', 'details.faults'],
  varies: [
    // The progress of background work.
    'speed',
    'read',
    'expected',
    // Any new session, such as that of a probe, raises the last zxid.
    'provenance.zxid',
    'session.zxid',
    // Figures of the console's own storage.
    'kept.bytes',
    'undo.bytes',
    'items.seq',
  ],
};

/** Equal ids get equal numbers. */
const idPatterns = {
  id: /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g,
  hex: /\b0x(?!0\b)[\da-f]+\b/g,
  position: /\b\d{16}\b/g,
};
/** Milliseconds since 1970, and ISO 8601 in UTC. Another unit or format is a difference. */
const timePatterns = {
  '<time>': /\b[12]\d{12}\b/g,
  '<ISO time>': /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/g,
};

const isNamed = (path: string, names: readonly string[]): boolean =>
  names.some((name) => path.endsWith(`.${name}`));

export class Transcript {
  readonly answers: Record<string, Json> = {};
  readonly #labels = new Map<string, string>();
  readonly #numbers = new Map<string, number>();

  /** From now on, this text appears as `<name>`: an address, a folder, or a secret. */
  label(text: string, name: string): void {
    this.#labels.set(text, `<${name}>`);
  }

  /** Labels an id that no pattern recognizes. */
  labelId(text: string): void {
    if (text.length < 8) throw new RangeError(`The id "${text}" is too short to replace in other texts.`);
    this.#labels.set(text, this.#numbered('id', text));
  }

  keep(step: string, value: unknown, { prose = [], varies = [] }: Fields = {}): void {
    if (Object.hasOwn(this.answers, step)) throw new Error(`The script has two steps named "${step}".`);
    const fields = { prose: [...everywhere.prose, ...prose], varies: [...everywhere.varies, ...varies] };
    this.answers[step] = this.#normalized(JSON.parse(JSON.stringify(value ?? null)), '', fields);
  }

  #normalized(value: Json, path: string, fields: Required<Fields>): Json {
    if (isNamed(path, fields.varies)) return '<varies>';
    if (typeof value === 'string')
      return value !== '' && isNamed(path, fields.prose) ? '<prose>' : this.#replaced(value);
    if (typeof value === 'number') {
      // A number that becomes a text is a difference.
      const text = this.#replaced(String(Math.trunc(value)));
      return text.startsWith('<') ? `number ${text}` : value;
    }
    if (value === null || typeof value === 'boolean') return value;
    if (Array.isArray(value)) return value.map((item) => this.#normalized(item, path, fields));
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        this.#replaced(key),
        this.#normalized(item, `${path}.${key}`, fields),
      ]),
    );
  }

  #replaced(original: string): string {
    let text = original;
    const longestFirst = [...this.#labels].sort(([one], [other]) => other.length - one.length);
    for (const [literal, label] of longestFirst) text = text.replaceAll(literal, label);
    for (const [kind, pattern] of Object.entries(idPatterns))
      text = text.replace(pattern, (id) => this.#numbered(kind, id));
    for (const [label, pattern] of Object.entries(timePatterns)) text = text.replace(pattern, label);
    return text;
  }

  #numbered(kind: string, id: string): string {
    if (!this.#numbers.has(id)) this.#numbers.set(id, this.#numbers.size + 1);
    return `<${kind} #${this.#numbers.get(id)}>`;
  }
}
