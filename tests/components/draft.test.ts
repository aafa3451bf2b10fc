import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { outcomeOf } from '@/components/editing/use-save';
import { encodingNamed, encodings, type Encoding } from '@/lib/base/encodings';
import { encodeText, sameBytes } from '@/lib/data/values/bytes';
import {
  readOnlyCauseOf,
  withShape,
  isDirty,
  isDraftError,
  newDraft,
  openRaw,
  storedOf,
  withBytes,
  type Draft,
} from '@/components/node/value/draft';
import { openValue, shapes } from '@/components/node/value/open-value';
import type { StatView } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { OutcomeCheck } from '@/lib/api/znodes';

const node = { path: '/a', version: 3, czxid: '0x1' };

async function draftOf(stored: Uint8Array | null, encoding: Encoding = 'utf-8'): Promise<Draft> {
  const how = { raw: false, shape: null, encoding };
  return newDraft(node, stored, await openValue(stored ?? new Uint8Array(0), how), how);
}

describe('an edited value', () => {
  test('is not dirty and stores its original bytes if untouched, in any view', async () => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 200 }),
        fc.constantFrom(...shapes),
        fc.constantFrom(...encodings),
        async (bytes, shape, encoding) => {
          const draft = await draftOf(bytes, encoding);
          const shown = withShape(draft, shape);
          if (shown === null) return;
          expect(isDirty(shown)).toBe(false);
          const stored = await storedOf(shown);
          expect(!isDraftError(stored) && sameBytes(stored, bytes)).toBe(true);
        },
      ),
    );
  });

  test('stores exactly the text typed, whatever its line endings', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), async (text) => {
        const draft = { ...(await draftOf(encodeText('before'))), text: `${text}\r\nx\ry` };
        const stored = await storedOf(draft);
        expect(!isDraftError(stored) && sameBytes(stored, encodeText(`${text}\r\nx\ry`))).toBe(true);
      }),
    );
  });

  test.each([
    ['UTF-8', [0xef, 0xbb, 0xbf], 'utf8'],
    ['UTF-16', [0xff, 0xfe], 'utf16le'],
  ] as const)('keeps the %s byte order mark in front of all typed text', async (_, mark, encoding) => {
    const marked = (text: string) =>
      new Uint8Array(Buffer.concat([Buffer.from(mark), Buffer.from(text, encoding)]));
    const draft = await draftOf(marked('<a>1</a>\r\n'), encodingNamed(encoding)!);
    expect(draft).toMatchObject({ text: '<a>1</a>\r\n', open: { bom: true } });
    const typed = { ...draft, text: `<!-- new -->\r\n${draft.text}` };
    expect(await storedOf(typed)).toEqual(marked('<!-- new -->\r\n<a>1</a>\r\n'));
    const hex = withShape(typed, 'hex')!;
    expect(hex.text.startsWith(mark.map((byte) => byte.toString(16)).join(' '))).toBe(true);
    expect(withShape(hex, 'text')).toMatchObject({ text: typed.text, marked: true });
    // An uploaded file keeps its own byte order mark, or has none.
    const bare = await openValue(draft.stored!, { raw: true });
    expect(await storedOf(withBytes(draft, bare, encodeText('plain')))).toEqual(encodeText('plain'));
  });

  test('is compressed with gzip again only if its content changed', async () => {
    const packed = new Uint8Array(gzipSync('{"a":1}'));
    const draft = await draftOf(packed);
    expect(draft.text).toBe('{"a":1}');
    expect(await storedOf(draft)).toBe(packed);
    const edited = await storedOf({ ...draft, text: '{"a":2}' });
    expect(isDraftError(edited)).toBe(false);
    const again = await openValue(edited as Uint8Array);
    expect(again).toMatchObject({ layers: ['gzip'], text: '{"a":2}' });
  });

  test('keeps its edits in another view, and rejects a view that would lose bytes', async () => {
    const draft = { ...(await draftOf(encodeText('abc'))), text: 'abd' };
    const hex = withShape(draft, 'hex');
    expect(hex?.text).toBe('61 62 64');
    expect(hex !== null && isDirty(hex)).toBe(true);
    const binary = hex === null ? null : withShape({ ...hex, text: 'ff' }, 'text');
    expect(binary).toBeNull();
  });

  test('with invalid hex is dirty and cannot be stored', async () => {
    const hex = withShape(await draftOf(encodeText('abc')), 'hex') as Draft;
    const broken = { ...hex, text: '61 6' };
    expect(isDirty(broken)).toBe(true);
    expect(await storedOf(broken)).toMatchObject({ kind: 'hex' });
  });

  test('keeps its encoding, and names a character that cannot be encoded', async () => {
    const gbk = await draftOf(Uint8Array.of(0xcf, 0xb5, 0xcd, 0xb3, 0xce, 0xac, 0xbb, 0xa4), 'gbk');
    expect(gbk.text).toBe('系统维护');
    expect(await storedOf({ ...gbk, text: '系统' })).toEqual(Uint8Array.of(0xcf, 0xb5, 0xcd, 0xb3));
    expect(await storedOf({ ...gbk, text: '系统😀' })).toEqual({
      kind: 'form',
      at: 0,
      lacked: '😀 (U+1F600)',
    });
    const counter = await draftOf(Uint8Array.of(0, 0, 0, 42));
    expect(await storedOf({ ...counter, text: '43' })).toEqual(Uint8Array.of(0, 0, 0, 43));
  });

  test('is replaced with exactly the bytes of a file, in any encoding', async () => {
    const bytes = fc.uint8Array({ maxLength: 6 });
    await fc.assert(
      fc.property(bytes, bytes, fc.constantFrom(...encodings), async (stored, file, encoding) => {
        const draft = await draftOf(stored, encoding);
        const saved = await storedOf(withBytes(draft, await openRaw(draft), file));
        expect(!isDraftError(saved) && sameBytes(saved, file)).toBe(true);
      }),
      { numRuns: 400, seed: 137 },
    );
  });

  test('is read-only as text if its encoding has other bytes for the same text', async () => {
    const euro = await draftOf(Uint8Array.of(0x35, 0x80), 'gbk');
    expect([euro.text, readOnlyCauseOf(euro)]).toEqual(['5€', 'form']);
    expect(readOnlyCauseOf(withShape(euro, 'hex')!)).toBeNull();
  });

  test('is read-only if encoding would change its bytes, but can be replaced', async () => {
    const message = await draftOf(Uint8Array.of(8, 1, 18, 6, ...encodeText('orders')));
    expect([readOnlyCauseOf(message), readOnlyCauseOf(withShape(message, 'hex')!)]).toEqual(['form', null]);
    const bare = await openValue(message.stored!, { raw: true });
    for (const bytes of [encodeText('{"a":1}'), Uint8Array.of(0xff, 0), new Uint8Array(0)]) {
      const replaced = withBytes(message, bare, bytes);
      expect(isDirty(replaced)).toBe(true);
      expect(await storedOf(replaced)).toEqual(bytes);
    }
  });

  test('with a line continuation is recognized as properties', async () => {
    expect((await draftOf(encodeText('# c\na = 1\nb=x\\\n  y\nc=z\n'))).shape).toBe('properties');
  });

  test('distinguishes null, empty and set to null', async () => {
    const none = await draftOf(null);
    expect(isDirty(none)).toBe(false);
    expect(isDirty({ ...none, started: true })).toBe(true);
    expect(await storedOf({ ...none, started: true })).toEqual(new Uint8Array(0));
    const empty = await draftOf(new Uint8Array(0));
    expect(isDirty(empty)).toBe(false);
    expect(isDirty({ ...empty, toNull: true })).toBe(true);
    expect(await storedOf({ ...empty, toNull: true })).toBeNull();
  });
});

describe('after a lost reply', () => {
  const stat = { version: 4 } as StatView;
  const lost = (check?: Partial<OutcomeCheck>): ApiError =>
    new ApiError('OUTCOME_UNKNOWN', 'lost', check === undefined ? {} : { check });

  test('the error’s check result determines whether the write was applied', () => {
    expect(outcomeOf(lost({ found: 'applied', stat }))).toBe('applied');
    expect(outcomeOf(lost({ found: 'notApplied', stat }))).toBe('failed');
    expect(outcomeOf(lost({ found: 'unclear', stat }))).toBe('unknown');
    expect(outcomeOf(lost({ found: 'unreachable', stat: null }))).toBe('unknown');
    // The console itself did not answer.
    expect(outcomeOf(lost())).toBe('unknown');
  });
});
