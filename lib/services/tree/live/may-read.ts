import 'server-only';
import { LRUCache } from 'lru-cache';
import type { Acl } from '@/lib/protocol/data';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';

/**
 * A recorder tells of all znodes, and members only of those that the console's session may read. So a member is asked once for each ACL that does
 * not let everybody read.
 */
export class ReadableAcls {
  private readonly answers = new LRUCache<string, Promise<boolean>>({ max: 10_000 });

  constructor(private readonly session: ClusterSession) {}

  /** A znode that is gone can no longer be asked about: then only what is known of others with the same ACL counts. */
  allows(path: string, acl: readonly Acl[], isThere: boolean): Promise<boolean> {
    const key = acl.map(({ perms, scheme, id }) => `${perms} ${scheme} ${id}`).join('\n');
    const known = this.answers.get(key);
    if (known !== undefined || !isThere) return known ?? Promise.resolve(false);
    const answer = asPurpose(this.session.settings.id, 'live', () => this.session.use().getACL(path)).then(
      () => true,
      () => {
        // It may be gone, or the connection lost: the next one asks again.
        this.answers.delete(key);
        return false;
      },
    );
    this.answers.set(key, answer);
    return answer;
  }
}
