import { parseSameAs } from '@/lib/api/check-grammar';
import type { ConfigFault } from './faults';
import type { ClusterEntry } from './file-schema';

/** Validates checks against each other and the clusters: duplicate names and unknown cluster ids. */
export function checkFaults(
  source: string,
  entries: readonly ClusterEntry[],
  ids: readonly string[],
): ConfigFault[] {
  return entries.flatMap(({ checks }, at) =>
    checks.flatMap(({ name, path, expect: { sameAs = '' } }, index) => {
      const fault = (field: string, message: string): ConfigFault => ({
        source,
        field: `clusters[${at}].checks[${index}].${field}`,
        message,
      });
      const first = checks.findIndex((one) => one.name === name);
      if (first < index) return fault('name', `"${name}" is the name of checks[${first}] too`);
      const other = parseSameAs(sameAs, path)?.cluster;
      if (other === undefined || ids.includes(other)) return [];
      return fault('expect.sameAs', `names the cluster "${other}"; the clusters are ${ids.join(', ')}`);
    }),
  );
}
