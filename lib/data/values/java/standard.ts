import { ByteReader } from '../byte-reader';
import { Digits, Entries, entriesOf, wholeNumber, type Plain } from '../plain';
import { ValueFormatError } from '../decoded-value';
import { inet4Text, inet6Text, localeText, socketText, urlText } from './addresses';
import { Block, shownPart, type Part } from './object';
import { fraction, timeIn } from './time';

/** Renders standard Java classes as their logical values instead of their fields. */

export interface Written {
  readonly fields: ReadonlyMap<string, Plain>;
  readonly own: readonly Part[];
}
type Render = (written: Written) => Plain;

const field =
  (name: string): Render =>
  ({ fields }) =>
    fields.get(name) ?? null;

/** Returns the parts after the size, which is written as block data. */
function elementsOf({ own }: Written): Plain[] {
  return own.slice(own.findIndex((part) => part instanceof Block) + 1).map(shownPart);
}

/** For classes that write no size and end with null. */
const upToNull: Render = ({ own }) => own.slice(0, -1).map(shownPart);

function pairs(parts: readonly Plain[]): Plain {
  const entries: (readonly [Plain, Plain])[] = [];
  for (let index = 0; index + 1 < parts.length; index += 2) entries.push([parts[index]!, parts[index + 1]!]);
  return entriesOf(entries);
}

const mapEntries: Render = (written) => pairs(elementsOf(written));

function listField({ fields }: Written, name: string): readonly Plain[] {
  const list = fields.get(name);
  if (!Array.isArray(list)) throw new ValueFormatError('no list');
  return list as readonly Plain[];
}

function numberField({ fields }: Written, name: string): number {
  const number = fields.get(name);
  if (typeof number !== 'number') throw new ValueFormatError('no number');
  return number;
}

/** Tag 1 is a list, 2 a set, 3 a map and 4 a list that may hold null. */
const ofImmutable: Render = (written) =>
  (numberField(written, 'tag') & 0xff) === 3 ? mapEntries(written) : elementsOf(written);

const ringBuffer: Render = (written) => {
  const items = listField(written, 'items');
  const from = numberField(written, 'takeIndex');
  return Array.from(
    { length: Math.min(numberField(written, 'count'), items.length) },
    (_, index) => items[(from + index) % items.length]!,
  );
};

const bitsSet: Render = (written) =>
  listField(written, 'bits').flatMap((word, place) =>
    Array.from({ length: 64 }, (_, bit) => 64 * place + bit).filter(
      (index) => ((BigInt(word as number | bigint) >> BigInt(index % 64)) & 1n) === 1n,
    ),
  );

const copies: Render = (written) => {
  const count = numberField(written, 'n');
  if (count > 10_000) throw new ValueFormatError('too many copies');
  return Array.from({ length: count }, () => written.fields.get('element') ?? null);
};

/** Numbers with many thousands of digits are slow to format. */
const magnitudeBytesMax = 4096;

const bigInteger: Render = ({ fields }) => {
  const magnitude = fields.get('magnitude');
  if (!(magnitude instanceof Uint8Array) || magnitude.length > magnitudeBytesMax)
    throw new ValueFormatError('no number');
  const size = magnitude.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return wholeNumber(fields.get('signum') === -1 ? -size : size);
};

/** Like BigDecimal.toString: all digits, with an exponent for very large and very small numbers. */
const bigDecimal: Render = (written) => {
  const value = written.fields.get('intVal');
  const scale = numberField(written, 'scale');
  if (typeof value !== 'bigint' && typeof value !== 'number') throw new ValueFormatError('no number');
  const digits = String(value).replace('-', '');
  const sign = value < 0 ? '-' : '';
  const exponent = digits.length - 1 - scale;
  if (scale === 0) return new Digits(sign + digits);
  if (scale > 0 && exponent >= -6) {
    const padded = digits.padStart(scale + 1, '0');
    return new Digits(`${sign}${padded.slice(0, -scale)}.${padded.slice(-scale)}`);
  }
  const rest = digits.length === 1 ? '' : `.${digits.slice(1)}`;
  return new Digits(
    `${sign}${digits[0]}${rest}${exponent === 0 ? '' : `E${exponent > 0 ? '+' : ''}${exponent}`}`,
  );
};

