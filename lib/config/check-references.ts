import { parseSameAs } from '@/lib/api/check-grammar';
import type { ConfigIssue } from './errors';
import type { ClusterEntry } from './file-schema';

/** Validates checks against each other and the clusters: duplicate names and unknown cluster ids. */
export function checkReferenceIssues(
  source: string,
  entries: readonly ClusterEntry[],
  ids: readonly string[],
): ConfigIssue[] {
  return entries.flatMap(({ checks }, at) =>
    checks.flatMap(({ name, path, expect: { sameAs = '' } }, index) => {
      const issue = (field: string, message: string): ConfigIssue => ({
        source,
        field: `clusters[${at}].checks[${index}].${field}`,
        message,
      });
      const first = checks.findIndex((one) => one.name === name);
      if (first < index) return issue('name', `"${name}" is the name of checks[${first}] too`);
      const other = parseSameAs(sameAs, path)?.cluster;
      if (other === undefined || ids.includes(other)) return [];
      return issue('expect.sameAs', `names the cluster "${other}"; the clusters are ${ids.join(', ')}`);
    }),
  );
}
