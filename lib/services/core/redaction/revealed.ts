import 'server-only';
import { nearest } from '@/lib/data/subtree/roots';
import { noteAct } from '../audit/note';

/** The masked values in one file. The audit log gets one entry for each cluster, with the nearest znode above them. */
export class Revealed {
  private readonly roots = new Map<string, string>();

  readonly add = (cluster: string, path: string): void =>
    void this.roots.set(cluster, nearest([this.roots.get(cluster) ?? path, path]));

  note(): void {
    for (const [cluster, path] of this.roots) noteAct({ act: 'reveal', cluster, paths: [path] });
  }
}