const uuid: Render = ({ fields }) => {
  const half = (name: string): string =>
    BigInt.asUintN(64, BigInt(fields.get(name) as number | bigint))
      .toString(16)
      .padStart(16, '0');
  const digits = half('mostSigBits') + half('leastSigBits');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
};

function blockOf({ own }: Written): Uint8Array {
  const [first] = own;
  if (!(first instanceof Block)) throw new ValueFormatError('no bytes');
  return first.bytes;
}

function isoTime(milliseconds: number): string {
  const time = new Date(milliseconds);
  if (Number.isNaN(time.getTime())) throw new ValueFormatError('no time');
  return time.toISOString();
}

const date: Render = (written) => isoTime(Number(new ByteReader(blockOf(written)).i64()));

const timestamp: Render = (written) =>
  String(date(written)).replace(/\.\d+Z$/, `${fraction(numberField(written, 'nanos'))}Z`);

const calendar: Render = ({ fields }) =>
  new Map<string, Plain>([
    ['time', isoTime(Number(fields.get('time')))],
    ['zone', fields.get('zone') ?? null],
  ]);

const properties: Render = (written) => {
  const defaults = written.fields.get('defaults') ?? null;
  const entries = mapEntries(written);
  return defaults === null
    ? entries
    : new Map([
        ['defaults', defaults],
        ['entries', entries],
      ]);
};

const traceElement: Render = ({ fields }) => {
  const file = fields.get('fileName');
  const line = fields.get('lineNumber');
  const place =
    line === -2
      ? 'Native Method'
      : typeof file !== 'string'
        ? 'Unknown Source'
        : Number(line) < 0
          ? file
          : `${file}:${String(line)}`;
  return `${String(fields.get('declaringClass'))}.${String(fields.get('methodName'))}(${place})`;
};

const oneEntry: Render = ({ fields }) => {
  const key = fields.get('key') ?? fields.get('k');
  const value = fields.get('value') ?? fields.get('v');
  return entriesOf([[key ?? null, value ?? null]]);
};

/** The serialized form of Guava's immutable maps. */
const guavaMap: Render = (written) => {
  const keys = listField(written, 'keys');
  const values = listField(written, 'values');
  return entriesOf(keys.map((key, index) => [key, values[index] ?? null] as const));
};

/** Assigns one renderer to several classes with a common prefix. */
function each(prefix: string, names: string, render: Render): [string, Render][] {
  return names.split(' ').map((name) => [prefix + name, render]);
}

