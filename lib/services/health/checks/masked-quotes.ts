import 'server-only';
import { appliesToCluster } from '@/lib/access/roles';
import type { LocalizedText } from '@/lib/base/localized-text';
import { placeholder } from '@/lib/base/secrets/hide';
import { consoleHost } from '@/lib/config/host';
import type { CheckFinding, CheckVerdict } from '@/lib/data/checks/tree';
import { isMaskedByUser } from '@/lib/services/core/redaction/gate';

/**
 * A finding quotes a wrong value, and outlives its reading in results, problems and alerts. These functions remove the
 * quote once a mask covers its znode.
 */

/** A path may have a quotation mark too, and a short text may end inside the quote. */
export const withoutQuotes = (text: string): string => text.replace(/"(?:[^]*"|[^]*$)/, `"${placeholder}"`);

const shownText = (cluster: string, path: string, is: LocalizedText): LocalizedText =>
  isMaskedByUser(cluster, path) ? { en: withoutQuotes(is.en), zh: withoutQuotes(is.zh) } : is;

export function verdictWithinMasks<Verdict extends CheckVerdict>(cluster: string, verdict: Verdict): Verdict {
  const shown = (one: CheckFinding): CheckFinding => ({ ...one, is: shownText(cluster, one.path, one.is) });
  const failures = verdict.failures
    .entries()
    .map(([path, is]) => [path, shownText(cluster, path, is)] as const);
  return { ...verdict, findings: verdict.findings.map(shown), failures: new Map(failures) };
}

/** An unknown znode counts as masked if the cluster has any mask. */
export const mayBeMasked = (cluster: string, path: string | undefined): boolean =>
  path === undefined
    ? consoleHost().settings.access.masked.some((rule) => appliesToCluster(rule, cluster))
    : isMaskedByUser(cluster, path);
