import { isIP } from 'node:net';
import { z } from 'zod';
import { destinationName } from '@/lib/api/backups';
import { filePath, secretReference } from './fields';
import type { Secret } from './secret';

/** `backupDestinations` in the configuration file: S3-compatible buckets. Only the file can name an endpoint. */

function isEndpoint(text: string): boolean {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text)) return false;
  const { href, origin } = new URL(text);
  return href === `${origin}/`;
}

export const secretEntry = z
  .strictObject(secretReference)
  .refine(({ secretEnv, secretFile }) => (secretEnv === undefined) !== (secretFile === undefined), {
    error: 'must have either secretEnv or secretFile',
  });

export const region = z.string().regex(/^[\w-]{1,60}$/, { error: 'must be a region such as eu-central-1' });

function isStsEndpoint(text: string): boolean {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text)) return false;
  const { href, origin, pathname } = new URL(text);
  return href === `${origin}${pathname}`;
}

export const webIdentityFields = {
  roleArn: z.string().regex(/^arn:[\w+=,.@:/-]{1,2044}$/, {
    error: 'must be an ARN such as arn:aws:iam::123456789012:role/zoodeck',
  }),
  tokenFile: filePath,
  sessionName: z.string().regex(/^[\w+=,.@-]{2,64}$/, {
    error: 'must have 2 to 64 letters, digits and _ + = , . @ -',
  }),
  stsEndpoint: z.string().max(500).refine(isStsEndpoint, {
    error: 'must be a URL such as https://sts.example.org, without a query, user name or password',
  }),
};

const destinationEntry = z
  .strictObject({
    name: destinationName,
    endpoint: z.string().max(500).refine(isEndpoint, {
      error: 'must be a URL such as https://s3.example.org, without a bucket, user name or password',
    }),
    region: region.optional(),
    bucket: z.string().regex(/^[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]$/i, {
      error: 'must be a bucket name: 3 to 63 letters, digits, dots and hyphens',
    }),
    prefix: z
      .string()
      .max(500)
      .regex(/^\/?([\w=-][\w.=-]*(\/|$))*$/, {
        error: 'must be a path such as backups/zookeeper, of letters, digits and . _ = -',
      })
      .optional(),
    pathStyle: z.boolean().default(true),
    ca: filePath.optional(),
    accessKeyId: secretEntry.optional(),
    secretAccessKey: secretEntry.optional(),
    sessionToken: secretEntry.optional(),
    webIdentity: z
      .strictObject({ ...webIdentityFields, ca: filePath })
      .partial()
      .optional(),
    encryption: z.enum(['AES256', 'aws:kms']).optional(),
    kmsKeyId: z
      .string()
      .regex(/^[\w:/-]{1,2048}$/, { error: 'must be the id, alias or ARN of a key' })
      .optional(),
    timeoutSeconds: z.int().min(1).max(3_600).default(60),
  })
  .superRefine(({ endpoint, pathStyle, encryption, kmsKeyId, ...entry }, context) => {
    const addError = (key: string, message: string) =>
      context.addIssue({ code: 'custom', path: [key], message });
    if ((entry.accessKeyId ?? entry.secretAccessKey ?? entry.sessionToken) !== undefined) {
      if (entry.webIdentity !== undefined) addError('webIdentity', 'cannot be combined with access keys');
      for (const key of ['accessKeyId', 'secretAccessKey'] as const)
        if (entry[key] === undefined) addError(key, 'is required with access keys');
    }
    if (kmsKeyId !== undefined && encryption !== 'aws:kms') addError('kmsKeyId', 'needs encryption: aws:kms');
    const host = isEndpoint(endpoint) ? new URL(endpoint).hostname.replace(/^\[|\]$/g, '') : '';
    if (!pathStyle && isIP(host) !== 0)
      addError('pathStyle', 'must be true if the endpoint is an IP address');
  });
export type DestinationEntry = z.output<typeof destinationEntry>;

export const destinationEntries = z.array(destinationEntry).max(20).default([]);

export interface StorageServer {
  readonly url: string;
  readonly ca: string | null;
}

export interface AccessKeys {
  readonly kind: 'keys';
  readonly accessKeyId: Secret;
  readonly secretAccessKey: Secret;
  readonly sessionToken: Secret | null;
}

export interface WebIdentity {
  readonly kind: 'webIdentity';
  readonly roleArn: string;
  /** A path, because the token rotates. */
  readonly tokenFile: string;
  readonly sessionName: string;
  readonly sts: StorageServer;
}

export interface BackupDestination extends StorageServer {
  readonly name: string;
  /** The bucket's URL, in path or virtual-host style. */
  readonly url: string;
  readonly region: string;
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly credentials: AccessKeys | WebIdentity;
  readonly encryption: string | null;
  readonly kmsKeyId: string | null;
  readonly timeoutMs: number;
}
