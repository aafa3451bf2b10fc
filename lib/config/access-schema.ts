import { z } from 'zod';
import { accessPattern, accessPatternError } from '@/lib/access/path-pattern';
import { grantedPermissions, rolePermissions } from '@/lib/access/permissions';
import type { RuleScope, Role } from '@/lib/access/roles';
import { clustersMax } from '@/lib/api/clusters';
import { isLoopback } from '@/lib/base/loopback';
import { filePath, secretReference } from './fields';
import { filterError, type FilterKind } from './ldap-filter';

/** `login`, `roles`, `masked` and `approval` of the configuration file. */

const headerName = z
  .string()
  .max(100)
  .regex(/^[A-Za-z0-9-]+$/, { error: 'must be the name of an HTTP header such as x-forwarded-user' })
  .transform((name) => name.toLowerCase());

const webAddress = (what: string) =>
  z
    .string()
    .max(1000)
    .refine((text) => /^https?:\/\/[^@?#]+$/.test(text) && URL.canParse(text), {
      error: `must be ${what}, without a password, query or fragment`,
    });

export const publicUrl = webAddress(
  'the address in browsers, such as https://zk.example.org/console',
).transform((text) => text.replace(/\/+$/, ''));

/** Not normalized, because a trailing slash is part of the issuer's name. */
const issuer = webAddress('the address of the provider, such as https://id.example.org').refine(
  (text) => text.startsWith('https:') || isLoopback(new URL(text).hostname.replace(/^\[|\]$/g, '')),
  {
    error: 'must begin with https: anybody between the console and the provider could log in as anybody',
  },
);

const oneSecret = {
  error: 'must have secretEnv or secretFile, not both',
};
const hasOneSecret = (entry: { secretEnv?: unknown; secretFile?: unknown }): boolean =>
  entry.secretEnv === undefined || entry.secretFile === undefined;

const oidc = z
  .strictObject({
    issuer,
    clientId: z.string().min(1).max(300),
    ...secretReference,
    groupsClaim: z.string().min(1).max(300).default('groups'),
    userClaim: z.string().min(1).max(300).default('preferred_username'),
    scopes: z
      .array(z.string().regex(/^[!#-[\]-~]{1,100}$/, { error: 'must be a scope such as openid' }))
      .max(20)
      .refine((names) => names.includes('openid'), { error: 'must have openid in it' })
      .default(['openid', 'profile', 'email']),
    label: z.string().min(1).max(60).optional(),
  })
  .refine(hasOneSecret, oneSecret);

const ldapFilter = (kind: FilterKind) =>
  z
    .string()
    .max(1000)
    .superRefine((text, context) => {
      const message = filterError(text, kind);
      if (message !== null) context.addIssue({ code: 'custom', message, input: text });
    });

export const ldap = z
  .strictObject({
    url: z
      .string()
      .max(1000)
      .refine((text) => /^ldaps?:\/\/[^@/?#]+\/?$/.test(text) && URL.canParse(text), {
        error: 'must be ldaps://host:port or ldap://host:port',
      }),
    base: z
      .string()
      .max(1000)
      .regex(/^\s*[\w.-]+\s*=/, { error: 'must be a DN such as dc=example,dc=org' }),
    bindDn: z.string().min(1).max(1000).optional(),
    ...secretReference,
    userFilter: ldapFilter('user').default('(|(uid={user})(sAMAccountName={user}))'),
    groupFilter: ldapFilter('group').default('(|(member={dn})(uniqueMember={dn})(memberUid={user}))'),
    ca: filePath.optional(),
    startTls: z.boolean().default(false),
  })
  .refine((entry) => !entry.startTls || entry.url.startsWith('ldap:'), {
    path: ['startTls'],
    error: 'works only with ldap://; ldaps:// already uses TLS',
  })
  .refine(hasOneSecret, oneSecret)
  .refine(
    (entry) =>
      (entry.bindDn === undefined) === (entry.secretEnv === undefined && entry.secretFile === undefined),
    { error: 'must have both bindDn and secretEnv or secretFile, or neither' },
  );

export const login = z
  .strictObject({
    proxy: z
      .strictObject({
        userHeader: headerName,
        groupsHeader: headerName.optional(),
        groupsSeparator: z
          .string()
          .regex(/^[,;|: ]$/, { error: 'must be one of , ; | : or a space' })
          .optional(),
      })
      .optional(),
    users: z.boolean().default(false),
    oidc: oidc.optional(),
    ldap: ldap.optional(),
  })
  .refine((entry) => entry.users || [entry.proxy, entry.oidc, entry.ldap].some((way) => way !== undefined), {
    error: 'must have a login method: proxy, users: true, oidc or ldap',
  });
export type LoginEntry = z.output<typeof login>;

const pattern = z
  .string()
  .max(10_000)
  .transform((text, context) => {
    const fault = accessPatternError(text);
    if (fault === null) return accessPattern(text);
    context.addIssue({
      code: 'custom',
      message: `must be a path such as /app/orders/**: ${fault}`,
      input: text,
    });
    return z.NEVER;
  });

const scopeEntry = z.strictObject({
  clusters: z.array(z.string().max(60)).min(1).max(clustersMax).optional(),
  paths: z.array(pattern).min(1).max(200).optional(),
});
const scopeOf = ({ clusters, paths }: z.output<typeof scopeEntry>): RuleScope => ({
  clusters: clusters ?? null,
  paths: paths ?? null,
});

/** The schema of `masked` and `approval`. */
export const accessScopeEntries = z
  .array(scopeEntry)
  .max(200)
  .default([])
  .transform((entries) => entries.map(scopeOf));

const who = z
  .string()
  .max(300)
  .regex(/^(?:\*|(?:user|group|token):.+)$/, { error: 'must be *, user:…, group:… or token:…' });

const isScoped = (on: z.output<typeof scopeEntry>): boolean =>
  on.clusters !== undefined || on.paths !== undefined;

const role = z
  .strictObject({
    name: z.string().min(1).max(60),
    who: z.array(who).min(1).max(500),
    on: scopeEntry.default({}),
    can: z
      .array(z.enum([...rolePermissions, 'all']))
      .min(1)
      .max(20),
  })
  .refine((entry) => entry.on.paths === undefined || !entry.can.includes('members'), {
    path: ['can'],
    error: 'includes members, which applies to the whole cluster and needs a role without paths',
  })
  .refine((entry) => entry.on.paths === undefined || !entry.can.includes('metrics'), {
    path: ['can'],
    error: 'includes metrics, which applies to the whole cluster and needs a role without paths',
  })
  .refine((entry) => !isScoped(entry.on) || !entry.can.includes('settings'), {
    path: ['can'],
    error: 'includes settings, which applies to the whole console and needs a role without "on"',
  })
  .transform(({ name, who: names, on, can }): Role => {
    const granted = new Set(grantedPermissions(can));
    // `members` applies to the whole cluster, so a role with paths never grants it.
    if (on.paths !== undefined) granted.delete('members');
    if (isScoped(on)) granted.delete('settings');
    return { name, who: names, can: granted, clusters: on.clusters ?? null, paths: on.paths ?? null };
  });

export const roles = z.array(role).max(500).default([]);
