import type { LensesResponse, RegistryListing } from '@/lib/api/lenses';
import type { ConsoleApi } from '../support/console-api';
import { until } from '../support/wait';
import { kafkaRoot } from './kafka-znodes';
import { providerCount, type Model } from './model';
import { stageCluster } from './stage-console';

export const clusterResource = (resource: string): string => `/clusters/${stageCluster}/${resource}`;

/** Lists the counts in which the console's API differs from a healthy stage. None differ after a complete reading. */
async function wrongCounts(api: ConsoleApi, model: Model): Promise<string[]> {
  const { lenses } = await api.get<LensesResponse>(clusterResource('lenses'));
  const { sizes } = model;
  const expected = [
    ['dubbo', '/dubbo', 'interfaces', sizes.interfaces],
    ['springcloud', '/services', 'services', sizes.springServices],
    ['kafka', kafkaRoot, 'topics', sizes.topics],
    ['kafka', kafkaRoot, 'partitions', sizes.partitions],
  ] as const;
  const wrong = expected.flatMap(([system, root, name, count]) => {
    const lens = lenses.find((one) => one.system === system && one.root === root);
    const value = lens?.facts.find((fact) => fact.name === name)?.value ?? 'none';
    return value.replaceAll(',', '') === String(count) ? [] : [`${system} ${name}: ${value} of ${count}`];
  });
  if (wrong.length > 0) return wrong;
  const { totals } = await api.get<RegistryListing>(clusterResource('lenses/registry?path=/dubbo'));
  const providers = providerCount(model);
  return totals.providers === providers ? [] : [`dubbo providers: ${totals.providers} of ${providers}`];
}

/** Waits for the first complete reading. Returns what is still wrong after `withinMs`, or an empty list. */
export async function awaitReading(api: ConsoleApi, model: Model, withinMs: number): Promise<string[]> {
  let wrong: string[] = [];
  const attempt = async (): Promise<true | undefined> => {
    wrong = await wrongCounts(api, model).catch((error: unknown) => [String(error)]);
    return wrong.length === 0 || undefined;
  };
  await until('the first complete reading', attempt, withinMs, 1_000).catch(() => undefined);
  return wrong;
}
