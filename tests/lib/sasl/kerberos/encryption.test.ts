import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  checksum,
  decryptBlocks,
  derivedKey,
  encryptBlocks,
  encryptionTypes,
  fold,
  keyOfPassword,
  randomKey,
  seal,
  unseal,
} from '@/lib/sasl/kerberos/encryption';

/** The published vectors of RFC 3961, 3962 and 8009. */

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');

test.each([
  ['012345', 8, 'be072631276b1955'],
  ['password', 7, '78a07b6caf85fa'],
  ['Rough Consensus, and Running Code', 8, 'bb6ed30870b7f0e0'],
  ['password', 21, '59e4a8ca7c0385c3c37b3f6d2000247cb6e6bd5b3e'],
  ['MASSACHVSETTS INSTITVTE OF TECHNOLOGY', 24, 'db3b0d8f0b061e603282b308a50841229ad798fab9540c1b'],
  ['Q', 21, '518a54a215a8452a518a54a215a8452a518a54a215'],
  ['ba', 21, 'fb25d531ae8974499f52fd92ea9857c4ba24cf297e'],
  ['kerberos', 8, '6b65726265726f73'],
  ['kerberos', 16, '6b65726265726f737b9b5b2b93132b93'],
  ['kerberos', 32, '6b65726265726f737b9b5b2b93132b935c9bdcdad95c9899c4cae4dee6d6cae4'],
])('%s folds to %i bytes (RFC 3961, A.1)', (text, bytes, expected) => {
  expect(fold(Buffer.from(text), bytes).toString('hex')).toBe(expected);
});

test.each([
  [17, 'c6353568f2bf8cb4d8a580362da7ff7f97'],
  [31, 'fc00783e0efdb2c1d445d4c8eff7ed2297687268d6ecccc0c07b25e25ecfe5'],
  [32, '39312523a78662d5be7fcbcc98ebf5a897687268d6ecccc0c07b25e25ecfe584'],
  [47, '97687268d6ecccc0c07b25e25ecfe584b3fffd940c16a18c1b5549d2f838029e39312523a78662d5be7fcbcc98ebf5'],
  [48, '97687268d6ecccc0c07b25e25ecfe5849dad8bbb96c4cdc03bc103e1a194bbd839312523a78662d5be7fcbcc98ebf5a8'],
  [
    64,
    '97687268d6ecccc0c07b25e25ecfe58439312523a78662d5be7fcbcc98ebf5a84807efe836ee89a526730dbc2f7bc8409dad8bbb96c4cdc03bc103e1a194bbd8',
  ],
])('%i bytes are encrypted with ciphertext stealing (RFC 3962, B)', (bytes, expected) => {
  const key = Buffer.from('chicken teriyaki');
  const plain = Buffer.from("I would like the General Gau's Chicken, please, and wonton soup.").subarray(
    0,
    bytes,
  );
  expect(encryptBlocks(key, plain).toString('hex')).toBe(expected);
  expect(decryptBlocks(key, hex(expected))).toEqual(plain);
});

const rounds = (count: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(count);
  return bytes;
};
const long = 'X'.repeat(64);

test.each([
  [17, 1, 'password', 'ATHENA.MIT.EDUraeburn', '42263c6e89f4fc28b8df68ee09799f15'],
  [
    18,
    1,
    'password',
    'ATHENA.MIT.EDUraeburn',
    'fe697b52bc0d3ce14432ba036a92e65bbb52280990a2fa27883998d72af30161',
  ],
  [
    18,
    1200,
    'password',
    'ATHENA.MIT.EDUraeburn',
    '55a6ac740ad17b4846941051e1e8b0a7548d93b0ab30a8bc3ff16280382b8c2a',
  ],
  [
    18,
    1200,
    long,
    'pass phrase equals block size',
    '89adee3608db8bc71f1bfbfe459486b05618b70cbae22092534e56c553ba4b34',
  ],
  [
    18,
    1200,
    `${long}X`,
    'pass phrase exceeds block size',
    'd78c5c9cb872a8c9dad4697f0bb5b2d21496c82beb2caeda2112fceea057401b',
  ],
  [18, 50, '𝄞', 'EXAMPLE.COMpianist', '4b6d9839f84406df1f09cc166db4b83c571848b784a3d6bdc346589a3e393f9e'],
])(
  'derives a key from a password with type %i and %i rounds (RFC 3962, B)',
  (type, count, password, salt, expected) => {
    expect(keyOfPassword(type, password, Buffer.from(salt), rounds(count)).value.toString('hex')).toBe(
      expected,
    );
  },
);

