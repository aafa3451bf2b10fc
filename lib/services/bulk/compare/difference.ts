import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type {
  ComparisonRules,
  DifferenceResponse,
  DifferenceRow,
  DifferencesQuery,
  DifferencesResponse,
} from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { valueBytesEager } from '@/lib/api/znodes';
import { hasValues } from '@/lib/data/compare/contents';
import { previewOfFields, previewOfValues } from '@/lib/data/compare/preview';
import type { StoredNode } from '@/lib/data/compare/store/records';
import type { ClusterSettings } from '@/lib/config/settings';
import { imageOf } from '@/lib/services/core/journal/image';
import { parseEach, parseOne } from '@/lib/services/core/parser-pool/parse';
import { readyComparison } from './comparisons';
import type { FoundList } from './found-list';

/** The differences of a comparison: as a list, and one in full with the rules that would make its values equal. */

/** A page would otherwise load and parse many large values. */
const previewedBytesMax = 16_384;

/** Returns the values that a row's preview shows, or null if it has none. */
function previewedValues(found: FoundList, row: DifferenceRow) {
  if (row.is === 'unread' || (row.is === 'different' && !row.in.includes('value'))) return null;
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
  rules: ComparisonRules,
  rows: readonly DifferenceRow[],
): Promise<DifferenceRow[]> {
  const loaded = rows.map((row) => ({ row, values: previewedValues(found, row) }));
  const parsed = parseEach('fieldDifferences', rules, loaded, ({ row: { path }, values }) =>
    values?.left && values.right ? { path, left: values.left, right: values.right } : null,
  );
  const result: DifferenceRow[] = [];
  for await (const [{ row, values }, outcome] of parsed) {
    const fields = outcome !== null && 'value' in outcome ? outcome.value : null;
    const preview = previewOfFields(fields ?? []) ?? (values && previewOfValues(values.left, values.right));
    result.push(preview === null ? row : { ...row, preview });
  }
  return result;
}

export async function listDifferences(
  cluster: ClusterSettings,
  id: string,
  query: DifferencesQuery,
): Promise<DifferencesResponse> {
  const { pairs, view } = readyComparison(cluster, id, query.partial === '1');
  const { found } = pairs;
  const page = await found.page({ ...query, limit: query.limit + 1 });
  const rows = page.slice(0, query.limit);
  return {
    differences: query.preview === '1' ? await withPreviews(found, view.rules, rows) : rows,
    more: page.length > query.limit,
  };
}

function imageFor(node: StoredNode | null): NodeImage | null {
  if (node === null) return null;
  const { data, acl } = node.content();
  const image = imageOf({ stat: null, data: node.isUnknown ? 'noAuth' : data, acl });
  if (image.data === null || image.dataLength <= valueBytesEager) return image;
  return { ...image, data: null, dataOmitted: 'tooLarge' };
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
  const [one, other] = [left?.content(), right?.content()];
  const images = { left: imageFor(left), right: imageFor(right) };
  const fields =
    one === undefined || other === undefined || !hasValues(one, other) || !difference.in.includes('value')
      ? null
      : await parseOne('fieldDifferences', run.view.rules, { path, left: one.data, right: other.data });
  // Without fields, the page shows both values as they are.
  return { difference, ...images, places: fields !== null && 'value' in fields ? fields.value : null };
}
