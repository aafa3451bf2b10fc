import { z } from 'zod';
import { accessPatternError } from '@/lib/access/path-pattern';
import { clustersMax } from '@/lib/api/clusters';
import { secretReference } from './fields';
import { Secret } from './secret';

/** `alerts` in the configuration file. A URL that contains a secret can come from a variable or a file. */

const notUsable = 'must be an http or https URL without a user name or password';

/** `fetch` rejects a URL with a user name or password, and its error would leak them. */
export function webhookUrlError(text: string): string | null {
  const parsed = /^https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : null;
  return parsed?.username === '' && parsed.password === '' ? null : notUsable;
}

const url = z
  .string()
  .max(2_000)
  .refine((text) => webhookUrlError(text) === null, { error: notUsable });
const pathPattern = z
  .string()
  .max(10_000)
  .superRefine((text, context) => {
    const fault = accessPatternError(text);
    if (fault !== null)
      context.addIssue({ code: 'custom', message: `must be a path such as /app/orders/**: ${fault}` });
  });
const applicationPattern = z
  .string()
  .trim()
  .max(500)
  .regex(/^([^*/]+\*?|\*)$/, { error: 'must be the name of an application, which may end with *' });
/** With an empty list, the target would silently get no application's alert. */
const limitList = (item: z.ZodType<string>) =>
  z.array(item).min(1, { error: 'must have at least one entry; omit it to send everything' }).max(1_000);
const common = {
  name: z
    .string()
    .regex(/^[\p{L}\p{N}]([\p{L}\p{N} ._-]{0,58}[\p{L}\p{N}])?$/u, {
      error: 'must be a name of at most 60 letters, digits, spaces and . _ -',
    })
    .optional(),
  /** Cluster ids. The default is all clusters. */
  clusters: z.array(z.string()).max(clustersMax).optional(),
  paths: limitList(pathPattern).optional(),
  applications: limitList(applicationPattern).optional(),
  /** The minimum severity. */
  least: z.enum(['warn', 'danger']).default('warn'),
};
const hasOneUrl = (entry: {
  url?: string | undefined;
  secretEnv?: string | undefined;
  secretFile?: string | undefined;
}) => [entry.url, entry.secretEnv, entry.secretFile].filter((one) => one !== undefined).length === 1;
const oneUrl = { error: 'must have url, or secretEnv or secretFile with the URL' };
export const webhookAddress = z
  .strictObject({ url: url.optional(), ...secretReference })
  .refine(hasOneUrl, oneUrl);

export const heartbeatDefaults = { method: 'GET', everySeconds: 60 } as const;

/** A URL that the console requests while it works. */
export const heartbeatEntry = webhookAddress.safeExtend({
  method: z.enum(['GET', 'POST']).default(heartbeatDefaults.method),
  everySeconds: z.int().min(10).max(3_600).default(heartbeatDefaults.everySeconds),
});

export interface HeartbeatSettings {
  readonly url: Secret;
  /** Whether the URL comes from a variable or a file, so that not even its host may be shown. */
  readonly hasSecretUrl: boolean;
  readonly method: 'GET' | 'POST';
  readonly everyMs: number;
}

/** `ops@example.org`, or with a name: `On call <ops@example.org>`. */
const address = z
  .string()
  .max(500)
  .trim()
  .refine((text) => z.email().safeParse(/^[^<>\r\n]*<([^<>]+)>$/.exec(text)?.[1] ?? text).success, {
    error: 'must be an e-mail address',
  });

