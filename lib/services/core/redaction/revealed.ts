import 'server-only';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { recordAuditEvent } from '../audit/note';

/** Tracks the masked values revealed in one file. The audit log gets their common ancestor, once per cluster. */
export class Revealed {
  private readonly roots = new Map<string, string>();

  readonly add = (cluster: string, path: string): void =>
    void this.roots.set(cluster, commonAncestorOf([this.roots.get(cluster) ?? path, path]));

  note(): void {
    for (const [cluster, path] of this.roots) recordAuditEvent({ act: 'reveal', cluster, paths: [path] });
  }
}
