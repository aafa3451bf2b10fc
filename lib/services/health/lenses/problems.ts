import 'server-only';
import type { System } from '@/lib/base/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Command } from '@/lib/lenses/command';
import type { LocalizedText } from '@/lib/lenses/lens';
import { clusterLenses, type SeenFinding, type SeenRoot } from './rounds';

/** The lens findings that need action. They become problems of the cluster. */

export interface SystemFinding {
  readonly system: System;
  /** `Kafka (/prod)` */
  readonly label: string;
  readonly root: string;
  readonly tone: 'warn' | 'danger';
  readonly since: number;
  readonly is: LocalizedText;
  readonly next: LocalizedText;
  readonly command: Command | null;
}

function labelOf({ lens, path, report }: SeenRoot, { is }: SeenFinding): string {
  // Many findings already name their root, by its path or by its title.
  const isNamed = [path, report?.title ?? path].some((name) => is.en.includes(name));
  return isNamed || path === '/' ? lens.name : `${lens.name} (${path})`;
}

export function systemFindings(cluster: ClusterSettings): SystemFinding[] {
  const roots = clusterLenses.made(cluster.id)?.list() ?? [];
  return roots.flatMap((root) =>
    root.findings.flatMap((finding) => {
      const { tone, is, next, command, since, seen } = finding;
      if (tone === 'note') return [];
      const { lens, path } = root;
      const label = labelOf(root, finding);
      return [{ system: lens.system, label, root: path, tone, since: since ?? seen, is, next, command }];
    }),
  );
}
