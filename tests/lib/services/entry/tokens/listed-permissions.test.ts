import { expect, test } from 'vitest';
import { usablePermissions } from '@/lib/access/grants';
import { rolePermissions, type RolePermission } from '@/lib/access/permissions';
import { mayChangeSettings, permissionsFor, type Person } from '@/lib/services/core/access/person';
import { Random } from '../../../../sim/random';
import { cluster, startServices } from '../../../../support/console-host';
import { loginWith } from '../../../../support/people';

const clusters = ['one', 'two'];
const patterns = ['/**', '/a', '/a/**', '/a/b/**', '/*/b', '/c/**', '/c*/**'];
/** Any two of the patterns that overlap have one of these paths in common. */
const paths = ['/', '/a', '/a/b', '/c', '/c/b'];

/** Whether any request is allowed with this permission. */
function canUse(person: Person, permission: RolePermission): boolean {
  if (permission === 'settings') return mayChangeSettings(person);
  return clusters.some((id) => {
    const allowed = permissionsFor(person, id);
    if (permission === 'members' || permission === 'metrics') return allowed.hasAll(permission);
    return paths.some((path) => allowed.at(permission, path));
  });
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'a token lists exactly what its requests may do, seed %i',
  async (seed) => {
    const random = new Random(seed);
    const someOf = <Item>(items: readonly Item[]): Item[] => [
      ...new Set(Array.from({ length: random.int(1, 3) }, () => random.pick(items))),
    ];
    const scopeOf = (items: readonly string[]): string[] | null =>
      random.int(0, 1) === 0 ? null : someOf(items);
    const groups = ['a', 'b', 'c', 'd', 'e', 'f'];
    const roles = groups.map((name) => {
      const on = Object.entries({ clusters: scopeOf(clusters), paths: scopeOf(patterns) }).filter(
        ([, list]) => list,
      );
      const can = random.int(0, 2) === 0 ? ['all'] : someOf(['read', 'edit', 'acl', 'audit', 'reveal']);
      return { name, who: [`group:${name}`], can, ...(on.length > 0 && { on: Object.fromEntries(on) }) };
    });
    const access = loginWith(roles);
    const host = startServices(
      clusters.map((id) => cluster(id, [1])),
      undefined,
      access,
    );
    try {
      for (let round = 0; round < 300; round += 1) {
        const person: Person = {
          way: 'token',
          facts: {},
          claims: { user: 'ann', groups: someOf(groups), token: null },
          limits: { can: someOf(rolePermissions), clusters: scopeOf(clusters), paths: scopeOf(patterns) },
        };
        expect(usablePermissions(access.roles, person, clusters), JSON.stringify(person)).toEqual(
          rolePermissions.filter((permission) => canUse(person, permission)),
        );
      }
    } finally {
      await host.stop();
    }
  },
);
