import type { Random } from '../../../../sim/random';

/** Random settings of a service, before they are written in a format. */

export interface Scalar {
  readonly text: string;
  /** Written without quotes, in formats that have quotes. */
  readonly isBare: boolean;
}
export interface Group {
  readonly entries: [key: string, value: Setting][];
  /** Only YAML writes it. */
  tag?: string;
}
export type Setting = Scalar | Group | Setting[];

export const isGroup = (setting: Setting): setting is Group =>
  'entries' in setting && !Array.isArray(setting);
export const isScalar = (setting: Setting): setting is Scalar => 'text' in setting;

const bare = (text: string): Scalar => ({ text, isBare: true });
const quoted = (text: string): Scalar => ({ text, isBare: false });

/** The scalars in each row are easy to confuse with each other. */
const lookalikes: readonly (readonly Scalar[])[] = [
  [bare('5'), quoted('5'), bare('15')],
  [bare('7'), bare('7.0')],
  [bare('755'), bare('0755')],
  [bare('1.1'), bare('1.10'), quoted('1.10')],
  [bare('9007199254740993'), bare('9007199254740992')],
  [bare('true'), quoted('true'), bare('no'), quoted('no')],
  [bare('null'), quoted('null'), quoted('')],
  [quoted('2.5.1'), quoted('10.0.0.5')],
  [quoted('dev-queue'), quoted('live-queue'), quoted('jdbc:mysql://dev-1/a?x=5&y=dev-2')],
  [quoted('two words'), quoted('two  words'), quoted('two words '), quoted('two\nwords')],
  [quoted('a # b'), quoted('a: b'), quoted('<a & "b">'), quoted('C:\\dir'), quoted('数据库')],
];
const keys = ['mode', 'version', 'retries', 'name', 'url', 'pool', 'port', 'flag'];

const scalar = (random: Random): Scalar => random.pick(random.pick(lookalikes));

function someScalars(random: Random): Group['entries'] {
  return random
    .shuffled(keys)
    .slice(0, random.int(1, 3))
    .map((key) => [key, scalar(random)]);
}

export const hosts = { left: 'staging-db', right: 'prod-db' } as const;

export function randomSettings(random: Random): Group {
  const db: Group = {
    entries: [
      ['host', quoted(hosts.left)],
      ['pool', bare('5')],
      ['user', scalar(random)],
    ],
  };
  const node = (_: unknown, index: number): Group => ({
    entries: random.shuffled([
      ['id', quoted(`n${index}`)],
      ['port', bare(String(2181 + index))],
    ]),
  });
  const optional: Group['entries'] = [
    ['db', { entries: random.shuffled(db.entries) }],
    ['nodes', Array.from({ length: random.int(1, 3) }, node)],
    ['brokers', Array.from({ length: random.int(1, 3) }, () => scalar(random))],
    ['cache', { entries: someScalars(random), ...(random.chance(0.6) && { tag: '!LOCAL' }) }],
  ];
  return { entries: random.shuffled([...someScalars(random), ...optional.filter(() => random.chance(0.7))]) };
}

function collections(setting: Setting): (Group | Setting[])[] {
  if (isScalar(setting)) return [];
  const children = isGroup(setting) ? setting.entries.map(([, value]) => value) : setting;
  return [setting, ...children.flatMap(collections)];
}

function similar(setting: Setting, random: Random): Setting {
  if (!isScalar(setting)) return setting;
  const isSame = ({ text, isBare }: Scalar): boolean => text === setting.text && isBare === setting.isBare;
  const row = lookalikes.find((some) => some.some(isSame));
  return row === undefined ? scalar(random) : random.pick(row.filter((one) => !isSame(one)));
}

function changeOne(settings: Group, random: Random): void {
  const target = random.pick(collections(settings));
  const items: unknown[] = isGroup(target) ? target.entries : target;
  const at = random.int(0, items.length - 1);
  const change = random.pick(['value', 'value', 'value', 'order', 'remove', 'tag']);
  const tagged = collections(settings)
    .filter(isGroup)
    .find(({ tag }) => tag !== undefined);
  if (change === 'tag' && tagged !== undefined) tagged.tag = '!REMOTE';
  else if (change === 'order') items.reverse();
  else if (change === 'remove' && items.length > 1) items.splice(at, 1);
  else if (!isGroup(target)) target[at] = similar(target[at]!, random);
  else target.entries[at]![1] = similar(target.entries[at]![1], random);
}

/** A copy with up to `most` small changes. */
export function changed(settings: Group, most: number, random: Random): Group {
  const copy = structuredClone(settings);
  for (let count = random.int(0, most); count > 0; count -= 1) changeOne(copy, random);
  return copy;
}

/** A copy with the host and the ports of another environment. */
export function inProduction(settings: Group): Group {
  const copy = structuredClone(settings);
  for (const entry of collections(copy)
    .filter(isGroup)
    .flatMap(({ entries }) => entries)) {
    const [key, value] = entry;
    if (key === 'host') entry[1] = quoted(hosts.right);
    if (key === 'port' && isScalar(value) && value.text.startsWith('21')) entry[1] = bare(`1${value.text}`);
  }
  return copy;
}
