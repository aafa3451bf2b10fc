import { accessScopeEntries, roles as rolesSchema } from '@/lib/config/access-schema';
import type { AccessSettings } from '@/lib/config/access-settings';
import { trustedProxyHeader } from '@/lib/config/host';
import { openAccess } from '@/lib/config/resolve-access';

/** Settings with which people log in, and requests of them, as the launcher hands over those of a trusted proxy. */

/** `roles` as in zoodeck.yaml. */
export const loginWith = (roles: readonly unknown[]): AccessSettings => ({
  ...openAccess,
  login: {
    proxy: { userHeader: 'x-forwarded-user', groupsHeader: 'x-forwarded-groups' },
    users: true,
    oidc: null,
    ldap: null,
  },
  roles: rolesSchema.parse(roles),
});

/** The same with `masked` and `approval` as in zoodeck.yaml. */
export const rulesWith = (
  roles: readonly unknown[],
  rules: { readonly masked?: readonly unknown[]; readonly approval?: readonly unknown[] },
): AccessSettings => ({
  ...loginWith(roles),
  masked: accessScopeEntries.parse(rules.masked),
  approval: accessScopeEntries.parse(rules.approval),
});

/** Headers of a request of this person. */
export const asUser = (name: string, ...groups: string[]): Record<string, string> => ({
  [trustedProxyHeader]: '1',
  'x-forwarded-user': name,
  'x-forwarded-groups': groups.join(','),
});
