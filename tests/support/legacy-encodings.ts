/** GBK and Latin-1 for a few characters, independent of the product's decoder. The bytes are those of Python's codecs. */

export const legacyEncodings = ['gbk', 'latin1'] as const;
export type LegacyEncoding = (typeof legacyEncodings)[number];

/** The second byte of 誠 is a backslash, and that of 誨 is the letter d. */
const tables: Record<LegacyEncoding, Readonly<Record<string, string>>> = {
  gbk: {
    数: 'cafd',
    据: 'bedd',
    库: 'bfe2',
    配: 'c5e4',
    置: 'd6c3',
    订: 'b6a9',
    单: 'b5a5',
    发: 'b7a2',
    货: 'bbf5',
    北: 'b1b1',
    京: 'bea9',
    测: 'b2e2',
    试: 'cad4',
    生: 'c9fa',
    产: 'b2fa',
    源: 'd4b4',
    环: 'bbb7',
    境: 'beb3',
    誠: 'd55c',
    誨: 'd564',
  },
  latin1: { é: 'e9', ö: 'f6', ü: 'fc', ß: 'df' },
};

export const canEncode = (text: string, encoding: LegacyEncoding): boolean =>
  (text.match(/\P{ASCII}/gu) ?? []).every((character) => character in tables[encoding]);

export function toLegacy(text: string, encoding: LegacyEncoding): Buffer {
  if (!canEncode(text, encoding)) throw new Error(`The table of ${encoding} lacks a character of ${text}`);
  const bytesOf = (character: string): string =>
    Buffer.from(tables[encoding][character]!, 'hex').toString('latin1');
  return Buffer.from(text.replace(/\P{ASCII}/gu, bytesOf), 'latin1');
}

/** Throws for bytes of another encoding. */
export function fromLegacy(bytes: Buffer, encoding: LegacyEncoding): string {
  return bytes
    .toString('latin1')
    .replace(encoding === 'gbk' ? /\P{ASCII}[^]?/gu : /\P{ASCII}/gu, (stored) => {
      const hex = Buffer.from(stored, 'latin1').toString('hex');
      const found = Object.entries(tables[encoding]).find(([, one]) => one === hex);
      if (found === undefined) throw new Error(`${hex} is not in the table of ${encoding}`);
      return found[0];
    });
}

/** Words that make the encoding of a value clear. */
export const legacyWords: Record<LegacyEncoding, string> = {
  gbk: '数据源配置 誠',
  latin1: 'Größe der Bücher',
};
