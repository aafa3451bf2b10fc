import type { AclChangeFacts, AclGroup, AclGroupEntry } from '@/lib/api/acl-change';
import { hashMarkOf } from '@/lib/api/acl-findings';
import { diffAcl, type AclChange } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import { aclHash } from '@/lib/services/core/journal/image';

/** Groups the changes of a plan by their ACL before. The job's view has the result, so all its lists are short. */

const countedMax = 2_000;
const listedMax = 20;
const pathsMax = 3;
const entriesMax = 12;
const idLengthMax = 300;

interface Group extends Omit<AclGroup, 'entries'> {
  readonly changes: readonly AclChange[];
}

const userOf = (digest: string): string => digest.split(':')[0]!;

export class AclGroups {
  private readonly groups = new Map<string, Group>();
  private total = 0;

  add(path: string, before: readonly AclEntry[], after: readonly AclEntry[]): void {
    this.total += 1;
    const key = aclHash(before);
    let group = this.groups.get(key);
    if (group === undefined) {
      if (this.groups.size >= countedMax) return;
      const all = diffAcl(before, after).sort(
        (left, right) => Number(left.kind === 'same') - Number(right.kind === 'same'),
      );
      const changes = all.slice(0, entriesMax);
      group = { count: 0, paths: [], changes, moreEntries: all.length - changes.length };
      this.groups.set(key, group);
    }
    group.count += 1;
    if (group.paths.length < pathsMax) group.paths.push(path);
  }

  facts(): Pick<AclChangeFacts, 'groups' | 'ungrouped'> {
    const largest = [...this.groups.values()].sort((a, b) => b.count - a.count).slice(0, listedMax);
    const named = largest.flatMap(({ changes }) => changes).filter(({ scheme }) => scheme === 'digest');
    // Passwords that are in use get lower numbers than a new one.
    const inUse = named.filter(({ kind }) => kind !== 'added');
    const digests = [...new Set([...inUse, ...named].map(({ id }) => id))];
    const entryOf = ({ kind, scheme, id, before, after }: AclChange): AclGroupEntry => {
      const own = scheme === 'digest' ? digests.filter((digest) => userOf(digest) === userOf(id)) : [];
      return {
        scheme,
        id: (scheme === 'digest' ? userOf(id) : id).slice(0, idLengthMax),
        ...(own.length > 1 && { password: own.indexOf(id) + 1 }),
        // The user may have other passwords outside this plan.
        ...(scheme === 'digest' && (kind !== 'same' || own.length > 1) && { hashMark: hashMarkOf(id) }),
        before: [...before],
        after: [...after],
      };
    };
    return {
      groups: largest.map(({ changes, ...group }) => ({ ...group, entries: changes.map(entryOf) })),
      ungrouped: largest.reduce((rest, { count }) => rest - count, this.total),
    };
  }
}
