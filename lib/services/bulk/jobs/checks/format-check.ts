import 'server-only';
import { jobListedMax } from '@/lib/api/jobs';
import type { Encoding } from '@/lib/base/encodings';
import { isJson } from '@/lib/data/formats/json-text';
import { readJson } from '@/lib/data/formats/read/json';
import { readProperties } from '@/lib/data/formats/read/properties';
import { intendedShape, type Shape } from '@/lib/data/formats/shape';
import { simpleTextOf } from '@/lib/data/parser-process/simple-text';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { EncodingAt } from '@/lib/data/values/encodings';
import { encodingsOf } from '@/lib/services/core/clusters/encodings';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import type { NewItem } from '../items/item';
import type { JobFacts } from '../store/job-store';
import type { ItemChecks } from './item-checks';

/** Finds all values of a plan that would stop being valid in their format, and new ones that are not. For one cluster. */

const batchItems = 200;
const batchBytes = 2 * 1_048_576;
/** A longer text is left to a parser process. */
const checkedCharsMax = 65_536;

interface Written {
  readonly path: string;
  readonly encoding: Encoding;
  /** Null for a new znode, and undefined until it is read. */
  before: Buffer | null | undefined;
  readonly after: Buffer;
}

const quickReaders: Partial<Record<Shape, (text: string) => unknown>> = {
  json: readJson,
  properties: readProperties,
};

function isPlainlyValid(shape: Shape, text: string): boolean {
  try {
    return shape === 'text' || ((shape !== 'json' || isJson(text)) && Boolean(quickReaders[shape]?.(text)));
  } catch {
    // The text repeats a key, or has an invalid escape.
    return false;
  }
}

/** Most values are plain text, JSON or properties, and need no parser process. */
function needsParser({ before = null, after, encoding }: Written): boolean {
  const old = before && simpleTextOf(before, encoding);
  const text = simpleTextOf(after, encoding);
  if (text === null || (text === undefined && before === null)) return false;
  if (old === undefined || text === undefined) return true;
  return (
    Math.max(old?.length ?? 0, text.length) > checkedCharsMax ||
    !isPlainlyValid(intendedShape(text, old), text)
  );
}

export class FormatCheck {
  private batch: Written[] = [];
  private bytes = 0;
  private readonly gate: ValueGate;
  readonly encodingAt: EncodingAt;

  constructor(
    private readonly checks: ItemChecks,
    private readonly facts: { -readonly [Key in 'brokenFormats' | 'uncheckedValues']?: JobFacts[Key] },
  ) {
    this.gate = new ValueGate(checks.cluster);
    this.encodingAt = encodingsOf(checks.cluster);
    facts.uncheckedValues ??= 0;
  }

  async note({ op, path, data, oldData }: NewItem): Promise<void> {
    if (!data) return;
    const written = {
      path,
      encoding: this.encodingAt(path),
      before:
        op === 'create' ? null : oldData && Buffer.from(oldData.buffer, oldData.byteOffset, oldData.length),
      after: data,
    };
    if (written.before !== undefined && !needsParser(written)) return;
    this.batch.push(written);
    this.bytes += data.length + (oldData?.length ?? 0);
    if (this.batch.length >= batchItems || this.bytes >= batchBytes) await this.flush();
  }

  async flush(): Promise<void> {
    const { batch, facts } = this;
    this.batch = [];
    this.bytes = 0;
    const unread = batch.filter(({ before }) => before === undefined);
    const nodes = await readZnodes(
      this.checks.tree,
      unread.map(({ path }) => path),
      { data: true },
    );
    unread.forEach((written, index) => void (written.before = nodes[index]?.data ?? null));
    for await (const [{ path }, outcome] of parseEach(
      'brokenFormat',
      null,
      batch.filter(needsParser),
      (one) => one,
    )) {
      const format = outcome !== null && 'value' in outcome ? outcome.value : undefined;
      // The result would say something about a masked value.
      if (format === undefined || (await this.gate.isMasked(path))) facts.uncheckedValues! += 1;
      else if (format !== null) {
        const broken = (facts.brokenFormats ??= { count: 0, listed: [] });
        broken.count += 1;
        if (broken.listed.length < jobListedMax) broken.listed.push({ path, format });
      }
    }
  }
}
