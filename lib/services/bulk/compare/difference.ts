import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { DifferenceResponse } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { valueBytesEager } from '@/lib/api/znodes';
import { hasValues } from '@/lib/data/compare/contents';
import type { ClusterSettings } from '@/lib/config/settings';
import { imageOf } from '@/lib/services/core/journal/image';
import { parseOne } from '@/lib/services/core/parser-pool/parse';
import { readyComparison } from './comparisons';
import type { StagedNode } from './pairs';

/** The details of one difference: both values, and the rules that would make them equal. */

function imageFor(node: StagedNode | null): NodeImage | null {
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
  const run = readyComparison(cluster, id);
  const difference = run.pairs.foundAt(path);
  if (difference === null)
    throw new ApiError('NO_NODE', `${path} is not in the lists of this comparison.`, { path });
  const { left, right } = run.pairs.pair(path);
  const [one, other] = [left?.content(), right?.content()];
  const images = { left: imageFor(left), right: imageFor(right) };
  const fields =
    one === undefined || other === undefined || !hasValues(one, other) || !difference.in.includes('value')
      ? null
      : await parseOne('fieldDifferences', run.view.rules, { path, left: one.data, right: other.data });
  // Without fields, the page shows both values as they are.
  return { difference, ...images, places: fields !== null && 'value' in fields ? fields.value : null };
}
