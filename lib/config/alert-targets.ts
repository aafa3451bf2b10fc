import { z } from 'zod';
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
const common = {
  /** Cluster ids. The default is all clusters. */
  clusters: z.array(z.string()).max(50).optional(),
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
      /** False allows sending the password to a server without TLS. */
      requireTls: z.boolean().optional(),
      ...secretReference,
      ...common,
    }),
  ],
  { error: 'must be one of webhook, slack, email' },
);
export type AlertEntry = z.output<typeof alertEntry>;

interface ForClusters {
  /** Null for all. */
  readonly clusters: readonly string[] | null;
  readonly least: 'warn' | 'danger';
}

export type AlertTarget = ForClusters &
  (
    | { readonly type: 'webhook' | 'slack'; readonly url: Secret }
    | {
        readonly type: 'email';
        readonly to: readonly string[];
        readonly from: string;
        readonly smtp: string;
        readonly username: string | null;
        readonly password: Secret | null;
        /** Sends nothing to a server without TLS. */
        readonly requireTls: boolean;
      }
  );

/** `secretOf` reads the variable or file, checks the text with `validate`, and reports errors. */
export function alertTargetOf(
  entry: AlertEntry,
  secretOf: (reference: AlertEntry, validate?: (text: string) => string | null) => string | null,
): AlertTarget | null {
  const common = { clusters: entry.clusters ?? null, least: entry.least };
  const hasSecret = entry.secretEnv !== undefined || entry.secretFile !== undefined;
  const text = hasSecret ? secretOf(entry, entry.type === 'email' ? undefined : webhookUrlError) : null;
  if (hasSecret && text === null) return null;
  if (entry.type !== 'email')
    return { ...common, type: entry.type, url: new Secret(entry.url ?? text ?? '') };
  const { to, from, smtp, username = null, requireTls = username !== null } = entry;
  return {
    ...common,
    type: 'email',
    to,
    from,
    smtp,
    username,
    password: text === null ? null : new Secret(text),
    requireTls,
  };
}
