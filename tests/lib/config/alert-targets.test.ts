import { expect, test } from 'vitest';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';

const entry = (smtp: string, more = {}) => ({
  type: 'email',
  to: ['On call <a@example.org>'],
  from: 'b@example.org',
  smtp,
  ...more,
});

test('accepts only a valid smtp:// or smtps:// URL for the mail server', () => {
  const faultOf = (smtp: string) => alertEntry.safeParse(entry(smtp)).error?.issues[0]?.message;
  for (const right of ['smtp://mail', 'SMTP://mail:587/', 'smtps://[::1]:465', ' smtp://10.0.0.1:25'])
    expect(faultOf(right)).toBeUndefined();
  expect(faultOf('smtp://mail:99999')).toBe('must have a port from 1 to 65535, not 99999');
  expect(faultOf('smtp://mail:0')).toBe('must have a port from 1 to 65535, not 0');
  for (const wrong of ['mail:25', 'http://mail', 'smtp://', 'smtp://a b', 'smtp://mail/x', 'smtp://mail:x'])
    expect(faultOf(wrong)).toBe('must be smtp://host:port or smtps://host:port');
});

test('requires TLS with a login or smtps, unless requireTls is false', () => {
  const target = (more = {}) => alertTargetOf(alertEntry.parse(entry('smtp://mail', more)), () => null);
  expect(target()).toMatchObject({ requireTls: null });
  expect(target({ username: 'zoodeck' })).toMatchObject({ requireTls: true });
  expect(target({ username: 'zoodeck', requireTls: false })).toMatchObject({ requireTls: false });
  expect(target({ smtp: 'SMTPS://mail' })).toMatchObject({ requireTls: true });
  expect(target({ smtp: 'smtps://mail', requireTls: false })).toMatchObject({ requireTls: false });
});

test('the secret of Alertmanager is its URL, a bearer token or a password', () => {
  const read = (entry: object, secret = 'http://am/x') => {
    const parsed = alertEntry.safeParse({ type: 'alertmanager', ...entry });
    if (!parsed.success) return parsed.error.issues[0]!.message;
    let error: string | null = null;
    const target = alertTargetOf(parsed.data, (_, validate) => {
      error = validate?.(secret) ?? null;
      return error === null ? secret : null;
    });
    if (target?.type !== 'alertmanager') return error;
    return [...target.urls.map((url) => url.reveal()), target.authorization?.reveal()];
  };
  const url = 'http://am:9093';
  const secretEnv = 'AM';
  expect(read({ urls: [url, url, 'http://b'] })).toEqual([url, 'http://b', undefined]);
  expect(read({ secretEnv })).toEqual(['http://am/x', undefined]);
  expect(read({ url, secretEnv }, 'token')).toEqual([url, 'Bearer token']);
  expect(read({ url, secretEnv, username: 'a' }, 'b c')).toEqual([url, `Basic ${btoa('a:b c')}`]);
  expect(read({ url, secretEnv }, 'two\nlines')).toMatch(/^must be a bearer token/);
  expect(read({ url, urls: [url] })).toBe('must have url or urls, not both');
  expect(read({ url, username: 'a' })).toMatch(/because it has a username$/);
  expect(read({})).toMatch(/^must have url or urls/);
  expect(read({ url, clusters: Array.from({ length: 2_000 }, (_, index) => `c${index}`) })).toEqual([
    url,
    undefined,
  ]);
});
