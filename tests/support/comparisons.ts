import * as difference from '@/app/api/clusters/[cluster]/comparisons/[id]/difference/route';
import * as differences from '@/app/api/clusters/[cluster]/comparisons/[id]/differences/route';
import * as comparison from '@/app/api/clusters/[cluster]/comparisons/[id]/route';
import * as comparisons from '@/app/api/clusters/[cluster]/comparisons/route';
import type {
  ComparisonRequest,
  ComparisonRules,
  ComparisonView,
  DifferenceResponse,
  DifferenceRow,
} from '@/lib/api/comparisons';
import { callRoute, type BodyOf } from './console-host';
import { until } from './wait';

/** Runs comparisons through the console's routes, and polls each until it finishes. */

type Headers = Readonly<Record<string, string>>;

export function tree(cluster: string, path: string, at?: number): ComparisonRequest['left'] {
  return { kind: 'tree', cluster, path, ...(at !== undefined && { at }) };
}

async function over(id: string, cluster: string, headers: Headers): Promise<ComparisonView> {
  return until(
    'the comparison ends',
    async () => {
      const { body } = await callRoute(comparison.GET, 'GET', cluster, { params: { id }, headers });
      return body.state === 'running' ? undefined : (body as ComparisonView);
    },
    150_000,
  );
}

/** Throws if the request is rejected. */
export async function compare(
  body: BodyOf<typeof comparisons.POST>,
  headers: Headers = {},
  cluster = 'a',
): Promise<ComparisonView> {
  const reply = await callRoute(comparisons.POST, 'POST', cluster, { body, headers });
  if (reply.status !== 200) throw new Error(`${reply.body.error!.code}: ${reply.body.error!.message}`);
  return over(reply.body.id as string, cluster, headers);
}

export async function withRules(
  { id, cluster }: ComparisonView,
  body: Partial<ComparisonRules>,
  headers: Headers = {},
): Promise<ComparisonView> {
  await callRoute(comparison.PUT, 'PUT', cluster, { params: { id }, body, headers });
  return over(id, cluster, headers);
}

export async function listed(
  { id, cluster }: ComparisonView,
  query: Readonly<Record<string, string | number>> = {},
  headers: Headers = {},
): Promise<DifferenceRow[]> {
  const reply = await callRoute(differences.GET, 'GET', cluster, { params: { id }, query, headers });
  return reply.body.differences as DifferenceRow[];
}

/** `left /a`, `different /b: value, acl` */
export const linesOf = (rows: readonly DifferenceRow[]): string[] =>
  rows.map(({ is, path, in: parts }) => `${is} ${path}${parts.length > 0 ? `: ${parts.join(', ')}` : ''}`);

export async function shown(
  { id, cluster }: ComparisonView,
  node: string,
  headers: Headers = {},
): Promise<DifferenceResponse> {
  const reply = await callRoute(difference.GET, 'GET', cluster, { params: { id }, query: { node }, headers });
  return reply.body as DifferenceResponse;
}
