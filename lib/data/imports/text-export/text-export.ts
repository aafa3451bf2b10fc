import { ApiError } from '@/lib/api/errors';
import { jobNodesMax } from '@/lib/api/jobs';
import type { LeftOutReason, TextFormat } from '@/lib/api/transfer';
import type { Encoding } from '@/lib/base/encodings';
import { parentPath } from '@/lib/protocol/path';
import { exportedText } from '../exported-text';
import { isActivationKey } from '../formats/spring-profiles';
import { yamlCharsMax } from '../formats/yaml';
import {
  coversKey,
  coversNote,
  coversValue,
  emptyRootNote,
  endNote,
  headNote,
  leftOutNote,
  leftOutValue,
  nullRootNote,
} from './notes';
import { propertyKey, propertyValue, quoted, yamlKey, yamlValue } from './quoting';

/**
 * Writes znodes as properties, YAML or JSON. Importing the file gives the same path and the same bytes for every znode
 * that is not in `leftOut`.
 */

export interface ExportedZnode {
  /** Relative to the exported znode, which is `/`. */
  readonly path: string;
  readonly data: Buffer | null;
  /** The encoding that is declared for it. The file is UTF-8 regardless. */
  readonly encoding?: Encoding;
  /** Set if no format can hold it. */
  readonly why?: LeftOutReason | undefined;
}

interface Entry {
  readonly path: string;
  readonly bytes: number;
  readonly isNull: boolean;
  /** In the format's syntax. Empty if the znode is left out. */
  readonly value: string;
  why: LeftOutReason | undefined;
}

/** The file is held in memory, and must be small enough for the import. A character takes at most three bytes. */
const charsMax = { properties: 16 * 1_048_576, json: 16 * 1_048_576, yaml: yamlCharsMax };
const formatNames = { properties: 'properties', json: 'JSON', yaml: 'YAML' };
const textWriters = { properties: propertyValue, json: quoted, yaml: yamlValue };

/** The import reads these keys as profiles, or as the syntax of INI files. */
const isPlainKey = (key: string): boolean => !/\/|^[;[]/.test(key) && !isActivationKey(key);

export class TextExport {
  private readonly entries: Entry[] = [];
  private chars = 0;

  constructor(
    private readonly format: TextFormat,
    private readonly root: string,
  ) {}

  add({ path, data, encoding = 'utf-8', why }: ExportedZnode): void {
    const value = why === undefined ? this.valueOf(data, encoding) : null;
    this.entries.push({
      path,
      bytes: data?.byteLength ?? 0,
      isNull: data === null,
      value: value ?? '',
      why: value === null ? (why ?? 'binary') : undefined,
    });
    this.chars += path.length + (value?.length ?? 0);
    this.requireFit(this.chars);
    if (this.entries.length > jobNodesMax) throw this.tooLarge(`${jobNodesMax} znodes`);
  }

  /** Complete once `lines` has begun. */
  get leftOut(): { path: string; why: LeftOutReason; bytes: number }[] {
    return this.entries.flatMap(({ path, why, bytes }) => (why === undefined ? [] : { path, why, bytes }));
  }

  /** Yields the file, sorted by path. Throws before its last line if it is too large. */
  *lines(coversOnly?: readonly string[]): Generator<string> {
    this.entries.sort((one, other) => (one.path < other.path ? -1 : 1));
    if (this.format === 'properties') this.leaveOutNulls();
    let chars = 0;
    const { format } = this;
    for (const line of format === 'json'
      ? this.jsonLines(coversOnly)
      : this.commentedLines(format, coversOnly)) {
      chars += line.length + 1;
      this.requireFit(chars);
      yield `${line}\n`;
    }
  }

  /** Returns null if the format cannot hold the bytes. */
  private valueOf(data: Buffer | null, encoding: Encoding): string | null {
    if (data === null) return 'null';
    const text = exportedText(data, encoding);
    if (this.format === 'yaml' && (text === null || text.includes('\0')))
      return `!!binary ${data.toString('base64')}`;
    return text === null ? null : textWriters[this.format](text);
  }

  /** Properties have no null, but the import creates the missing parents of a path without a value. */
  private leaveOutNulls(): void {
    const implied = new Set<string>();
    for (const { path, isNull, why } of this.entries) {
      if (isNull || why !== undefined) continue;
      for (let at = path; !implied.has(at); at = at === '/' ? at : parentPath(at)) implied.add(at);
    }
    for (const entry of this.entries) if (!implied.has(entry.path)) entry.why ??= 'noValue';
  }

  private *jsonLines(coversOnly?: readonly string[]): Generator<string> {
    const last = this.entries.at(-1);
    yield '{';
    if (coversOnly !== undefined)
      yield `  ${quoted(coversKey)}: ${coversValue(coversOnly)}${last === undefined ? '' : ','}`;
    for (const entry of this.entries) {
      const value = entry.why === undefined ? entry.value : leftOutValue(entry.why);
      yield `  ${quoted(entry.path)}: ${value}${entry === last ? '' : ','}`;
    }
    yield '}';
  }

  private *commentedLines(format: 'properties' | 'yaml', coversOnly?: readonly string[]): Generator<string> {
    const held = this.entries.filter(
      ({ why, isNull }) => why === undefined && !(isNull && format !== 'yaml'),
    );
    // A folder of settings gets the keys that Spring reads. Below such a key, the import reads null as an empty value.
    const isFlat =
      held.some(({ path }) => path !== '/') &&
      held.every(({ path, bytes, isNull }) =>
        path === '/' ? bytes === 0 : !isNull && isPlainKey(path.slice(1)),
      );
    yield headNote(format, this.root);
    const [root] = this.entries;
    const isRootUnlisted =
      root?.path === '/' && root.isNull && root.why === undefined && (isFlat || format !== 'yaml');
    if (coversOnly !== undefined) yield coversNote(coversOnly);
    else if (isRootUnlisted) yield nullRootNote;
    for (const znode of this.leftOut) yield leftOutNote(znode);
    for (const { path, value, isNull } of held) {
      const key = isFlat ? path.slice(1) : path;
      if (key !== '') yield format === 'yaml' ? `${yamlKey(key)}: ${value}` : `${propertyKey(key)}=${value}`;
      else if (!isNull) yield emptyRootNote;
    }
    yield endNote;
  }

  private requireFit(chars: number): void {
    if (chars > charsMax[this.format]) throw this.tooLarge(`${charsMax[this.format]} characters`);
  }

  private tooLarge(limit: string): ApiError {
    return new ApiError(
      'TOO_MANY',
      `An export as ${formatNames[this.format]} holds at most ${limit}, and ${this.root.slice(0, 200)} has more. Export a smaller subtree, or a backup.`,
    );
  }
}
