import { checkCount, checkedPath, importFault, storeInstead, type ImportNode } from '../imported';

/** The znodes of a file with settings. The same value twice does no harm; of two values one would be lost. */

/** As long as all values together may be, also where a few lines of YAML repeat one a thousand times. */
const bytesMax = 64 * 1_048_576;

export interface Setting {
  readonly key: string;
  readonly value: string | Buffer | null;
  readonly line: number;
}

export class SettingNodes {
  private readonly found = new Map<string, { readonly node: ImportNode; readonly line: number }>();
  private bytes = 0;

  /** `path` is checked here, and `key` is what the file calls it. */
  add(path: string, { key, value, line }: Setting): void {
    const data = typeof value === 'string' ? bytesOf(value, line) : value;
    const earlier = this.found.get(path);
    if (earlier !== undefined) {
      const { node, line: first } = earlier;
      if (node.data === data || (node.data !== null && data !== null && node.data.equals(data))) return;
      throw storeInstead(
        `${JSON.stringify(key.slice(0, 200))} has another value than in line ${first}`,
        line,
      );
    }
    this.bytes += data?.length ?? 0;
    if (this.bytes > bytesMax) throw importFault(`its values have more than ${bytesMax} bytes`, line);
    this.found.set(path, { node: { path: checkedPath(path, line), data, acl: null }, line });
    checkCount(this.found.size);
  }

  all(): ImportNode[] {
    return [...this.found.values()].map(({ node }) => node);
  }
}

/** Half of a pair, as `\ud83d` alone, would become another character. */
function bytesOf(text: string, line: number): Buffer {
  const half = /\p{Surrogate}/u.exec(text)?.[0];
  if (half === undefined) return Buffer.from(text);
  throw importFault(`\\u${half.charCodeAt(0).toString(16)} is half of a character`, line);
}
