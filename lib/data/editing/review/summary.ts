import type { ValueSummary } from '@/lib/api/advice';
import { excerpts } from '@/lib/data/values/change-preview';
import { shapeOf } from '@/lib/data/text/shape';
import { fieldChanges, listedMax, wholeLengthMax } from './field-changes';
import { boundedDiff } from './sequence-diff';

/** Reduces changes to the few lines with which a review begins. Pure. */

function changedLines(before: string, after: string): [string | undefined, string | undefined][] {
  const [old, now] = [before.split('\n'), after.split('\n')];
  return boundedDiff()(old, now).flatMap(([fromA, toA, fromB, toB]) => {
    const [removed, added] = [old.slice(fromA, toA), now.slice(fromB, toB)];
    return (removed.length > added.length ? removed : added).map(
      (_, at): [string | undefined, string | undefined] => [removed[at], added[at]],
    );
  });
}

const commentOf = (line = ''): string | undefined => /(^!|^#|\s#).*/.exec(line.trim())?.[0];

/** Lists the changed fields, or the changed lines if the fields would not show the change. */
export async function summarize(
  before: string,
  after: string,
  shape = shapeOf(before),
): Promise<ValueSummary> {
  const lines = changedLines(before, after);
  // Java reads any text as properties, so both values must look like them.
  const hasFields =
    shape === 'json' || shape === 'yaml' || (shape === 'properties' && shapeOf(after) === shapeOf(before));
  const changesComment = shape !== 'json' && lines.some(([old, now]) => commentOf(old) !== commentOf(now));
  const fields = hasFields && !changesComment ? await fieldChanges(shape, before, after) : null;
  const { changes, more } = fields?.changes.length
    ? fields
    : {
        changes: lines.slice(0, listedMax).map(([old, now]) => excerpts(old, now, wholeLengthMax)),
        more: Math.max(0, lines.length - listedMax),
      };
  const isCut = changes.some((one) => /[…↵\r]/.test(`${one.before}${one.after}`));
  const isPartial =
    isCut ||
    more > 0 ||
    lines.length > changes.length ||
    lines.some(([old, now]) => !old && !now) ||
    fields?.changes.length === 0;
  return { changes: [...changes], more, isPartial };
}