export const javaClassRenderers: ReadonlyMap<string, Render> = new Map<string, Render>([
  ...each('java.lang.', 'Integer Long Short Byte Boolean Character Float Double', field('value')),
  ['java.lang.StackTraceElement', traceElement],
  [
    'java.lang.StringBuilder',
    ({ own }) => String(own[1]).slice(0, new ByteReader((own[0] as Block).bytes).i32()),
  ],
  [
    'java.lang.StringBuffer',
    (written) => String(written.fields.get('value')).slice(0, numberField(written, 'count')),
  ],
  ...each(
    'java.util.',
    'ArrayList LinkedList ArrayDeque HashSet LinkedHashSet TreeSet PriorityQueue concurrent.CopyOnWriteArrayList',
    elementsOf,
  ),
  ...each('java.util.', 'HashMap LinkedHashMap TreeMap Hashtable IdentityHashMap EnumMap', mapEntries),
  ...each('java.util.', 'Vector Stack', (written) =>
    listField(written, 'elementData').slice(0, numberField(written, 'elementCount')),
  ),
  ['java.util.CollSer', ofImmutable],
  ['java.util.Arrays$ArrayList', field('a')],
  ['java.util.EnumSet$SerializationProxy', field('elements')],
  ['java.util.BitSet', bitsSet],
  ['java.util.Properties', properties],
  ...each('java.util.AbstractMap$', 'SimpleEntry SimpleImmutableEntry', oneEntry),
  ...each('java.util.Collections$', 'EmptyList EmptySet', () => []),
  ['java.util.Collections$EmptyMap', () => new Map()],
  ...each('java.util.Collections$', 'SingletonList SingletonSet', ({ fields }) => [
    fields.get('element') ?? null,
  ]),
  ['java.util.Collections$SingletonMap', oneEntry],
  ['java.util.Collections$CopiesList', copies],
  ...['Unmodifiable', 'Synchronized', 'Checked'].flatMap((kind) => [
    ...each(
      `java.util.Collections$${kind}`,
      'Collection Set SortedSet NavigableSet Queue List RandomAccessList',
      field('c'),
    ),
    ...each(`java.util.Collections$${kind}`, 'Map SortedMap NavigableMap', field('m')),
  ]),
  ['java.util.Collections$SetFromMap', keysOf('m')],
  ...each('java.util.concurrent.', 'ConcurrentLinkedQueue ConcurrentLinkedDeque', upToNull),
  ...each('java.util.concurrent.', 'LinkedBlockingQueue LinkedBlockingDeque', upToNull),
  ['java.util.concurrent.ConcurrentSkipListMap', ({ own }) => pairs(own.slice(0, -1).map(shownPart))],
  ['java.util.concurrent.ConcurrentHashMap', ({ own }) => pairs(own.slice(0, -2).map(shownPart))],
  ['java.util.concurrent.ConcurrentHashMap$KeySetView', keysOf('map')],
  ['java.util.concurrent.ConcurrentSkipListSet', keysOf('m')],
  ['java.util.concurrent.CopyOnWriteArraySet', field('al')],
  ['java.util.concurrent.PriorityBlockingQueue', field('q')],
  ['java.util.concurrent.ArrayBlockingQueue', ringBuffer],
  ...each('java.util.concurrent.atomic.', 'AtomicInteger AtomicLong AtomicReference', field('value')),
  ...each(
    'java.util.concurrent.atomic.',
    'LongAdder$SerializationProxy DoubleAdder$SerializationProxy',
    field('value'),
  ),
  ...each(
    'java.util.concurrent.atomic.',
    'AtomicIntegerArray AtomicLongArray AtomicReferenceArray',
    field('array'),
  ),
  ['java.util.concurrent.atomic.AtomicBoolean', ({ fields }) => fields.get('value') !== 0],
  ['java.util.UUID', uuid],
  ['java.util.Locale', localeText],
  ['java.util.Currency', field('currencyCode')],
  ['java.util.Date', date],
  ...each('java.sql.', 'Date Time', date),
  ['java.sql.Timestamp', timestamp],
  ['java.util.GregorianCalendar', calendar],
  ...each('', 'java.util.SimpleTimeZone sun.util.calendar.ZoneInfo', field('ID')),
  ['java.time.Ser', (written) => timeIn(blockOf(written))],
  ...['ImmutableList', 'ImmutableSet', 'ImmutableSortedSet'].map(
    (name) => [`com.google.common.collect.${name}$SerializedForm`, field('elements')] as const,
  ),
  ...['ImmutableMap', 'ImmutableBiMap', 'ImmutableSortedMap'].map(
    (name) => [`com.google.common.collect.${name}$SerializedForm`, guavaMap] as const,
  ),
  ['java.math.BigInteger', bigInteger],
  ['java.math.BigDecimal', bigDecimal],
  ['java.io.File', field('path')],
  ['java.net.URI', field('string')],
  ['java.net.URL', urlText],
  ...each('java.net.', 'InetAddress Inet4Address', inet4Text),
  ['java.net.Inet6Address', inet6Text],
  ['java.net.InetSocketAddress', socketText],
]);

/** For sets that are backed by a map. */
function keysOf(name: string): Render {
  return ({ fields }) => {
    const map = fields.get(name);
    if (map instanceof Entries) return map.keyParts;
    if (!Array.isArray(map)) throw new ValueFormatError('no map');
    return (map as readonly ReadonlyMap<string, Plain>[]).map((entry) => entry.get('key') ?? null);
  };
}
