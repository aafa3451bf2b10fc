import { presets, type PresetName } from '@/lib/api/acl-rules';
import type { CreateMode, CreateNodeRequest } from '@/lib/api/znodes';
import { joinPath, pathError } from '@/lib/protocol/path';
import { encodeText, noBytes, parseBase64, parseHex, toBase64, type Parsed } from '@/lib/data/values/bytes';
import { ttlMsMax } from '@/lib/api/limits';

export const dataNotations = ['null', 'text', 'hex', 'base64'] as const;
export type DataNotation = (typeof dataNotations)[number];

const unitMs = {
  milliseconds: 1,
  seconds: 1_000,
  minutes: 60_000,
  hours: 3_600_000,
  days: 86_400_000,
} as const;
export type TtlUnit = keyof typeof unitMs;
export const ttlUnits = Object.keys(unitMs) as readonly TtlUnit[];

export interface CreateForm {
  readonly name: string;
  readonly mode: CreateMode;
  readonly ttl: string;
  readonly ttlUnit: TtlUnit;
  readonly notation: DataNotation;
  readonly data: string;
  readonly preset: PresetName;
}

export const emptyForm: CreateForm = {
  name: '',
  mode: 'persistent',
  ttl: '1',
  ttlUnit: 'minutes',
  notation: 'text',
  data: '',
  preset: 'open',
};

/** Returns the largest valid TTL as a whole number of `unit`. */
export function ttlMax(unit: TtlUnit): number {
  return Math.floor(ttlMsMax / unitMs[unit]);
}

export function isSequential(mode: CreateMode): boolean {
  return mode.includes('Sequential');
}

export function isEphemeral(mode: CreateMode): boolean {
  return mode.startsWith('ephemeral');
}

export function hasTtl(mode: CreateMode): boolean {
  return mode.endsWith('Ttl');
}

/** A sequential znode may have an empty name. */
export function targetPath(parent: string, form: CreateForm): string {
  return joinPath(parent, form.name);
}

export interface CreateFormErrors {
  readonly name: 'empty' | 'path' | null;
  readonly ttl: boolean;
  readonly data: { readonly notation: 'hex' | 'base64'; readonly at: number } | null;
}

export function validateCreateForm(parent: string, form: CreateForm): CreateFormErrors {
  const sequential = isSequential(form.mode);
  // ZooKeeper appends ten digits to a sequential name, so validate the path with them.
  const path = `${targetPath(parent, form)}${sequential ? '0000000000' : ''}`;
  const ttl = Number(form.ttl);
  const parsed = dataOf(form);
  return {
    name: form.name === '' && !sequential ? 'empty' : pathError(path) === null ? null : 'path',
    ttl: hasTtl(form.mode) && !(/^\d+$/.test(form.ttl) && ttl >= 1 && ttl <= ttlMax(form.ttlUnit)),
    data:
      parsed !== null && 'faultAt' in parsed
        ? { notation: form.notation === 'hex' ? 'hex' : 'base64', at: parsed.faultAt }
        : null,
  };
}

export function isValid(faults: CreateFormErrors): boolean {
  return faults.name === null && !faults.ttl && faults.data === null;
}

/** Returns null for ZooKeeper's null data. */
function dataOf(form: CreateForm): Parsed | null {
  switch (form.notation) {
    case 'null':
      return null;
    case 'text':
      return { bytes: encodeText(form.data) };
    case 'hex':
      return parseHex(form.data);
    case 'base64':
      return parseBase64(form.data);
  }
}

/** The form must be valid. */
export function requestOf(parent: string, form: CreateForm, parents: boolean): CreateNodeRequest {
  const parsed = dataOf(form);
  const bytes = parsed === null ? null : 'bytes' in parsed ? parsed.bytes : noBytes;
  return {
    path: targetPath(parent, form),
    data: bytes === null ? null : toBase64(bytes),
    mode: form.mode,
    ttlMs: hasTtl(form.mode) ? Number(form.ttl) * unitMs[form.ttlUnit] : null,
    acl: presets[form.preset].map((entry) => ({ ...entry, permissions: [...entry.permissions] })),
    parents,
  };
}
