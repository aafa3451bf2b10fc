import { isPlaceholder } from '@/lib/base/placeholder';
import { passwordIn, tokenIn } from '@/lib/base/secret-text';
import type { ConfigIssueCollector } from './collector';
import type { ClusterEntry } from './file-schema';
import { Secret } from './secret';
import { type MemoryInputs, readOrKeep, replacesSecret } from './secret-memory';
import type { ClusterCredential, ClusterSasl, PrometheusSettings } from './settings';

const secretBytesMax = 65_536;

export interface SecretInputs extends MemoryInputs {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly file: { readonly name: string } | null;
}

interface SecretReference {
  readonly secretEnv?: string | undefined;
  readonly secretFile?: string | undefined;
  readonly scheme?: string | undefined;
  readonly username?: string | undefined;
}

/**
 * Returns the text of a referenced secret. If it is missing or invalid, records an error and returns null. `validate` is
 * for a token, a URL or a key. Any other secret is a password.
 */
export function secretOf(
  entry: SecretReference,
  field: string,
  inputs: SecretInputs,
  collect: ConfigIssueCollector,
  validate?: (text: string) => string | null,
): string | null {
  const reference = [entry.secretEnv, entry.secretFile, entry.scheme, entry.username];
  const isReplacement = replacesSecret({ field, reference }, inputs);
  return readOrKeep({ field, reference }, inputs, collect, (own, issues) =>
    readSecret({ ...entry, isReplacement }, field, own, issues, validate),
  );
}

function readSecret(
  reference: SecretReference & { readonly isReplacement: boolean },
  field: string,
  inputs: SecretInputs,
  collect: ConfigIssueCollector,
  validate: ((text: string) => string | null) | undefined,
): string | null {
  const source = inputs.file?.name ?? '';
  const name = reference.secretEnv !== undefined ? 'secretEnv' : 'secretFile';
  const addError = (message: string): null => {
    collect.faults.push({ source, field: `${field}.${name}`, message });
    return null;
  };
  const addMissing = (message: string, file: string | null = null): null => {
    collect.addMissing({ source, field: `${field}.${name}`, message }, file);
    return null;
  };
  let text: string | null;
  if (reference.secretEnv !== undefined) {
    text = inputs.env[reference.secretEnv] ?? null;
    if (text === null || text === '') return addMissing(`the variable ${reference.secretEnv} is not set`);
  } else {
    const path = reference.secretFile ?? '';
    text = collect.attempt(source, `${field}.secretFile`, path, () => inputs.readText(path));
    if (text === null) return null;
    const found = validate === undefined ? passwordIn(text, 'secretEnv') : { secret: tokenIn(text) };
    if ('fault' in found) return addError(`${path} ${found.fault}`);
    text = found.secret;
    // A missing secret disables its cluster. One that works is not given up for an empty file.
    if (text === '')
      return reference.isReplacement ? addError(`${path} is empty`) : addMissing(`${path} is empty`, path);
  }
  if (Buffer.byteLength(text) > secretBytesMax) return addError(`is longer than ${secretBytesMax} bytes`);
  if (isPlaceholder(text)) return addError('contains a placeholder such as ${NAME} that was not expanded');
  const error = validate?.(text) ?? null;
  return error === null ? text : addError(error);
}

const oneLineError = (text: string): string | null =>
  /[\r\n]/.test(text.trim()) ? 'must be a bearer token on one line' : null;

export function prometheusOf(
  entry: ClusterEntry,
  index: number,
  inputs: SecretInputs,
  collect: ConfigIssueCollector,
): PrometheusSettings | null {
  if (entry.prometheus === undefined) return null;
  const { scheme, secretEnv, secretFile, ...settings } = entry.prometheus;
  const reference = { secretEnv, secretFile };
  const validate = scheme === 'bearer' ? oneLineError : undefined;
  const secret =
    secretEnv === undefined && secretFile === undefined
      ? null
      : secretOf(reference, `clusters[${index}].prometheus`, inputs, collect, validate);
  const header = (text: string) =>
    scheme === 'bearer' ? `Bearer ${text}` : `Basic ${Buffer.from(text, 'utf8').toString('base64')}`;
  const authorization = secret === null ? null : new Secret(header(secret));
  return { ...settings, authorization };
}

export function passwordOf(
  entry: { readonly username: string } & SecretReference,
  field: string,
  inputs: SecretInputs,
  collect: ConfigIssueCollector,
): ClusterSasl | null {
  const password = secretOf(entry, field, inputs, collect);
  return password === null ? null : { username: entry.username, password: new Secret(password) };
}

export function saslOf(
  { sasl }: ClusterEntry,
  index: number,
  inputs: SecretInputs,
  collect: ConfigIssueCollector,
): ClusterSasl | null {
  return sasl === undefined ? null : passwordOf(sasl, `clusters[${index}].sasl`, inputs, collect);
}

export function credentialsOf(
  entry: ClusterEntry,
  index: number,
  inputs: SecretInputs,
  collect: ConfigIssueCollector,
): ClusterCredential[] {
  return entry.auth.flatMap((reference, at) => {
    const field = `clusters[${index}].auth[${at}]`;
    const text = secretOf(reference, field, inputs, collect);
    if (text === null) return [];
    if (reference.scheme === 'digest' && !/^[^:]+:/.test(text)) {
      const name = reference.secretEnv !== undefined ? 'secretEnv' : 'secretFile';
      const message = 'a digest credential must read user:password';
      collect.faults.push({ source: inputs.file?.name ?? '', field: `${field}.${name}`, message });
      return [];
    }
    return [{ scheme: reference.scheme, secret: new Secret(text) }];
  });
}
