import { accessScopeEntries, roles as rolesSchema } from '@/lib/config/access-schema';
import type { AccessSettings } from '@/lib/config/access-settings';
import { trustedProxyHeader } from '@/lib/config/host';
import { openAccess } from '@/lib/config/resolve-access';

/** Access settings with logins, and user requests as the launcher forwards them from a trusted proxy. */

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

/** Like `loginWith`, plus `masked` and `approval` as in zoodeck.yaml. */
export const rulesWith = (
  roles: readonly unknown[],
  rules: { readonly masked?: readonly unknown[]; readonly approval?: readonly unknown[] },
): AccessSettings => ({
  ...loginWith(roles),
  masked: accessScopeEntries.parse(rules.masked),
  approval: accessScopeEntries.parse(rules.approval),
});

/** The request headers for this user. */
export const asUser = (name: string, ...groups: string[]): Record<string, string> => ({
  [trustedProxyHeader]: '1',
  'x-forwarded-user': name,
  'x-forwarded-groups': groups.join(','),
});
