import type { StoredChange } from '@/lib/data/editing/review/stored-change';
import type { ExpectedValue } from '@/lib/api/checks';
import type { ComparisonRules } from '@/lib/api/comparisons';
import type { planZnodeSync } from '@/lib/data/compare/plan';
import type { RuleProbe } from '@/lib/data/compare/rule-usage';
import { compareRules, type RuleOptions } from '@/lib/data/compare/rules';
import type { ImportFile } from '@/lib/data/imports/file-parts';
import type { ParseOptions } from '@/lib/data/imports/parse';
import type { ProtoFile } from '@/lib/data/protobuf/read-file';
import type { Schema } from '@/lib/data/values/decoded-value';
import type { Encoding } from '@/lib/base/encodings';
import type { SearchCriteria } from './match';
import type { Replacement } from './replace';

/**
 * All parsing of values and files. A task takes the data that many inputs share, and returns the function for one
 * input. Modules load when a task first needs them, so that a process starts quickly.
 */

interface ValuePair {
  readonly path: string;
  readonly left: Buffer | null;
  readonly right: Buffer | null;
}

interface StoredValue {
  readonly path: string;
  readonly data: Uint8Array;
  /** The protobuf message that the value has according to its path. */
  readonly message: string | null;
  readonly encoding: Encoding;
}

interface DecodeOptions {
  readonly bytesMax?: number;
  /** Set if the result leaves the console. */
  readonly hidesSecrets?: boolean;
}

interface PreviewedChange extends Omit<StoredValue, 'data'>, DecodeOptions {
  /** Null is a znode without data, and undefined is no znode. */
  readonly before: Uint8Array | null | undefined;
  readonly after: Uint8Array | null | undefined;
}

type Sync = Parameters<typeof planZnodeSync>;

/** `set` has the protobuf descriptors of a cluster. */
async function schemasIn(set: Uint8Array | null): Promise<(message: string | null) => Schema | null> {
  if (set === null) return () => null;
  const { openSchemas, schemaOf } = await import('@/lib/data/values/proto/schemas');
  const registry = openSchemas(set);
  return (message) => (message === null ? null : schemaOf(registry, message));
}

