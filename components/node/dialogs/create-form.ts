import { presetNames, presets, type PresetName } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { CreateMode, CreateNodeRequest, ParentAcl } from '@/lib/api/znodes';
import type { TextCodec } from '@/lib/data/values/text-codec';
import { joinPath, parentPath, pathError } from '@/lib/protocol/path';
import { noBytes, parseBase64, parseHex, toBase64, type Parsed } from '@/lib/data/values/bytes';
import { intendedShape, type Shape } from '@/lib/data/formats/shape';
import { ttlMsMax } from '@/lib/api/limits';
import { createModes } from '@/lib/queries/create-modes';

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

export type AclChoice = 'parent' | PresetName;

export interface CreateForm {
  readonly name: string;
  readonly mode: CreateMode;
  readonly ttl: string;
  readonly ttlUnit: TtlUnit;
  readonly notation: DataNotation;
  readonly data: string;
  /** Null until the user chooses. */
  readonly acl: AclChoice | null;
  readonly reason: string;
  /** The value was typed for a masked path. It stays a secret when the name changes. */
  readonly wasMasked: boolean;
}

export const emptyForm: CreateForm = {
  name: '',
  mode: 'persistent',
  ttl: '1',
  ttlUnit: 'minutes',
  notation: 'text',
  data: '',
  acl: null,
  reason: '',
  wasMasked: false,
};

export function isCreateForm(stored: unknown): stored is CreateForm {
  const form = stored as CreateForm;
  return (
    [form.name, form.ttl, form.data, form.reason].every((text) => typeof text === 'string') &&
    createModes.includes(form.mode) &&
    ttlUnits.includes(form.ttlUnit) &&
    dataNotations.includes(form.notation) &&
    [null, 'parent', ...presetNames].includes(form.acl)
  );
}

export const unknownAcl: ParentAcl = { state: 'unknown', acl: null };

/** Returns the user's choice or the default. Null means that the user has to choose. */
export function aclChoiceOf(chosen: AclChoice | null, parent = unknownAcl): AclChoice | null {
  if (chosen === null) return parent.state === 'usable' ? 'parent' : null;
  return chosen === 'parent' && parent.acl === null ? null : chosen;
}

export function aclOf(chosen: AclChoice | null, parent = unknownAcl): readonly AclEntry[] | null {
  const choice = aclChoiceOf(chosen, parent);
  return choice === 'parent' ? parent.acl : choice && presets[choice];
}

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

/** Returns the path with the ten digits that ZooKeeper appends to a sequential name, or null if it is not valid. */
export function lookupPath(parent: string, form: CreateForm): string | null {
  const name = `${form.name}${isSequential(form.mode) ? '0000000000' : ''}`;
  const path = joinPath(parent, name);
  return name !== '' && pathError(path) === null ? path : null;
}

/** Returns the nearest ancestor that exists. `missing` lists the others from the top down. */
export const ancestorOf = (path: string, missing: readonly string[]): string =>
  parentPath(missing[0] ?? path);

const shapesByExtension = [
  [/\.json$/i, 'json'],
  [/\.ya?ml$/i, 'yaml'],
  [/\.xml$/i, 'xml'],
  [/\.properties$/i, 'properties'],
] as const;

/** A plain setting can be named like a file, such as `mapper.xml`. Its value is then one word without brackets or quotes. */
const looksLikeSetting = (text: string): boolean => /^[^\s<[{"]+$/.test(text.trim());

/** Returns the syntax of the value: that of the name's extension, or else what the text looks like. */
export function shapeOfForm({ name, notation, data }: CreateForm): Shape {
  if (notation !== 'text') return 'text';
  const named = shapesByExtension.find(([extension]) => extension.test(name))?.[1];
  const shape = named === undefined || looksLikeSetting(data) ? intendedShape(data) : named;
  return shape === 'hex' ? 'text' : shape;
}

export interface CreateFormErrors {
  readonly name: 'empty' | 'path' | null;
  readonly ttl: boolean;
  readonly data: { readonly notation: 'hex' | 'base64'; readonly at: number } | null;
}

export function validateCreateForm(parent: string, form: CreateForm): CreateFormErrors {
  const sequential = isSequential(form.mode);
  const ttl = Number(form.ttl);
  const parsed = parsedBytesOf(form);
  return {
    name: form.name === '' && !sequential ? 'empty' : lookupPath(parent, form) === null ? 'path' : null,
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

/** Returns null for text, and for ZooKeeper's null data. */
function parsedBytesOf({ notation, data }: CreateForm): Parsed | null {
  return notation === 'hex' ? parseHex(data) : notation === 'base64' ? parseBase64(data) : null;
}

export const lackedIn = ({ notation, data }: CreateForm, codec: TextCodec): string | null =>
  notation === 'text' ? codec.lacked(data) : null;

/** The form must be valid, and the encoding must have all characters of its text. */
export function createRequestOf(
  parent: string,
  form: CreateForm,
  parents: boolean,
  acl: readonly AclEntry[],
  codec: TextCodec,
): CreateNodeRequest {
  const parsed = parsedBytesOf(form) ?? { bytes: form.notation === 'text' ? codec.encode(form.data)! : null };
  const bytes = 'bytes' in parsed ? parsed.bytes : noBytes;
  return {
    path: targetPath(parent, form),
    data: bytes === null ? null : toBase64(bytes),
    mode: form.mode,
    ttlMs: hasTtl(form.mode) ? Number(form.ttl) * unitMs[form.ttlUnit] : null,
    acl: acl.map((entry) => ({ ...entry, permissions: [...entry.permissions] })),
    parents,
  };
}
