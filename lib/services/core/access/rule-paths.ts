import 'server-only';
import { intersectPatterns, accessPattern } from '@/lib/access/path-pattern';
import { appliesToCluster } from '@/lib/access/roles';
import { consoleHost } from '@/lib/config/host';
import { currentGrants } from './grants';

const everything = '/**';

/** Returns the patterns that need approval, or that are masked. A rule can name hidden znodes, so only its readable part is returned. */
export function currentRulePaths(kind: 'approval' | 'masked', cluster: string): string[] {
  const rules = consoleHost().settings.access[kind].filter((rule) => appliesToCluster(rule, cluster));
  if (rules.length === 0) return [];
  const readable = currentGrants(cluster)
    ?.filter(({ can }) => can.includes('read'))
    .flatMap(({ paths }) => paths ?? [everything]) ?? [everything];
  const texts = rules
    .flatMap(({ paths }) => paths ?? [accessPattern(everything)])
    .flatMap((rule) => readable.flatMap((text) => intersectPatterns(rule, accessPattern(text))?.text ?? []));
  return [...new Set(texts)];
}
