import type { ValueSummary } from '@/lib/api/advice';
import { withSharedContext, type MarkedChange } from '@/lib/base/marked-change';
import { boundedDiff, type SequenceDiff } from '@/lib/base/sequence-diff';
import { differences, excerpts, markedChange } from '@/lib/base/text-changes';
import { shapeOf } from '@/lib/data/formats/shape';
import { fieldChanges, type ChangedText } from './field-changes';

/** Reduces changes to the few lines with which a review begins. Pure. */

const listedMax = 8;
const nameLengthMax = 120;

export interface SignedSummary extends ValueSummary {
  /** Encodes all changed words, even truncated and unlisted ones. Values that change in the same way have the same one. */
  readonly signature?: string;
}

function changedLines(before: string, after: string): ChangedText[] {
  // Line ends are shown only if they may have changed.
  const lineEnd = [before, after].every((text) => text.includes('\r\n') && !/(?<!\r)\n/.test(text))
    ? '\r\n'
    : '\n';
  const old = before.split(lineEnd);
  const now = after.split(lineEnd);
  return boundedDiff()(old, now).flatMap(([fromA, toA, fromB, toB]) => {
    const removed = old.slice(fromA, toA);
    const added = now.slice(fromB, toB);
    return (removed.length > added.length ? removed : added).map((_, at) => ({
      before: removed[at],
      after: added[at],
    }));
  });
}

/** Returns each difference of a field or a line, with its uncut words. */
function wordChanges({ before, after }: ChangedText, diff: SequenceDiff): [words: unknown[], MarkedChange][] {
  if (before === undefined || after === undefined || before === after)
    return [[[before, after], excerpts(before, after)]];
  return differences(before, after, diff).map(([fromA, toA, fromB, toB], index, all) => {
    const change = markedChange(before, after, all, index);
    return [[before.slice(fromA, toA), after.slice(fromB, toB), change.unchanged !== undefined], change];
  });
}

/**
 * Lists a repeated change once, with its count. Equal changes of lines are kept separate if all lines fit in the list. The
 * map's keys contain the changed words in full.
 */
function distinctChanges(texts: readonly ChangedText[]): Map<string, ValueSummary['changes'][number]> {
  const diff = boundedDiff();
  const distinct = new Map<string, ValueSummary['changes'][number]>();
  for (const [index, text] of texts.entries()) {
    const { field } = text;
    const name = field !== undefined && {
      field: field.length > nameLengthMax ? `…${field.slice(-nameLengthMax)}` : field,
    };
    for (const [words, change] of wordChanges(text, diff)) {
      const key = JSON.stringify([field ?? (texts.length <= listedMax && index), ...words]);
      const known = distinct.get(key);
      distinct.set(
        key,
        known
          ? { ...withSharedContext(known, change), times: (known.times ?? 1) + 1 }
          : { ...name, ...change },
      );
    }
  }
  return distinct;
}

const commentOf = (line = ''): string | undefined => /(^!|^#|\s#).*/.exec(line.trim())?.[0];

/** Lists the changed words of the fields, or of the lines if the fields would not show the change. */
export async function summarize(
  before: string,
  after: string,
  shape = shapeOf(before),
): Promise<SignedSummary> {
  const lines = changedLines(before, after);
  // Java reads any text as properties, so both values must look like them.
  const hasFields =
    shape === 'json' || shape === 'yaml' || (shape === 'properties' && shapeOf(after) === shapeOf(before));
  const changesComment =
    shape !== 'json' && lines.some((line) => commentOf(line.before) !== commentOf(line.after));
  const fields = hasFields && !changesComment ? await fieldChanges(shape, before, after) : null;
  const texts = fields?.length ? fields : lines;
  const distinct = distinctChanges(texts);
  const changes = [...distinct.values()].slice(0, listedMax);
  const more = distinct.size - changes.length;
  const isPartial =
    changes.some((one) => /[…↵\r]/.test(`${one.before}${one.after}`)) ||
    more > 0 ||
    lines.length > texts.length ||
    lines.some((line) => !line.before && !line.after) ||
    fields?.length === 0;
  const signature = Array.from(distinct, ([key, { times = 1 }]) => `${times}${key}`).join();
  return { changes, more, isPartial, signature };
}
