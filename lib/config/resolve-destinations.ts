import type { z } from 'zod';
import {
  region,
  webIdentityFields,
  type AccessKeys,
  type BackupDestination,
  type DestinationEntry,
  type WebIdentity,
} from './backup-destinations';
import type { ConfigIssueCollector } from './collector';
import type { ConfigFile } from './file-schema';
import { Secret } from './secret';
import { ownedBy, readOrKeep } from './secret-memory';
import { secretOf, type SecretInputs } from './secrets';
import { pemOf } from './tls';

interface DestinationInputs extends SecretInputs {
  readonly file: { readonly name: string; readonly content: ConfigFile } | null;
  readonly absolutePath: (name: string, from: 'file' | 'workingDirectory') => string;
}

const defaultRegion = 'us-east-1';

/** `fetch` rejects other characters in a header, and its error would quote the key. */
const keyError = (text: string): string | null =>
  /^[\x21-\x7e]+$/.test(text) ? null : 'must be one line of ASCII without spaces';

function checkNames({ file }: DestinationInputs, collect: ConfigIssueCollector): void {
  if (file === null) return;
  const addError = (field: string, message: string) =>
    collect.faults.push({ source: file.name, field, message });
  const names = file.content.backupDestinations.map(({ name }) => name);
  names.forEach((name, index) => {
    if (names.indexOf(name) < index)
      addError(`backupDestinations[${index}].name`, `"${name}" is used twice; names must be unique`);
  });
  file.content.clusters.forEach(({ backups }, at) =>
    backups.forEach(({ destination }, index) => {
      if (destination !== undefined && !names.includes(destination))
        addError(
          `clusters[${at}].backups[${index}].destination`,
          `"${destination}" is not in backupDestinations`,
        );
    }),
  );
}

/** Other names at Amazon, such as a load balancer's, may lead to a store that has a region of its own. */
const regionalEndpoint =
  /(?:^|\.)s3(?:-accesspoint)?(?:-fips)?(?:\.dualstack)?[.-]([a-z]{2,4}(?:-[a-z]+)+-\d+)(?:\.vpce)?\.amazonaws\.(?:com|com\.cn|eu)\.?$/;

const namedRegion = (entry: DestinationEntry): string | undefined =>
  entry.region ?? regionalEndpoint.exec(new URL(entry.endpoint).hostname)?.[1];

type Connection = Pick<BackupDestination, 'region' | 'credentials'>;

function withKeys(
  entry: DestinationEntry,
  field: string,
  inputs: DestinationInputs,
  collect: ConfigIssueCollector,
): Connection {
  const reference = [entry.accessKeyId, entry.secretAccessKey, entry.sessionToken];
  const credentials = readOrKeep(
    { field: `${field}.keys`, reference },
    inputs,
    collect,
    (own, issues): AccessKeys => {
      const read = (key: Exclude<keyof AccessKeys, 'kind'>) =>
        new Secret(secretOf(entry[key]!, `${field}.${key}`, own, issues, keyError) ?? '');
      return {
        kind: 'keys',
        accessKeyId: read('accessKeyId'),
        secretAccessKey: read('secretAccessKey'),
        sessionToken: entry.sessionToken === undefined ? null : read('sessionToken'),
      };
    },
  );
  return { region: namedRegion(entry) ?? defaultRegion, credentials };
}

/** Only a bucket at Amazon has a default, so that a token for another provider is never sent there. */
function amazonSts(endpoint: string, stsRegion: string): string | undefined {
  const domain = /\.(amazonaws\.com(\.cn)?)$/.exec(new URL(endpoint).hostname)?.[1];
  return domain && `https://sts.${stsRegion}.${domain}`;
}

function withWebIdentity(
  entry: DestinationEntry,
  field: string,
  inputs: DestinationInputs,
  collect: ConfigIssueCollector,
): Connection {
  const { env, absolutePath } = inputs;
  const given = entry.webIdentity ?? {};
  // Unlike other variables, these are checked without quoting them: a misplaced value could be the token.
  const variable = (name: string, schema: z.ZodType<string>): string | undefined => {
    const value = env[name] || undefined;
    const message = value && schema.safeParse(value).error?.issues[0]?.message;
    if (message) collect.faults.push({ source: name, field: '', message });
    return value;
  };
  const missing = (key: string, name: string): string => {
    const message = `is required without accessKeyId and secretAccessKey, unless ${name} is set`;
    collect.faults.push({ source: inputs.file!.name, field: `${field}.webIdentity.${key}`, message });
    return '';
  };
  const required = (key: 'roleArn' | 'tokenFile', name: string): string =>
    given[key] ?? variable(name, webIdentityFields[key]) ?? missing(key, name);
  const ownRegion = variable('AWS_REGION', region) ?? variable('AWS_DEFAULT_REGION', region);
  const bucketRegion = namedRegion(entry) ?? ownRegion ?? defaultRegion;
  const stsEndpoint = given.stsEndpoint ?? variable('AWS_ENDPOINT_URL_STS', webIdentityFields.stsEndpoint);
  const ca = given.ca ?? (stsEndpoint === undefined ? undefined : entry.ca);
  const credentials: WebIdentity = {
    kind: 'webIdentity',
    roleArn: required('roleArn', 'AWS_ROLE_ARN'),
    tokenFile: absolutePath(
      required('tokenFile', 'AWS_WEB_IDENTITY_TOKEN_FILE'),
      given.tokenFile === undefined ? 'workingDirectory' : 'file',
    ),
    sessionName:
      given.sessionName ?? variable('AWS_ROLE_SESSION_NAME', webIdentityFields.sessionName) ?? 'zoodeck',
    sts: {
      url:
        stsEndpoint ??
        amazonSts(entry.endpoint, ownRegion ?? bucketRegion) ??
        missing('stsEndpoint', 'AWS_ENDPOINT_URL_STS'),
      ca: pemOf({ ca }, given.ca === undefined ? field : `${field}.webIdentity`, inputs, collect).ca,
    },
  };
  return { region: bucketRegion, credentials };
}

export function destinationsOf(
  inputs: DestinationInputs,
  collect: ConfigIssueCollector,
): BackupDestination[] {
  checkNames(inputs, collect);
  return (inputs.file?.content.backupDestinations ?? []).map((entry, index) => {
    const field = `backupDestinations[${index}]`;
    const { name, bucket } = entry;
    const owned = ownedBy(inputs, [name, entry.endpoint, bucket, entry.pathStyle, entry.webIdentity]);
    const { protocol, host } = new URL(entry.endpoint);
    const prefix = (entry.prefix ?? '').replace(/^\/|\/$/g, '');
    return {
      name,
      url: entry.pathStyle ? `${protocol}//${host}/${bucket}` : `${protocol}//${bucket}.${host}`,
      bucket,
      prefix: prefix === '' ? '' : `${prefix}/`,
      ca: pemOf({ ca: entry.ca }, field, owned, collect).ca,
      ...(entry.accessKeyId === undefined ? withWebIdentity : withKeys)(entry, field, owned, collect),
      encryption: entry.encryption ?? null,
      kmsKeyId: entry.kmsKeyId ?? null,
      timeoutMs: entry.timeoutSeconds * 1_000,
    };
  });
}
