import { isApiError } from '@/lib/api/errors';
import { parseConnectionString } from '@/lib/base/connection-string';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { type ConnectError, connectErrorOf } from './connect-error';
import { emptyDraft, memberUrls, tuningFields, type Draft } from './draft';

/** The fields whose rule the catalogue explains, by the key of that text. */
const ruleKeys = {
  id: 'id',
  labels: 'labels',
  'tls.ca': 'certificate',
  'tls.cert': 'certificate',
  'tls.key': 'tlsKey',
  'tls.servername': 'hostName',
  'ssh.key': 'sshKey',
  'ssh.hostKey': 'hostKey',
  sessionTimeoutMs: 'sessionTimeoutMs',
  juteMaxBuffer: 'juteMaxBuffer',
} as const;

export interface FieldError {
  /** A key below `settings.form.errors`. */
  readonly kind:
    | ('required' | 'invalid' | 'secretAgain' | 'jump' | 'number' | 'range' | 'labels' | 'colon')
    | ('hostNotAllowed' | 'idTaken' | 'bypass' | 'rules.memberUrl')
    | `rules.${(typeof ruleKeys)[keyof typeof ruleKeys]}`
    | `connect.${ConnectError['kind']}`;
  /** The text that the message names. */
  readonly value?: string;
  /** The connection string that the user probably meant. */
  readonly suggestion?: string | undefined;
  /** In English, if the catalogue has no explanation. */
  readonly detail?: string;
}

/** By the path of the field in a request, such as `auth.0.secret`. */
export type FieldErrors = Readonly<Record<string, FieldError>>;

/** Finds the errors that need no server. `stored` lists the secrets that may be left empty. */
export function draftErrors(draft: Draft, stored: readonly string[]): FieldErrors {
  const errors: Record<string, FieldError> = {};
  const check = (field: string, isValid: boolean, kind: FieldError['kind'] = 'required'): void => {
    if (!isValid) errors[field] ??= { kind };
  };
  const connection = parseConnectionString(draft.connect, { isPasted: true });
  check('connect', draft.connect.trim() !== '');
  if (typeof connection === 'string') {
    const error = connectErrorOf(connection);
    errors['connect'] ??= { ...error, kind: `connect.${error.kind}` };
  }
  draft.auth.forEach(({ scheme, user, secret }, index) => {
    if (user === '' && secret === '' && stored.includes(`auth.${index}.secret`)) return;
    check(`auth.${index}.user`, scheme !== 'digest' || user.trim() !== '');
    check(`auth.${index}.user`, !user.includes(':'), 'colon');
    check(`auth.${index}.secret`, secret !== '');
  });
  if (draft.sasl) {
    check('sasl.username', draft['sasl.username'].trim() !== '');
    check('sasl.secret', draft['sasl.secret'] !== '' || stored.includes('sasl.secret'));
  }
  if (draft.ssh) check('ssh.jump', typeof parseSshTarget(draft['ssh.jump'])?.user === 'string', 'jump');
  for (const field of ['sessionTimeoutMs', 'juteMaxBuffer'] as const)
    check(field, /^\d*$/.test(draft[field].trim()), 'number');
  for (const [field, , min, max] of tuningFields) {
    const text = draft[field].trim();
    // A limit that was set in bytes need not be a whole number of MiB.
    const isNumber = (field.endsWith('bytes') ? /^\d+(\.\d+)?$/ : /^\d+$/).test(text);
    if (text !== '' && !(isNumber && min <= Number(text) && Number(text) <= max))
      errors[field] = { kind: 'range', value: `${min}–${max}` };
  }
  const names = draft.labels.filter((pair) => pair.join('').trim() !== '').map(([name]) => name.trim());
  check('labels', !names.includes('') && new Set(names).size === names.length, 'labels');
  return errors;
}

function fieldOf(path: string): string | null {
  if (/^labels\b/.test(path)) return 'labels';
  if (/^auth\.\d+\.secret$/.test(path)) return path;
  return typeof emptyDraft[path as keyof Draft] === 'string' ? path : null;
}

function explained(error: unknown, field: string, detail: string): FieldError {
  if (isApiError(error, 'SECRET_REQUIRED')) return { kind: 'secretAgain' };
  if (isApiError(error, 'HOST_NOT_ALLOWED'))
    return { kind: 'hostNotAllowed', value: String(error.details['host']) };
  if (isApiError(error, 'CLUSTER_EXISTS'))
    return field === 'id' ? { kind: 'idTaken' } : { kind: 'bypass', value: String(error.details['cluster']) };
  if (field === 'adminServer' || field === 'metricsProvider')
    return { kind: 'rules.memberUrl', value: memberUrls[field] };
  if (!Object.hasOwn(ruleKeys, field)) return { kind: 'invalid', detail };
  return { kind: `rules.${ruleKeys[field as keyof typeof ruleKeys]}` };
}

/** Assigns the server's errors to fields. Returns null if one of them belongs to no field. */
export function serverErrors(error: unknown): FieldErrors | null {
  const faults = isApiError(error) ? error.details['faults'] : undefined;
  if (!Array.isArray(faults) || faults.length === 0) return null;
  const errors: Record<string, FieldError> = {};
  for (const fault of faults) {
    const [, path = '', message = ''] = /^(.+?): (.*)$/s.exec(String(fault)) ?? [];
    const field = fieldOf(path);
    if (field === null) return null;
    errors[field] ??= explained(error, field, field === path ? message : String(fault));
  }
  return errors;
}

/** Drops the errors of these fields and of their parts. */
export function withoutFields(errors: FieldErrors, fields: readonly string[]): FieldErrors {
  const isDropped = (path: string): boolean => fields.some((field) => `${path}.`.startsWith(`${field}.`));
  return Object.fromEntries(Object.entries(errors).filter(([path]) => !isDropped(path)));
}
