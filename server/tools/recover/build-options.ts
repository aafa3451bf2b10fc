import { parseZxid } from '@/lib/protocol/zxid';
import type { BuildRequest } from '@/server/recover/build';
import { epochMax } from '@/server/recover/epoch';
import { RecoverError } from '@/server/recover/error';
import { zooCfgText } from '@/server/source/find';
import { configuredMembers } from '@/server/source/members';
import { shortened, type Point } from '@/server/source/source';

const membersDefault = 3;
const membersMax = 255;
const idDigitsMax = 15;
const timePattern =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?(Z|[+-]\d\d(?::?\d\d)?)?$/i;

function refuse(option: string, rule: string, text: string): never {
  throw new RecoverError('arguments', `${option} must be ${rule}. It is ${JSON.stringify(shortened(text))}.`);
}

export function pointOf(text: string): Point {
  const zxid = parseZxid(text);
  if (zxid !== null && zxid > 0n) return { zxid };
  const [, day, minute, second = '00', fraction = '', zone] = timePattern.exec(text) ?? [];
  const local = `${day}T${minute}:${second}.${fraction.padEnd(3, '0').slice(0, 3)}`;
  // Date.parse turns 30 February into a day in March.
  if (new Date(`${local}Z`).toJSON() !== `${local}Z`)
    refuse('--at', 'a zxid such as 0x100000007, or a time such as 2026-01-31T14:02:00Z', text);
  const offset = zone
    ?.toUpperCase()
    .replace(/^(.\d\d):?(\d\d)?$/, (_, hours, minutes = '00') => `${hours}:${minutes}`);
  const timeMs = offset === undefined ? NaN : Date.parse(local + offset);
  return Number.isNaN(timeMs)
    ? refuse('--at', 'a time with its zone: Z for UTC, or an offset such as +01:00', text)
    : { timeMs };
}

export function epochFrom(text: string): number {
  const epoch = /^(\d{1,10}|0x[0-9a-f]{1,8})$/i.test(text) ? Number(text) : 0;
  return epoch > 0 && epoch <= epochMax
    ? epoch
    : refuse('--epoch', `a whole number from 1 to ${epochMax}`, text);
}

export function idsOf(members: string | undefined, ids: string | undefined): number[] {
  const count = members === undefined ? membersDefault : /^\d{1,3}$/.test(members) ? Number(members) : 0;
  if (count < 1 || count > membersMax) refuse('--members', `a number from 1 to ${membersMax}`, members!);
  if (ids === undefined) return Array.from({ length: count }, (_, index) => index + 1);
  const list = ids.split(',').map((id) => (/^\d{1,15}$/.test(id.trim()) ? Number(id) : NaN));
  if (list.some(Number.isNaN) || new Set(list).size < list.length || list.length > membersMax)
    refuse('--ids', `up to ${membersMax} different server ids, such as 1,2,5`, ids);
  if (members !== undefined && count !== list.length) refuse('--ids', `${count} ids, as --members says`, ids);
  return list;
}

/** Without options, the members are those of the source, including its observers. */
export function membersOf(
  source: string,
  { members, ids }: { readonly members?: string; readonly ids?: string },
): Pick<BuildRequest, 'ids' | 'areIdsGuessed'> {
  if (members !== undefined || ids !== undefined) return { ids: idsOf(members, ids) };
  const text = zooCfgText(source);
  const listed = text === null ? [] : configuredMembers(text, source).map(({ id }) => id);
  if (listed.length === 0) return { ids: idsOf(undefined, undefined), areIdsGuessed: true };
  const long = listed.find((id) => id.length > idDigitsMax);
  if (long !== undefined) refuse(`A server id in ${source}`, `at most ${idDigitsMax} digits long`, long);
  return { ids: [...new Set(listed)].map(Number).sort((a, b) => a - b) };
}
