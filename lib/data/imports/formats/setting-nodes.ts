import { checkCount, checkedPath, importError, storeInsteadError, type ImportNode } from '../imported';

/** Collects the znodes of a settings file. A duplicate key is accepted only if it has the same value. */

/** The limit for all values together. A few lines of YAML can repeat one value a thousand times. */
const bytesMax = 64 * 1_048_576;

export interface Setting {
  readonly key: string;
  readonly value: string | Buffer | null;
  readonly line: number;
}

export class SettingNodes {
  private readonly found = new Map<string, { readonly node: ImportNode; readonly line: number }>();
  private bytes = 0;

  /** Validates `path`. `key` is the name that the file uses for it. */
  add(path: string, { key, value, line }: Setting): void {
    const data = typeof value === 'string' ? bytesOf(value, line) : value;
    const earlier = this.found.get(path);
    if (earlier !== undefined) {
      const { node, line: first } = earlier;
      if (node.data === data || (node.data !== null && data !== null && node.data.equals(data))) return;
      throw storeInsteadError(
        `${JSON.stringify(key.slice(0, 200))} already has a different value in line ${first}`,
        line,
      );
    }
    this.bytes += data?.length ?? 0;
    if (this.bytes > bytesMax) throw importError(`its values have more than ${bytesMax} bytes`, line);
    const kind = typeof value === 'string' && { isText: true as const };
    this.found.set(path, { node: { path: checkedPath(path, line), data, acl: null, ...kind }, line });
    checkCount(this.found.size);
  }

  all(): ImportNode[] {
    return [...this.found.values()].map(({ node }) => node);
  }
}

/** Rejects a lone surrogate such as `\ud83d`, which UTF-8 encoding would replace with another character. */
function bytesOf(text: string, line: number): Buffer {
  const half = /\p{Surrogate}/u.exec(text)?.[0];
  if (half === undefined) return Buffer.from(text);
  throw importError(`\\u${half.charCodeAt(0).toString(16)} is half of a character`, line);
}
