/**
 * A credential that cannot leak into a log, a response or an error, because it prints and serializes as a placeholder.
 * Only `reveal()` returns the text. Call it only to authenticate.
 */
export class Secret {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  reveal(): string {
    return this.#text;
  }

  toString(): string {
    return '[secret]';
  }

  toJSON(): string {
    return '[secret]';
  }

  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return '[secret]';
  }
}
