/** Finds times, sizes and addresses in a text, so that the UI can explain them. */

export type Meaning =
  | { readonly kind: 'time'; readonly at: number }
  | { readonly kind: 'size'; readonly bytes: number }
  | { readonly kind: 'address'; readonly scope: Scope; readonly service: string | null };
export type Scope = 'any' | 'loopback' | 'private' | 'linkLocal' | 'public';

export interface MeaningSpan {
  readonly from: number;
  readonly to: number;
  readonly meaning: Meaning;
}

const lineLengthMax = 5_000;
const isoTime = /\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+-]\d\d:?\d\d)/;
const address = /(?:\d{1,3}\.){3}\d{1,3}(?::\d{1,5})?/;
const word = new RegExp(
  `(?<![\\w.-])(?:(${isoTime.source})|(${address.source})|(\\d{4,19}))(?![\\w.-])`,
  'g',
);
/** Matches the key before a value in JSON, YAML and properties. */
const nameBefore = /([\w.-]+)["']?\s*[:=]\s*["']?$/;
const timeName =
  /time|stamp|date|created|modified|updated|start|expir|since|until|_at$|At$|^at$|ctime|mtime/i;
const sizeName = /bytes|size|memory|heap|capacity|length|buffer/i;

export function meaningsIn(line: string): MeaningSpan[] {
  if (line.length > lineLengthMax) return [];
  const found: MeaningSpan[] = [];
  for (const match of line.matchAll(word)) {
    const [text, iso, host, digits] = match;
    const name = nameBefore.exec(line.slice(Math.max(0, match.index - 60), match.index))?.[1] ?? '';
    const meaning =
      iso !== undefined
        ? timeOf(Date.parse(iso))
        : host !== undefined
          ? addressOf(host)
          : numberOf(digits ?? '', name);
    if (meaning !== null) found.push({ from: match.index, to: match.index + text.length, meaning });
  }
  return found;
}

function timeOf(at: number): Meaning | null {
  return Number.isNaN(at) ? null : { kind: 'time', at };
}

/** Thirteen digits are epoch milliseconds. Other lengths only count as a time if the key suggests one. */
function numberOf(digits: string, name: string): Meaning | null {
  const value = Number(digits);
  if (/^[123]\d{12}$/.test(digits)) return timeOf(value);
  if (timeName.test(name) && /^[1-3]\d{9}$/.test(digits)) return timeOf(value * 1000);
  if (timeName.test(name) && /^[1-3]\d{15}$/.test(digits)) return timeOf(Math.floor(value / 1000));
  return sizeName.test(name) && Number.isSafeInteger(value) ? { kind: 'size', bytes: value } : null;
}

const services: Readonly<Record<string, string>> = {
  2181: 'ZooKeeper',
  2888: 'ZooKeeper (quorum)',
  3888: 'ZooKeeper (election)',
  3306: 'MySQL',
  5432: 'PostgreSQL',
  6379: 'Redis',
  8020: 'HDFS NameNode',
  8983: 'Solr',
  9000: 'ClickHouse / HDFS',
  9092: 'Kafka',
  9200: 'Elasticsearch',
  10000: 'HiveServer2',
  16000: 'HBase Master',
  16020: 'HBase RegionServer',
  20880: 'Dubbo',
};

function addressOf(text: string): Meaning | null {
  const [host = '', port = ''] = text.split(':');
  const numbers = host.split('.').map(Number);
  if (numbers.some((number) => number > 255) || Number(port) > 65_535) return null;
  const [first = 0, second = 0] = numbers;
  return { kind: 'address', scope: scopeOf(first, second, host), service: services[port] ?? null };
}

function scopeOf(first: number, second: number, host: string): Scope {
  if (host === '0.0.0.0') return 'any';
  if (first === 127) return 'loopback';
  if (first === 169 && second === 254) return 'linkLocal';
  const isPrivate =
    first === 10 || (first === 172 && second >= 16 && second < 32) || (first === 192 && second === 168);
  return isPrivate ? 'private' : 'public';
}
