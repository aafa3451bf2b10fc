import { ByteReader } from '../byte-reader';
import type { Plain } from '../plain';
import { ValueFormatError } from '../decoded-value';
import { readUtf } from './blocks';

/** All `java.time` values are serialized by the class `Ser`: a type byte, then the fields. They are shown as in Java. */

const kinds: Readonly<Record<number, (reader: ByteReader) => Plain>> = {
  1: (reader) => duration(reader.i64(), reader.i32()),
  2: (reader) => instant(reader.i64(), reader.i32()),
  3: date,
  4: time,
  5: dateTime,
  6: (reader) => {
    const local = dateTime(reader);
    const offset = zoneOffset(reader);
    const zone = readTime(reader);
    return `${local}${offset}${zone === offset ? '' : `[${String(zone)}]`}`;
  },
  7: readUtf,
  8: zoneOffset,
  9: (reader) => time(reader) + zoneOffset(reader),
  10: (reader) => dateTime(reader) + zoneOffset(reader),
  11: (reader) => reader.i32(),
  12: (reader) => `${year(reader.i32()).replace('+', '')}-${pad2(reader.i8())}`,
  13: (reader) => `--${pad2(reader.i8())}-${pad2(reader.i8())}`,
  14: (reader) => period(reader.i32(), reader.i32(), reader.i32()),
};

export function readTime(reader: ByteReader): Plain {
  const read = kinds[reader.u8()];
  if (read === undefined) throw new ValueFormatError('no time');
  return read(reader);
}

export function timeIn(bytes: Uint8Array): Plain {
  return readTime(new ByteReader(bytes));
}

function pad2(number: number): string {
  return String(number).padStart(2, '0');
}

function year(number: number): string {
  const digits = String(Math.abs(number)).padStart(4, '0');
  return `${number < 0 ? '-' : number > 9999 ? '+' : ''}${digits}`;
}

function date(reader: ByteReader): string {
  return `${year(reader.i32())}-${pad2(reader.i8())}-${pad2(reader.i8())}`;
}

/** Formats nanoseconds with three, six or nine digits, as needed. */
export function fraction(nanos: number): string {
  if (nanos === 0) return '';
  return `.${String(nanos)
    .padStart(9, '0')
    .replace(/(?:000){1,2}$/, '')}`;
}

/** The last part that is not 0 is written as its complement. */
function time(reader: ByteReader): string {
  const parts: number[] = [];
  while (parts.length < 3) {
    const part = reader.i8();
    parts.push(part < 0 ? ~part : part);
    if (part < 0) return clock(parts, 0);
  }
  return clock(parts, reader.i32());
}

function clock([hour = 0, minute = 0, second = 0]: readonly number[], nanos: number): string {
  const seconds = second === 0 && nanos === 0 ? '' : `:${pad2(second)}${fraction(nanos)}`;
  return `${pad2(hour)}:${pad2(minute)}${seconds}`;
}

function dateTime(reader: ByteReader): string {
  return `${date(reader)}T${time(reader)}`;
}

/** The offset is in quarter hours, or 127 followed by seconds. */
function zoneOffset(reader: ByteReader): string {
  const short = reader.i8();
  const total = short === 127 ? reader.i32() : short * 900;
  if (total === 0) return 'Z';
  const size = Math.abs(total);
  const seconds = size % 60 === 0 ? '' : `:${pad2(size % 60)}`;
  return `${total < 0 ? '-' : '+'}${pad2(Math.floor(size / 3600))}:${pad2(Math.floor(size / 60) % 60)}${seconds}`;
}

const daySeconds = 86_400;

function instant(seconds: bigint, nanos: number): string {
  const rest = Number(((seconds % 86_400n) + 86_400n) % 86_400n);
  const days = Number((seconds - BigInt(rest)) / 86_400n);
  if (Math.abs(days) > 366_000_000_000 || nanos < 0) throw new ValueFormatError('no time');
  const hour = Math.floor(rest / 3600);
  const minute = Math.floor(rest / 60) % 60;
  const second = rest % 60;
  return `${dateOfDay(days)}T${pad2(hour)}:${pad2(minute)}:${pad2(second)}${fraction(nanos)}Z`;
}

/** Formats days since 1970. The calendar repeats every 400 years, which covers dates beyond JavaScript's range. */
function dateOfDay(days: number): string {
  const cycleDays = 146_097;
  const cycles = Math.floor(days / cycleDays);
  const inCycle = new Date((days - cycles * cycleDays) * daySeconds * 1000);
  const month = inCycle.getUTCMonth() + 1;
  const day = inCycle.getUTCDate();
  return `${year(inCycle.getUTCFullYear() + 400 * cycles)}-${pad2(month)}-${pad2(day)}`;
}

function period(years: number, months: number, days: number): string {
  const parts = [
    [years, 'Y'],
    [months, 'M'],
    [days, 'D'],
  ] as const;
  return `P${parts.map(([count, unit]) => (count === 0 ? '' : `${count}${unit}`)).join('') || '0D'}`;
}

function duration(seconds: bigint, nanos: number): string {
  if (nanos < 0) throw new ValueFormatError('no time');
  const total = seconds * 1_000_000_000n + BigInt(nanos);
  const size = total < 0n ? -total : total;
  const sign = total < 0n ? '-' : '';
  const whole = size / 1_000_000_000n;
  const part = String(size % 1_000_000_000n)
    .padStart(9, '0')
    .replace(/0+$/, '');
  const hours = whole / 3600n;
  const minutes = (whole / 60n) % 60n;
  const rest = `${whole % 60n}${part === '' ? '' : `.${part}`}`;
  const shown = [
    hours === 0n ? '' : `${sign}${hours}H`,
    minutes === 0n ? '' : `${sign}${minutes}M`,
    rest === '0' ? '' : `${sign}${rest}S`,
  ].join('');
  return `PT${shown || '0S'}`;
}
