/** The encodings that can be declared for values and files, by the names that settings, the API and commands use. */

const names = {
  'utf-8': 'UTF-8',
  gbk: 'GBK',
  gb18030: 'GB 18030',
  big5: 'Big5',
  shift_jis: 'Shift JIS',
  'euc-jp': 'EUC-JP',
  'euc-kr': 'EUC-KR',
  'iso-8859-1': 'Latin-1',
  'windows-1252': 'Windows-1252',
  'windows-1250': 'Windows-1250',
  'windows-1251': 'Windows-1251',
  macintosh: 'Mac Roman',
  'utf-16le': 'UTF-16LE',
  'utf-16be': 'UTF-16BE',
} as const;

export type Encoding = keyof typeof names;
export const encodings = Object.keys(names) as [Encoding, ...Encoding[]];

/** The same in every language. */
export const encodingName = (encoding: Encoding): string => names[encoding];

/** What Java and Windows call them. */
const aliases: Readonly<Record<string, Encoding>> = {
  gb2312: 'gbk',
  cp936: 'gbk',
  ms936: 'gbk',
  cp950: 'big5',
  ms950: 'big5',
  sjis: 'shift_jis',
  cp932: 'shift_jis',
  ms932: 'shift_jis',
  windows31j: 'shift_jis',
  cp949: 'euc-kr',
  ms949: 'euc-kr',
  cp1250: 'windows-1250',
  cp1251: 'windows-1251',
  cp1252: 'windows-1252',
};

const plain = (label: string): string => label.toLowerCase().replace(/[\s_-]/g, '');

/** Ignores case and hyphens. Returns null for an unknown name. */
export function encodingNamed(label: string): Encoding | null {
  const wanted = plain(label);
  if (Object.hasOwn(aliases, wanted)) return aliases[wanted]!;
  return encodings.find((one) => plain(one) === wanted || plain(names[one]) === wanted) ?? null;
}

/** Whether ASCII text has the same bytes as in UTF-8. */
export const keepsAscii = (encoding: Encoding): boolean => !encoding.startsWith('utf-16');
