import { expect, test } from 'vitest';
import { findSecrets } from '@/lib/base/secrets/find';
import { hideSecrets, hideSecretsInData } from '@/lib/base/secrets/hide';
import { previewWithoutSecrets } from '@/lib/data/formats/without-secrets';
import { mutatedText } from '../../../fuzz/mutate';
import { Random } from '../../../sim/random';
import { harmlessValues, providerName, valuesWithSecrets } from './samples';

const path = '/config/app';
const filled = (template: string, secret: string): string => template.replaceAll('§', () => secret);

test.each(valuesWithSecrets)('hides only the secrets of %j', (template) => {
  expect(hideSecrets(filled(template, 'Zq7xKa9w'), path)).toBe(filled(template, '…'));
  expect(hideSecrets(filled(template, '…'), path)).toBe(filled(template, '…'));
});

test.each(harmlessValues)('leaves %j as it is', (value) => {
  expect(hideSecrets(value, path)).toBe(value);
});

test.each([
  ['password=a b, c;d&e=f "g\nn=1', 'password=…\nn=1'],
  ['password=ab\\\n  cd\nn=1', 'password=…\nn=1'],
  ['password={cipher}ab\nn=1', 'password=…\nn=1'],
  ['password="ab"cd\nn=1', 'password=…\nn=1'],
  ['PASSWORD="ab\ncd"\nN=1', 'PASSWORD="…"\nN=1'],
  ["password: 'a''b'\nn: 1", "password: '…'\nn: 1"],
  ['a:\n  secret: |\n    ab\n\n    cd: e\n  n: 1', 'a:\n  secret: …\n  n: 1'],
  ['- secret: >-\n    ab\n  n: 1', '- secret: …\n  n: 1'],
  ['secrets:\n  - YWJj==\nn: 1', 'secrets:\n  - …\nn: 1'],
  ['{"password":123456,"n":1}', '{"password":"…","n":1}'],
  ['{"password":"a\\"b\\\\","n":1}', '{"password":"…","n":1}'],
  ['mysql://root:p@s/s#w?d@db/shop', 'mysql://root:…@db/shop'],
  ['Server=db;Pwd={a;b};N=1', 'Server=db;Pwd=…;N=1'],
  ['-----BEGIN PRIVATE KEY-----\nab\ncd==', '-----BEGIN PRIVATE KEY-----…'],
])('finds the end of the secret in %j', (value, shown) => {
  expect(hideSecrets(value, path)).toBe(shown);
});

test.each([
  ['/config/orders/spring.datasource.password', true],
  ['/app/secrets/orders', true],
  ['/app/API_KEY', true],
  ['/app/credentials.json', true],
  ['/应用/数据库密码', true],
  ['/app/token/ttl', false],
  ['/app/password-service/config', false],
  ['/dubbo/shop.TokenService/providers', false],
])('the name %s decides about the whole value', (name, isHidden) => {
  expect(hideSecrets('a=1\nb=2', name)).toBe(isHidden ? '…' : 'a=1\nb=2');
});

test('hides the secrets of a name in a path, a sentence and a link', () => {
  const texts = (secret: string) => {
    const znode = `/dubbo/shop.Orders/providers/${filled(providerName, secret)}`;
    const link = `http://console/c/main/tree?path=${encodeURIComponent(znode)}&tab=acl`;
    return { [znode]: [`${znode} is missing.`, link.replaceAll('%E2%80%A6', '…')] };
  };
  expect(hideSecretsInData(texts('Zq7x'))).toEqual(texts('…'));
});

test('a sentence keeps its other words, also if a part of it was cut', () => {
  expect(hideSecrets('Reason: set password=Zq7x for /app/token: today')).toBe(
    'Reason: set password=… for /app/token: today',
  );
  expect(hideSecrets('held by redis://app:Zq7… for 5 s')).toBe('held by redis://app:… for 5 s');
});

test('a preview shows that a secret changed, and no part of it', () => {
  const preview = (before: string, after: string, name = path) =>
    previewWithoutSecrets(Buffer.from(before), Buffer.from(after), name);
  expect(preview('a', 'b', '/app/password')).toEqual({ before: '…', after: '…' });
  expect(preview('n=1\npassword=a', 'n=1\npassword=b')).toEqual({
    field: 'password',
    before: '…',
    after: '…',
  });
  expect(preview('n=1\npassword=a', 'n=2\npassword=a')).toEqual({ field: 'n', before: '1', after: '2' });
  expect(preview('n=1\npassword=a', 'n=2\npassword=b')).toMatchObject({ field: 'n', secrets: ['password'] });
  expect(preview('redis://:a@r1', 'redis://:b@r2').secrets).toEqual(['password']);
  expect(preview('redis://:a@r1', 'redis://:a@r2').secrets).toBeUndefined();
  const many = (value: string) => ['a', 'b', 'c', 'd'].map((name) => `${name}.pwd=${value}`).join('\n');
  expect(preview(many('x'), many('y')).secrets).toEqual(['a.pwd', 'b.pwd', 'c.pwd', '…']);
  expect(preview('\0\0password=a', '\0\0password=b')).toEqual({ before: '…', after: '…' });
  const random = new Random(1);
  const secret = (): string =>
    Array.from({ length: random.int(3, 120) }, () => random.pick([...'ΩЖ7ж'])).join('');
  for (const template of valuesWithSecrets.filter((one) => !one.includes('slack'))) {
    const other = random.pick(valuesWithSecrets.filter((one) => !one.includes('slack')));
    for (const after of [template, other])
      expect(
        JSON.stringify(preview(filled(template, `Ж${secret()}`), filled(after, `Ω${secret()}`))),
      ).not.toMatch(/[ΩЖж]/);
  }
});

test('a text that is encoded too often to be read is hidden', () => {
  const encoded = Array.from({ length: 9 }).reduce<string>((text) => JSON.stringify([text]), 'password=Zq7x');
  expect(hideSecrets(encoded, path)).not.toContain('Zq7x');
});

test('the secrets of a damaged text are in order, and inside it', () => {
  const random = new Random(2);
  for (let round = 0; round < 3_000; round += 1) {
    const text = mutatedText(random.pick(valuesWithSecrets) + random.pick(valuesWithSecrets), random);
    const edges = findSecrets(text, path).flatMap(({ from, to }) => [from, to]);
    expect([0, ...edges, text.length], text).toEqual([0, ...edges, text.length].sort((a, b) => a - b));
  }
});
