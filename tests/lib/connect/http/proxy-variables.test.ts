import { expect, test } from 'vitest';
import { proxyFor } from '@/lib/connect/http/proxy-variables';

test.each([
  ['10.0.0.0/8', '10.200.0.1:9093', '11.0.0.1'],
  ['10.0.0.0/8', '[::ffff:10.0.0.1]', '10.example.org'],
  ['a.test, 192.168.1.7/30', '192.168.1.4', '192.168.1.8'],
  ['0.0.0.0/0', '192.0.2.1', '[fd00::1]'],
  ['fd00::/8', '[fd12::1]:80', '[fe00::1]'],
  ['[fd00::]/64', '[fd00::1]', '[fd00:1::1]'],
  ['::1', '[::1]:9000', '[::2]:1'],
  ['[FD00:0::1]:9000', '[fd00::1]:9000', '[fd00::1]'],
  ['192.0.2.1:80', '192.0.2.1', '192.0.2.1:81'],
  ['Example.org', 'a.example.org.', 'badexample.org'],
  ['.example.org', 'example.org', 'example.org.test'],
  ['*.example.org:81', 'a.example.org:81', 'a.example.org'],
  ['10.0.0.0/33,,. a.test', 'a.test', '10.0.0.0'],
])('NO_PROXY=%s exempts %s, but not %s', (NO_PROXY, ...hosts) => {
  const env = { NO_PROXY, HTTP_PROXY: 'http://proxy' };
  expect(hosts.map((host) => proxyFor(new URL(`http://${host}`), env)?.host)).toEqual([undefined, 'proxy']);
});

test.each([
  [{ HTTP_PROXY: 'one:3128' }, ['one:3128', 'one:3128']],
  [{ HTTPS_PROXY: 'http://[::1]:3128/' }, [undefined, '[::1]:3128']],
  [{ HTTP_PROXY: 'one', http_proxy: 'two', https_proxy: 'socks5://three' }, ['two', 'three']],
  [{ HTTP_PROXY: 'one', no_proxy: 'localhost,*' }, [undefined, undefined]],
])('%j chooses %j for http and https', (env, expected) => {
  expect(['http', 'https'].map((scheme) => proxyFor(new URL(`${scheme}://a.test`), env)?.host)).toEqual(
    expected,
  );
});

test.each(['http://ann:hunter2@', 'http://ann:1234/5@proxy', 'ftp://ann:hunter2@proxy'])(
  'the error for %s names only the variable',
  (HTTP_PROXY) => {
    expect(() => proxyFor(new URL('http://a.test'), { HTTP_PROXY })).toThrow(
      /^the proxy HTTP_PROXY cannot be used \(ERR_INVALID_URL\)$/,
    );
  },
);
