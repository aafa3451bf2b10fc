import { z } from 'zod';
import { certainty } from '@/lib/api/certainty';
import { aclEntry, base64, hexId, znodePath, type AclEntry } from '@/lib/api/common';
import { sequenceMax } from '@/lib/base/sequence-numbers';
import { anchor } from '@/lib/data/backup/anchors';
import { BackupError } from '@/lib/data/backup/error';
import { requireLinePath } from '@/lib/data/backup/line-path';
import { readLineBatches, type Chunks } from '@/lib/data/backup/text-lines';
import { utf8TextOf } from './value-text';

/**
 * The plan file format: JSON lines that can be reviewed and run later. docs/use/compare.md describes it.
 *
 *   {"format":"zoodeck-plan","version":1,"cluster":"prod","root":"/app","at":"2026-01-31T12:00:00.000Z"}
 *   {"op":"create","path":"/db/host","text":"db1","acl":[…]}                 parents first
 *   {"op":"counter","path":"/queue","next":10}                               the next sequential child's number
 *   {"op":"set","path":"/db","text":"x=1","version":3,"czxid":"0x1c"}        binary values are base64 in `data`
 *   {"op":"acl","path":"/db","acl":[…],"version":0,"czxid":"0x1c"}
 *   {"op":"delete","path":"/old","version":0,"aversion":0,"czxid":"0x1d"}    children first
 *   {"end":true}
 *
 * Paths are relative to the root. A reviewer can remove a line to skip that change.
 */

const planHead = z.object({
  format: z.literal('zoodeck-plan'),
  version: z.literal(1),
  /** The target: the console's id for it, or its members if zkData made the plan. */
  cluster: z.string().default(''),
  /** A znode by which zkData recognizes the target at any address. */
  anchor: anchor.optional(),
  root: znodePath,
  at: z.string().default(''),
  /** Set if the plan was made from a history that may be incomplete. */
  certainty: certainty.optional(),
});
export type PlanHead = z.infer<typeof planHead>;

const value = { text: z.string().optional(), data: base64.nullable().optional() };
const seen = { version: z.int(), czxid: hexId };
const acl = z.array(aclEntry).min(1);
const planLine = z.discriminatedUnion('op', [
  z.strictObject({
    op: z.literal('create'),
    path: z.string(),
    acl,
    ...value,
    ttlMs: z.int().positive().optional(),
    container: z.literal(true).optional(),
  }),
  z.strictObject({ op: z.literal('counter'), path: z.string(), next: z.int().min(1).max(sequenceMax) }),
  z.strictObject({ op: z.literal('set'), path: z.string(), ...value, ...seen }),
  z.strictObject({ op: z.literal('acl'), path: z.string(), acl, ...seen }),
  z.strictObject({ op: z.literal('delete'), path: z.string(), ...seen, aversion: z.int().optional() }),
]);
export type PlanLine = z.infer<typeof planLine>;
type ChangeLine = Exclude<PlanLine, { op: 'counter' }>;
const planEnd = z.strictObject({ end: z.literal(true) });

export const planHeadLine = (head: Omit<PlanHead, 'format' | 'version'>): string =>
  `${JSON.stringify({ format: 'zoodeck-plan', version: 1, ...head })}\n`;
export const planEndLine = `${JSON.stringify({ end: true })}\n`;

/** Uses `text` for readable values, so that people can review them, and base64 for others. */
function valueFields(data: Buffer | null): Pick<PlanLine & { op: 'set' }, 'text' | 'data'> {
  const text = data === null ? null : utf8TextOf(data);
  // oxlint-disable-next-line no-control-regex -- people cannot read these characters
  if (data === null || text === null || /[\0-\x08\x0e-\x1f\x7f]/.test(text))
    return { data: data && data.toString('base64') };
  return { text };
}

export interface PlannedLine {
  readonly op: ChangeLine['op'];
  /** Relative to the root of the plan. */
  readonly path: string;
  readonly data?: Buffer | null;
  readonly acl?: readonly AclEntry[];
  readonly version?: number;
  /** Only for a delete. Plans of earlier releases do not have it. */
  readonly aversion?: number;
  readonly czxid?: string;
  readonly ttlMs?: number;
  readonly container?: true;
}

export function planLineText({ op, path, data, ...more }: PlannedLine): string {
  const encodedValue = op === 'create' || op === 'set' ? valueFields(data ?? null) : {};
  return `${JSON.stringify({ op, path, ...encodedValue, ...more })}\n`;
}

export type CounterLine = PlanLine & { readonly op: 'counter' };

export const counterLineText = (path: string, next: number): string =>
  `${JSON.stringify({ op: 'counter', path, next })}\n`;

export function plannedOf(line: PlanLine): PlannedLine | CounterLine {
  if (line.op === 'counter' || line.op === 'acl' || line.op === 'delete') return line;
  const { text, data = null, ...more } = line;
  return {
    ...more,
    data: text === undefined ? (data === null ? null : Buffer.from(data, 'base64')) : Buffer.from(text),
  };
}

function parsedLine<Line>(schema: z.ZodType<Line>, text: string, line: number): Line {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new BackupError('it is not a JSON object', line);
  }
  const result = schema.safeParse(json);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  throw new BackupError(`${issue?.path.join('.') || 'it'} is not valid for a plan: ${issue?.message}`, line);
}

/** Returns the header of a plan, or null for any other file. */
export async function planHeadOf(file: Chunks): Promise<PlanHead | null> {
  try {
    for await (const lines of readLineBatches(file)) {
      const first = lines.find((line) => line.trim() !== '');
      if (first !== undefined) return planHead.safeParse(JSON.parse(first)).data ?? null;
    }
  } catch {
    // The file has another format.
  }
  return null;
}

/** Yields the lines of a plan in order. Throws a BackupError if a line is invalid or the end is missing. */
export async function* planLines(file: Chunks): AsyncGenerator<readonly PlanLine[]> {
  let line = 0;
  let hasHead = false;
  let hasEnded = false;
  for await (const batch of readLineBatches(file)) {
    const found: PlanLine[] = [];
    for (const text of batch) {
      line += 1;
      if (text.trim() === '') continue;
      if (hasEnded) throw new BackupError('there is unexpected text after the end', line);
      if (!hasHead) hasHead = parsedLine(planHead, text, line).version === 1;
      else {
        const one = parsedLine(z.union([planEnd, planLine]), text, line);
        if ('end' in one) hasEnded = true;
        else found.push({ ...one, path: requireLinePath(one.path, line) });
      }
    }
    yield found;
  }
  if (!hasEnded) throw new BackupError('its end is missing: it was cut off');
}
