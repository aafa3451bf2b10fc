import { isApiError } from '@/lib/api/errors';
import { parseConnectionString } from '@/lib/base/connection-string';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { emptyDraft, type Draft } from './draft';

export interface FieldError {
  readonly kind: 'required' | 'invalid' | 'secretAgain' | 'connect' | 'jump' | 'number' | 'labels' | 'colon';
  /** In English. */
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
  if (typeof connection === 'string') errors['connect'] ??= { kind: 'connect', detail: connection };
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
  const names = draft.labels.filter((pair) => pair.join('').trim() !== '').map(([name]) => name.trim());
  check('labels', !names.includes('') && new Set(names).size === names.length, 'labels');
  return errors;
}

function fieldOf(path: string): string | null {
  if (/^labels\b/.test(path)) return 'labels';
  if (/^auth\.\d+\.secret$/.test(path)) return path;
  return typeof emptyDraft[path as keyof Draft] === 'string' ? path : null;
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
    const detail = field === path ? message : String(fault);
    errors[field] ??= isApiError(error, 'SECRET_REQUIRED')
      ? { kind: 'secretAgain' }
      : { kind: 'invalid', detail };
  }
  return errors;
}

/** Drops the errors of these fields and of their parts. */
export function withoutFields(errors: FieldErrors, fields: readonly string[]): FieldErrors {
  const isDropped = (path: string): boolean => fields.some((field) => `${path}.`.startsWith(`${field}.`));
  return Object.fromEntries(Object.entries(errors).filter(([path]) => !isDropped(path)));
}