function smtpUrlError(text: string): string | null {
  const form = 'must be smtp://host:port or smtps://host:port';
  if (!/^smtps?:\/\/[^/?#]/i.test(text)) return form;
  if (text.includes('@'))
    return `${form}, without a user name or password; set them in username and secretEnv`;
  const port = /:(\d+)\/?$/.exec(text)?.[1];
  if (port !== undefined && (Number(port) < 1 || Number(port) > 65_535))
    return `must have a port from 1 to 65535, not ${port}`;
  return URL.canParse(text) && /^\/?$/.test(new URL(text).pathname) ? null : form;
}

const smtp = z
  .string()
  .max(500)
  .trim()
  .superRefine((text, context) => {
    const message = smtpUrlError(text);
    if (message !== null) context.addIssue({ code: 'custom', message });
  });

/** With a URL in the file, the secret is a password or a bearer token. Without one, it is the URL. */
const alertmanagerEntry = z
  .strictObject({
    type: z.literal('alertmanager'),
    url: url.optional(),
    urls: z.array(url).min(1).max(10).optional(),
    username: z
      .string()
      .regex(/^[^:]{1,255}$/, { error: 'must have 1 to 255 characters, and no colon' })
      .optional(),
    ...secretReference,
    ...common,
  })
  .superRefine((entry, context) => {
    const addError = (message: string) => context.addIssue({ code: 'custom', message });
    const hasUrl = entry.url !== undefined || entry.urls !== undefined;
    const hasSecret = entry.secretEnv !== undefined || entry.secretFile !== undefined;
    if (entry.url !== undefined && entry.urls !== undefined) addError('must have url or urls, not both');
    if (entry.secretEnv !== undefined && entry.secretFile !== undefined)
      addError('must have secretEnv or secretFile, not both');
    if (!hasUrl && !hasSecret) addError('must have url or urls, or secretEnv or secretFile with the URL');
    else if (entry.username !== undefined && !(hasUrl && hasSecret))
      addError(
        'must have url or urls, and the password in secretEnv or secretFile, because it has a username',
      );
  });

export const alertEntry = z.discriminatedUnion(
  'type',
  [
    z
      .strictObject({
        type: z.enum(['webhook', 'slack']),
        url: url.optional(),
        ...secretReference,
        ...common,
      })
      .refine(hasOneUrl, oneUrl),
    z.strictObject({
      type: z.literal('email'),
      to: z.array(address).min(1).max(50),
      from: address,
      smtp,
      username: z.string().max(255).optional(),
      /** False allows a server without TLS, or with a certificate that cannot be verified. */
      requireTls: z.boolean().optional(),
      ...secretReference,
      ...common,
    }),
    alertmanagerEntry,
  ],
  { error: 'must be one of webhook, slack, email, alertmanager' },
);
export type AlertEntry = z.output<typeof alertEntry>;

interface CommonSettings {
  readonly name?: string | undefined;
  /** Whether the URL comes from a variable or a file, so that not even its host may be shown. */
  readonly hasSecretUrl?: boolean;
  /** Null for all. */
  readonly clusters: readonly string[] | null;
  /** Patterns as in roles. With either of the two, the target gets only the problems that match one. */
  readonly paths?: readonly string[];
  readonly applications?: readonly string[];
  readonly least: 'warn' | 'danger';
}

export type AlertTarget = CommonSettings &
  (
    | { readonly type: 'webhook' | 'slack'; readonly url: Secret }
    | {
        readonly type: 'alertmanager';
        /** Each receives all alerts. */
        readonly urls: readonly Secret[];
        /** The whole Authorization header; null to send none. */
        readonly authorization: Secret | null;
      }
    | {
        readonly type: 'email';
        readonly to: readonly string[];
        readonly from: string;
        readonly smtp: string;
        readonly username: string | null;
        readonly password: Secret | null;
        /** True needs TLS and a valid certificate, and false neither. Null also accepts a server that offers no TLS. */
        readonly requireTls: boolean | null;
      }
  );

/** `fetch` rejects other characters in a header, and its error would quote the token. */
const tokenError = (text: string): string | null =>
  /^[\x21-\x7e]+$/.test(text) ? null : 'must be a bearer token: one line of ASCII without spaces';

function urlsOf(entry: AlertEntry): readonly string[] {
  if (entry.type === 'email') return [];
  if (entry.url !== undefined) return [entry.url];
  return entry.type === 'alertmanager' ? [...new Set(entry.urls)] : [];
}

/** The rest of an entry decides where its secret goes. */
export const withoutRouting = (entry: AlertEntry): object => ({
  ...entry,
  name: undefined,
  clusters: undefined,
  paths: undefined,
  applications: undefined,
  least: undefined,
});

/** `secretOf` reads the variable or file, checks the text with `validate`, and reports errors. */
export function alertTargetOf(
  entry: AlertEntry,
  secretOf: (reference: AlertEntry, validate?: (text: string) => string | null) => string | null,
): AlertTarget | null {
  const written = urlsOf(entry);
  const hasSecretUrl = entry.type !== 'email' && written.length === 0;
  const isToken = entry.type === 'alertmanager' && entry.username === undefined;
  const { name, clusters = null, paths, applications, least } = entry;
  const common = {
    name,
    hasSecretUrl,
    clusters,
    ...(paths && { paths }),
    ...(applications && { applications }),
    least,
  };
  const hasSecret = entry.secretEnv !== undefined || entry.secretFile !== undefined;
  const validate = hasSecretUrl ? webhookUrlError : isToken ? tokenError : undefined;
  const text = hasSecret ? secretOf(entry, validate) : null;
  if (hasSecret && text === null) return null;
  const urls = (hasSecretUrl ? [text!] : written).map((one) => new Secret(one));
  if (entry.type === 'alertmanager') {
    const header = isToken
      ? `Bearer ${text}`
      : `Basic ${Buffer.from(`${entry.username}:${text}`).toString('base64')}`;
    const authorization = text === null || hasSecretUrl ? null : new Secret(header);
    return { ...common, type: entry.type, urls, authorization };
  }
  if (entry.type !== 'email') return { ...common, type: entry.type, url: urls[0]! };
  const { to, from, smtp, username = null } = entry;
  const needsTls = username !== null || new URL(smtp).protocol === 'smtps:';
  return {
    ...common,
    type: 'email',
    to,
    from,
    smtp,
    username,
    password: text === null ? null : new Secret(text),
    requireTls: entry.requireTls ?? (needsTls ? true : null),
  };
}