const salt = Buffer.concat([hex('10DF9DD783E5BC8ACEA1730E74355F61'), Buffer.from('ATHENA.MIT.EDUraeburn')]);
const sha2 = [
  {
    type: 19,
    ofPassword: '089bca48b105ea6ea77ca5d2f39dc5e7',
    key: '3705d96080c17728a0e800eab6e0d23c',
    derived: [
      'b31a018a48f54776f403e9a396325dc3',
      '9b197dd1e8c5609d6e67c3e37c62c72e',
      '9fda0e56ab2d85e1569a688696c26a6c',
    ],
    sum: 'd78367186643d67b411cba9139fc1dee',
    texts: [
      [
        '',
        '7e5895eaf2672435bad817f545a37148',
        'ef85fb890bb8472f4dab20394dca781dad877eda39d50c870c0d5a0a8e48c718',
      ],
      [
        '000102030405',
        '7bca285e2fd4130fb55b1a5c83bc5b24',
        '84d7f30754ed987bab0bf3506beb09cfb55402cef7e6877ce99e247e52d16ed4421dfdf8976c',
      ],
      [
        '000102030405060708090a0b0c0d0e0f',
        '56ab21713ff62c0a1457200f6fa9948f',
        '3517d640f50ddc8ad3628722b3569d2ae07493fa8263254080ea65c1008e8fc295fb4852e7d83e1e7c48c37eebe6b0d3',
      ],
    ],
  },
  {
    type: 20,
    ofPassword: '45bd806dbf6a833a9cffc1c94589a222367a79bc21c413718906e9f578a78467',
    key: '6d404d37faf79f9df0d33568d320669800eb4836472ea8a026d16b7182460c52',
    derived: [
      'ef5718be86cc84963d8bbb5031e9f5c4ba41f28faf69e73d',
      '56ab22bee63d82d7bc5227f6773f8ea7a5eb1c825160c38312980c442e5c7e49',
      '69b16514e3cd8e56b82010d5c73012b622c4d00ffc23ed1f',
    ],
    sum: '45ee791567eefca37f4ac1e0222de80d43c3bfa06699672a',
    texts: [
      [
        '',
        'f764e9fa15c276478b2c7d0c4e5f58e4',
        '41f53fa5bfe7026d91faf9be959195a058707273a96a40f0a01960621ac612748b9bbfbe7eb4ce3c',
      ],
      [
        '000102030405060708090a0b0c0d0e0f1011121314',
        '763e65367e864f02f55153c7e3b58af1',
        '40013e2df58e8751957d2878bcd2d6fe101ccfd556cb1eae79db3c3ee86429f2b2a602ac86fef6ecb647d6295fae077a1feb517508d2c16b4192e01f62',
      ],
    ],
  },
] as const;

describe.each(sha2)('type $type (RFC 8009, A)', ({ type, ofPassword, key: value, derived, sum, texts }) => {
  const key = { type, value: hex(value) };

  test('derives keys from a password and for each usage', () => {
    expect(keyOfPassword(type, 'password', salt).value.toString('hex')).toBe(ofPassword);
    const purposes = ['checksum', 'encryption', 'integrity'] as const;
    expect(purposes.map((purpose) => derivedKey(key, 2, purpose).toString('hex'))).toEqual(derived);
    expect(checksum(key, 2, hex('000102030405060708090a0b0c0d0e0f1011121314')).toString('hex')).toBe(sum);
  });

  test('encrypts and decrypts the test vectors', () => {
    for (const [plain, confounder, expected] of texts) {
      expect(seal(key, 2, hex(plain), hex(confounder)).toString('hex')).toBe(expected);
      expect(unseal(key, 2, hex(expected))?.toString('hex')).toBe(plain);
    }
  });
});

test('decryption succeeds only with the same key and usage and unchanged bytes', async () => {
  const text = fc.uint8Array({ maxLength: 100 }).map((bytes) => Buffer.from(bytes));
  const type = fc.constantFrom(...encryptionTypes.map(({ id }) => id));
  await fc.assert(
    fc.property(type, text, fc.nat(1023), fc.nat(), (id, plain, usage, at) => {
      const key = randomKey(id);
      const sealed = seal(key, usage, plain);
      expect(unseal(key, usage, sealed)).toEqual(plain);
      expect(unseal(key, usage + 1, sealed)).toBeNull();
      expect(unseal(randomKey(id), usage, sealed)).toBeNull();
      sealed[at % sealed.length]! ^= 1;
      expect(unseal(key, usage, sealed)).toBeNull();
    }),
    { seed: 3962, numRuns: 100 },
  );
});
