import type { AccessRow, AccessStatement } from './acl-change';
import { accessChanges, accessVerbs, openedPermissions, type AccessChange } from './access-rules';
import { allPermissions } from './acl-rules';
import type { AclEntry, PermissionName } from './common';

/** Adds up who gains and who loses access in a plan of any size, in bounded memory. Pure. */

/** Further identities are only counted. The rows for everyone are always listed. */
export const accessRowsMax = 100;
const pathsMax = 3;
const openedMax = 100;
const idLengthMax = 300;

interface Row extends AccessChange {
  count: number;
  readonly paths: string[];
}

const userOf = (digest: string): string => digest.split(':')[0]!;
const isHidden = ({ scheme, id }: AclEntry): boolean => scheme === 'digest' && id.endsWith(':x');
const rankOf = ({ scheme, verb }: Row): number => (scheme === 'world' ? 0 : 3) + accessVerbs.indexOf(verb);

export class AccessTally {
  private readonly rows = new Map<string, Row>();
  private readonly opened = { count: 0, paths: [] as string[], permissions: new Set<PermissionName>() };
  private count = 0;
  private unlisted = 0;
  private unknown = 0;

  /** `before` is null if it cannot be read, so everyone had no Read. With `isPartial`, entries were left out. */
  add(path: string, before: readonly AclEntry[] | null, after: readonly AclEntry[], isPartial = false): void {
    const isUnknown = isPartial || before === null || before.some(isHidden);
    const changes = accessChanges(before ?? [], after);
    if (changes.length === 0 && !isUnknown) return;
    this.count += 1;
    if (isUnknown) this.unknown += 1;
    if (changes.filter((change) => !this.list(path, change)).length > 0) this.unlisted += 1;
    const permissions = openedPermissions(before ?? [], after);
    if (permissions.length === 0) return;
    if (++this.opened.count <= openedMax) this.opened.paths.push(path);
    for (const name of permissions) this.opened.permissions.add(name);
  }

  /** Returns undefined if nobody's access changes. */
  statement(): AccessStatement | undefined {
    const { count, unlisted, unknown, opened } = this;
    if (count === 0) return undefined;
    const rows = [...this.rows.values()].sort((a, b) => rankOf(a) - rankOf(b) || b.count - a.count);
    // The passwords that were in use get the lower numbers.
    const named = [...rows.filter(({ verb }) => verb !== 'gains'), ...rows];
    const digests = [...new Set(named.flatMap(({ scheme, id }) => (scheme === 'digest' ? id : [])))];
    const withoutHash = (row: Row): AccessRow => {
      if (row.scheme !== 'digest') return { ...row, id: row.id.slice(0, idLengthMax) };
      const own = digests.filter((id) => userOf(id) === userOf(row.id));
      const id = userOf(row.id).slice(0, idLengthMax);
      return { ...row, id, ...(own.length > 1 && { password: own.indexOf(row.id) + 1 }) };
    };
    const permissions = allPermissions.filter((name) => opened.permissions.has(name));
    return {
      count,
      rows: rows.map(withoutHash),
      unlisted,
      unknown,
      ...(opened.count > 0 && { opened: { ...opened, permissions } }),
    };
  }

  /** Returns false if there is no room for a gain or a loss. */
  private list(path: string, change: AccessChange): boolean {
    const { verb, permissions, scheme, id } = change;
    const key = `${verb} ${permissions.join()} ${scheme}:${id}`;
    let row = this.rows.get(key);
    if (row === undefined) {
      const room = verb === 'keeps' ? accessRowsMax / 2 : accessRowsMax;
      if (scheme !== 'world' && this.rows.size >= room) return verb === 'keeps';
      this.rows.set(key, (row = { ...change, count: 0, paths: [] }));
    }
    if (++row.count <= pathsMax) row.paths.push(path);
    return true;
  }
}