export const tasks = {
  async valueRelation({ ignore, substitute, ...writing }: ComparisonRules & RuleOptions) {
    const { relationOf } = await import('@/lib/data/compare/value-relation');
    const rules = compareRules(ignore, substitute, writing);
    return ({ path, left, right }: ValuePair) => relationOf(left, right, rules.forValue(path));
  },

  async matchingRules({ ignore, substitute }: ComparisonRules) {
    const { matchingRules } = await import('@/lib/data/compare/rule-matches');
    const rules = compareRules(ignore, substitute);
    return (probe: RuleProbe) => matchingRules(probe, rules);
  },

  async fieldDifferences({ ignore, substitute, ...writing }: ComparisonRules & RuleOptions) {
    const { fieldDifferences } = await import('@/lib/data/compare/field-differences');
    const rules = compareRules(ignore, substitute, writing);
    return ({ path, left, right }: ValuePair) => fieldDifferences(path, left, right, rules.forValue(path));
  },

  async sync({ ignore, substitute, ...writing }: ComparisonRules & RuleOptions) {
    const { planZnodeSync: planSync } = await import('@/lib/data/compare/plan');
    const rules = compareRules(ignore, substitute, writing);
    return (input: { left: Sync[0]; right: Sync[1]; parts: Sync[2] }) =>
      planSync(input.left, input.right, input.parts, rules);
  },

  async decode(set: Uint8Array | null) {
    const { readValueWithZstd } = await import('./zstd');
    const { mayMissSecrets } = await import('./unhidden-secrets');
    const schemaOf = await schemasIn(set);
    return async ({ data, message, hidesSecrets = false, ...options }: StoredValue & DecodeOptions) => {
      const value = await readValueWithZstd(data, { ...options, schema: schemaOf(message) });
      const { text, form, layers, isUndecoded } = value;
      const isWithheld = hidesSecrets && mayMissSecrets(value, options.path);
      return { text, form, packings: layers.map(({ packing }) => packing), isUndecoded, isWithheld };
    };
  },

  async preview(set: Uint8Array | null) {
    const { readValueWithZstd } = await import('./zstd');
    const { mayMissSecrets } = await import('./unhidden-secrets');
    const { hiddenPreview, previewWithoutSecrets } = await import('@/lib/data/formats/without-secrets');
    const { valuePreview } = await import('@/lib/data/formats/change-preview');
    const schemaOf = await schemasIn(set);
    return async ({ before, after, message, hidesSecrets = false, ...options }: PreviewedChange) => {
      const read = async (data: PreviewedChange['before']) => {
        const value = data && (await readValueWithZstd(data, { ...options, schema: schemaOf(message) }));
        const isWithheld = hidesSecrets && Boolean(value && mayMissSecrets(value, options.path));
        return { bytes: typeof value?.text === 'string' ? Buffer.from(value.text) : data, isWithheld };
      };
      const { bytes: old, isWithheld: hidesOld } = await read(before);
      const { bytes: now, isWithheld: hidesNew } = await read(after);
      if (hidesOld || hidesNew) return hiddenPreview(before, after);
      // The stored bytes would show a secret in another encoding, such as base64.
      if (hidesSecrets) return previewWithoutSecrets(old, now, options.path);
      // Only the packing has changed.
      const isSame = old && now && Buffer.compare(old, now) === 0;
      return isSame ? valuePreview(before, after, options.encoding) : valuePreview(old, now);
    };
  },

  async search({ wanted, set }: { readonly wanted: SearchCriteria; readonly set: Uint8Array | null }) {
    const { Matcher } = await import('./match');
    const matcher = new Matcher(wanted);
    const schemaOf = await schemasIn(set);
    return ({ path, data, message, encoding }: StoredValue) =>
      matcher.decoding(path, data, { schema: schemaOf(message), encoding });
  },

  async searchPattern({ wanted, set }: { readonly wanted: SearchCriteria; readonly set: Uint8Array | null }) {
    const { PatternMatcher } = await import('./patterns');
    const matcher = new PatternMatcher(wanted);
    const schemaOf = await schemasIn(set);
    return (znodes: readonly (Omit<StoredValue, 'data'> & { readonly data: Uint8Array | null })[]) =>
      matcher.matches(znodes.map(({ message, ...znode }) => ({ ...znode, schema: schemaOf(message) })));
  },

  async replace({ wanted, set }: { readonly wanted: Replacement; readonly set: Uint8Array | null }) {
    const { replaceInValue } = await import('./replace');
    const schemaOf = await schemasIn(set);
    return ({ message, bytesMax, ...znode }: StoredValue & { readonly bytesMax: number }) =>
      replaceInValue(wanted, { ...znode, schema: schemaOf(message) }, bytesMax);
  },

  async review(_: null) {
    const { reviewStored } = await import('@/lib/data/editing/review/stored-change');
    const { unpackZstd } = await import('./zstd');
    return (change: StoredChange) => reviewStored(change, unpackZstd);
  },

  async brokenFormat(_: null) {
    const { brokenFormat } = await import('@/lib/data/editing/review/stored-change');
    const { unpackZstd } = await import('./zstd');
    return (change: StoredChange) => brokenFormat(change, unpackZstd);
  },

  async checkValue(_: null) {
    const { valueMismatch: mismatchOf } = await import('@/lib/data/checks/value');
    return ({ path, text, expected }: { path: string; text: string; expected: ExpectedValue }) =>
      mismatchOf(path, text, expected);
  },

  /** Returns base64, or null if the bytes are not Zstandard or unpack to too much. */
  async unpackZstd(_: null) {
    const { unpackZstd } = await import('./zstd');
    const { unpackedBytesMax } = await import('@/lib/data/values/decoded-value');
    return (data: Uint8Array) =>
      unpackZstd(data, unpackedBytesMax).then(
        (content) => Buffer.from(content).toString('base64'),
        () => null,
      );
  },

  async protobufPool(_: null) {
    const { makePool } = await import('@/lib/data/protobuf/pool');
    const { openSchemas } = await import('@/lib/data/values/proto/schemas');
    return (files: readonly ProtoFile[]) => {
      const pool = makePool(files);
      const types = [...openSchemas(pool.set)].filter(({ kind }) => kind === 'message');
      return { ...pool, defined: types.map(({ typeName }) => typeName) };
    };
  },

  async protobufPart(set: Uint8Array) {
    const { descriptorsOf } = await import('@/lib/data/protobuf/part');
    return (messages: readonly string[]) => descriptorsOf(set, new Set(messages));
  },

  async fileReadings(language: string) {
    const { fileReadings } = await import('@/lib/data/imports/file-readings');
    return (file: ImportFile) => fileReadings(file, language);
  },

  /** Reads the start of a file to find its root path, and whether it is a plan. */
  async fileHead(encoding: ParseOptions['encoding'] | null) {
    const { backupHeadOf, firstZnodeOf } = await import('@/lib/data/backup/read');
    const { planHeadOf } = await import('@/lib/data/compare/plan-file');
    const { csvRootOf } = await import('@/lib/data/imports/formats/csv-columns');
    const { migratorRootOf } = await import('@/lib/data/imports/formats/nifi');
    const { headOf } = await import('@/lib/data/imports/file-parts');
    return async (file: ImportFile) => {
      const head = await headOf(file);
      const plan = await planHeadOf([head]);
      const backup = await backupHeadOf([head]);
      const known = plan ?? backup;
      const root = known?.root ?? csvRootOf(head, encoding ?? 'utf-8') ?? migratorRootOf(head);
      return { plan, backup, root, cluster: known?.cluster || null, first: await firstZnodeOf([head]) };
    };
  },
};

/** Files are read part by part, so that the console's memory does not grow with them. */
export const streams = {
  async *importParts({ file, options }: { readonly file: ImportFile; readonly options: ParseOptions }) {
    const { importParts } = await import('@/lib/data/imports/file-parts');
    yield* importParts(file, options);
  },

  async *comparedParts({
    file,
    name,
    path,
    encoding,
  }: Readonly<Record<'file' | 'name' | 'path', string>> & Pick<ParseOptions, 'encoding'>) {
    const { openFileSide, partsWithin, sortedChunksOf } = await import('@/lib/data/compare/file-contents');
    const { parts, scope, ...head } = await openFileSide(file, name, { encoding });
    yield { head, chunk: null, scope: null };
    for await (const chunk of sortedChunksOf(partsWithin(parts, path))) yield { head, chunk, scope: null };
    yield { head, chunk: null, scope: scope().facts };
  },

  async *planLines(file: ImportFile) {
    const { plannedOf, planLines } = await import('@/lib/data/compare/plan-file');
    const { chunksOf } = await import('@/lib/data/imports/file-parts');
    for await (const lines of planLines(chunksOf(file))) yield lines.map(plannedOf);
  },
};
