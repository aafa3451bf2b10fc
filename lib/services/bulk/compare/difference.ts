import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type {
  ComparisonRules,
  DifferencePreview,
  DifferenceResponse,
  DifferenceRow,
  DifferencesQuery,
  DifferencesResponse,
} from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { valueBytesEager } from '@/lib/api/znodes';
import { hasValues } from '@/lib/data/compare/contents';
import { previewOfFields, previewOfValues } from '@/lib/data/compare/preview';
import type { ZnodeSyncPlan } from '@/lib/data/compare/plan';
import type { RuleOptions } from '@/lib/data/compare/rules';
import { pairEncodingsOf } from '@/lib/data/compare/side-encodings';
import type { StoredNode } from '@/lib/data/compare/store/records';
import type { ClusterSettings } from '@/lib/config/settings';
import { imageOf } from '@/lib/services/core/journal/image';
import { parseEach, parseOne } from '@/lib/services/core/parser-pool/parse';
import { readyComparison } from './comparisons';
import type { FoundList } from './found-list';

/** The differences of a comparison: as a list, and one in full with the rules that would make its values equal. */

/** A page would otherwise load and parse many large values. */
const previewedBytesMax = 16_384;

/** Returns the input from which the sync of a row is planned. */
export function sidesAt(found: FoundList, row: DifferenceRow) {
  const { left, right } = found.pair(row);
  const versions = right?.versions;
  const current = right === null || !versions ? null : { ...right.content(), versions };
  return { left: row.is === 'right' ? null : (left?.content() ?? null), right: current, parts: row.in };
}

/** Returns the value that a plan writes, or undefined if it writes none or could not be made. */
function writtenBy(outcome: { readonly value: ZnodeSyncPlan } | object | null) {
  const line = outcome !== null && 'value' in outcome ? outcome.value.lines[0] : undefined;
  return line?.op === 'create' || line?.op === 'set' ? line.data : undefined;
}

/** Returns the values that a row's preview shows, or null if it has none. */
function previewedValues(found: FoundList, row: DifferenceRow) {
  if (row.isMasked || row.is === 'unread' || (row.is === 'different' && !row.in.includes('value')))
    return null;
  const { left, right } = found.pair(row);
  const isWithheld = (node: StoredNode | null): boolean =>
    node !== null && (node.isUnknown || node.dataLength > previewedBytesMax);
  if (isWithheld(left) || isWithheld(right)) return null;
  return {
    left: row.is === 'right' ? undefined : left?.content().data,
    right: row.is === 'left' ? undefined : right?.content().data,
  };
}

async function withPreviews(
  found: FoundList,
  rules: ComparisonRules & RuleOptions,
  rows: readonly DifferenceRow[],
): Promise<DifferenceRow[]> {
  const loaded = rows.map((row) => ({ row, values: previewedValues(found, row) }));
  const parsed = parseEach('fieldDifferences', rules, loaded, ({ row: { path }, values }) =>
    values?.left && values.right ? { path, left: values.left, right: values.right } : null,
  );
  const previews = new Map<DifferenceRow, DifferencePreview | null>();
  for await (const [{ row }, outcome] of parsed)
    previews.set(row, previewOfFields((outcome !== null && 'value' in outcome && outcome.value) || []));
  // The fields have the substitutions already. The other values get them here, as they would in a sync.
  const plain = loaded.filter(({ row }) => previews.get(row) === null);
  const planned = parseEach('sync', rules, plain, ({ row, values }) =>
    values?.left && rules.substitute.length > 0 ? sidesAt(found, row) : null,
  );
  const encodingsAt = pairEncodingsOf(rules.sides);
  for await (const [{ row, values }, outcome] of planned) {
    const written = writtenBy(outcome);
    const left = written ?? values?.left;
    const { left: from, right: to } = encodingsAt(row.path);
    if (values !== null && (left?.byteLength ?? 0) <= previewedBytesMax)
      previews.set(row, previewOfValues(left, values.right, { left: written ? to : from, right: to }));
  }
  return rows.map((row) => {
    const preview = previews.get(row);
    return preview ? { ...row, preview } : row;
  });
}

export async function listDifferences(
  cluster: ClusterSettings,
  id: string,
  query: DifferencesQuery,
): Promise<DifferencesResponse> {
  const run = readyComparison(cluster, id, query.partial === '1');
  const { found } = run.pairs;
  const page = await found.page({ ...query, limit: query.limit + 1 });
  const rows = page.slice(0, query.limit);
  return {
    differences: query.preview === '1' ? await withPreviews(found, run.valueRules, rows) : rows,
    more: page.length > query.limit,
    ...(query.fold === '1' &&
      !query.text &&
      query.below === undefined && { total: found.foldedCount(query.is) }),
  };
}

function imageFor(node: StoredNode | null, value?: Buffer): NodeImage | null {
  if (node === null) return null;
  const { data, acl } = node.content();
  const image = imageOf({ stat: null, data: node.isUnknown ? 'noAuth' : (value ?? data), acl });
  if (image.data === null || image.dataLength <= valueBytesEager) return image;
  return { ...image, data: null, dataOmitted: 'tooLarge' };
}

/** A hash would allow guessing a short value. */
function maskedImageFor(node: StoredNode | null): NodeImage | null {
  const image = imageFor(node);
  if (image === null || (image.dataLength === 0 && image.dataOmitted === null)) return image;
  return { ...image, data: null, dataHash: null, dataOmitted: 'masked' };
}

export async function readDifference(
  cluster: ClusterSettings,
  id: string,
  path: string,
): Promise<DifferenceResponse> {
  const run = readyComparison(cluster, id, true);
  const difference = run.pairs.found.find(path);
  if (difference === null)
    throw new ApiError('NO_NODE', `${path} is not in the lists of this comparison.`, { path });
  const { left, right } = run.pairs.found.pair(difference);
  const rules = run.valueRules;
  const encodings = pairEncodingsOf(rules.sides)(path);
  // Fields and suggested rules quote the values, and the visible side would show what the masked one is not.
  if (difference.isMasked)
    return {
      difference,
      left: maskedImageFor(left),
      right: maskedImageFor(right),
      synced: null,
      encodings,
      places: null,
    };
  const one = left?.content();
  const other = right?.content();
  const images = { left: imageFor(left), right: imageFor(right) };
  const fields =
    one === undefined || other === undefined || !hasValues(one, other) || !difference.in.includes('value')
      ? null
      : await parseOne('fieldDifferences', rules, { path, left: one.data, right: other.data });
  const { right: target } = run.view;
  const isLive = target.side.kind === 'tree' && target.side.at === undefined;
  const isRewritten =
    isLive &&
    left !== null &&
    difference.is !== 'unread' &&
    !difference.isBelowIgnored &&
    rules.ignore.length + rules.substitute.length > 0;
  const written =
    isRewritten && writtenBy(await parseOne('sync', rules, sidesAt(run.pairs.found, difference)));
  return {
    difference,
    ...images,
    synced: written ? imageFor(left, written) : null,
    encodings,
    // Without fields, the page shows both values as they are.
    places: fields !== null && 'value' in fields ? fields.value : null,
  };
}
