import 'server-only';
import { patternMatchesPath, pathPattern } from '@/lib/access/path-pattern';
import type { ItemOp } from '@/lib/api/jobs';
import type { LensWarnings } from '@/lib/api/lenses';
import { inLanguage } from '@/lib/base/localized-text';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { Locale } from '@/lib/i18n/locale';
import { localize } from '@/lib/i18n/localize';
import type { Warning } from '@/lib/lenses/lens';
import { isDescendant, isWithin } from '@/lib/protocol/path';
import type { SeenRoot } from './seen-root';
import { commandIn } from './views';
import { visibleRoots } from './visible-roots';

/** Says how writes affect the applications that use their znodes. */

export interface PathWrite {
  /** A move has writes in two clusters. */
  readonly cluster?: string;
  readonly op: ItemOp;
  readonly path: string;
}

type Kind = Warning | 'rootBelow' | 'aclUsed' | 'unreadRoot';

const warningsMax = 5;

const patterns = new WeakMap<Warning, ReturnType<typeof pathPattern>>();
function appliesTo(warning: Warning, path: string): boolean {
  const pattern = patterns.getOrInsertComputed(warning, () => pathPattern(warning.at));
  return patternMatchesPath(pattern, path);
}

/** The most specific warning comes first in a report. */
function kindOf({ path: root, report }: SeenRoot, { op, path }: PathWrite): Kind | undefined {
  const own = report?.warnings.find((warning) => appliesTo(warning, path));
  // A root at `/` shares the tree with everything else.
  const isUnread = (report?.facts.length ?? 0) === 0 && root !== '/' && isWithin(path, root);
  if (isUnread && op === 'delete') return 'unreadRoot';
  if (op === 'acl') return own && 'aclUsed';
  if (op !== 'delete') return op === 'set' || (op === 'create' && own?.coversCreates) ? own : undefined;
  // The root also gets the warning of a system that uses the root itself.
  return own ?? (report !== null && (path === '/' || isDescendant(root, path)) ? 'rootBelow' : undefined);
}

function warningOf(
  { lens: { system, name }, path: root }: SeenRoot,
  kind: Kind,
  paths: string[],
  locale: Locale,
) {
  const own: Omit<Warning, 'at'> =
    typeof kind === 'string'
      ? {
          tone: kind === 'rootBelow' ? 'danger' : 'warn',
          text: localize(`lenses.${kind}`, { name, root }),
          command: null,
        }
      : kind;
  const command = (paths.length === 1 ? own.commandAt?.(paths[0]!) : null) ?? own.command;
  return { system, name, tone: own.tone, text: inLanguage(own.text, locale), ...commandIn(locale, command) };
}

export async function lensWarningsOf(
  cluster: ClusterSettings,
  writes: Iterable<PathWrite>,
  locale: Locale,
  signal?: AbortSignal,
): Promise<LensWarnings> {
  const roots = await visibleRoots(cluster);
  // Two topmost paths are enough to know that no command fits all of them.
  const found = new Map(roots.map((root) => [root, new Map<Kind, string[]>()]));
  const slice = new TimeSlice();
  for (const write of roots.length === 0 ? [] : writes) {
    for (const [root, kinds] of (write.cluster ?? cluster.id) === cluster.id ? found : []) {
      const kind = kindOf(root, write);
      if (kind === undefined) continue;
      const others = (kinds.get(kind) ?? []).filter((path) => !isDescendant(path, write.path));
      if (!others.some((path) => isWithin(write.path, path)))
        kinds.set(kind, [...others.slice(0, 1), write.path]);
    }
    await slice.yieldIfDue();
    if (signal?.aborted) break;
  }
  const all = [...found].flatMap(([root, kinds]) =>
    [...kinds]
      .filter(([kind]) => kind === 'rootBelow' || !kinds.has('rootBelow'))
      .map(([kind, paths]) => warningOf(root, kind, paths, locale)),
  );
  const warnings = [...new Map(all.map((one) => [one.text, one])).values()];
  return {
    warnings: warnings.sort((one, other) => one.tone.localeCompare(other.tone)).slice(0, warningsMax),
  };
}
