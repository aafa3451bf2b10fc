import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { parseBasePath } from '@/lib/config/base-path';
import { remoteAddressHeader, trustedProxyHeader } from '@/lib/config/host';
import { builtBasePath } from '@/lib/launch/built-base-path';
import { applyForwardedHeaders, trustedAddresses, withoutPrefix } from '@/lib/launch/forwarded';
import { encodingOf, rewriteResponse } from '@/lib/launch/rewrite';
import { withPrefix } from '@/lib/launch/with-prefix';

describe('a sub-path', () => {
  test('is parsed with or without a trailing slash', () => {
    expect(parseBasePath('/zk/')).toEqual({ path: '/zk', fault: null });
    expect(parseBasePath('/tools/zoo-keeper_1.x~')).toMatchObject({ path: '/tools/zoo-keeper_1.x~' });
    expect(parseBasePath('/')).toEqual({ path: '', fault: null });
  });

  test.each([
    'zk',
    '//host',
    '/a//b',
    '/a/../b',
    '/a b',
    '/a"b',
    "/a'b",
    '/<x>',
    '/a?b',
    '/%2e',
    '/api/x',
    '/c',
    `/${'a'.repeat(200)}`,
  ])('is rejected if it is %s', (text) => {
    expect(parseBasePath(text).fault).not.toBeNull();
  });

  test('is stripped from a request URL only if the URL starts with it', () => {
    expect(withoutPrefix('/zk/c/x?y=/zk', '/zk')).toBe('/c/x?y=/zk');
    expect(withoutPrefix('/zk', '/zk')).toBe('/');
    expect(withoutPrefix('/zk?a=1', '/zk')).toBe('/?a=1');
    expect(withoutPrefix('/zkother', '/zk')).toBe('/zkother');
    expect(withoutPrefix('/c/x', '/zk')).toBe('/c/x');
    expect(withoutPrefix('/c/x', '')).toBe('/c/x');
  });
});

describe('forwarded headers', () => {
  const trusts = trustedAddresses(['10.0.0.0/8', '::1', '192.168.1.1']);
  const asked = (remoteAddress: string, headers: Record<string, string>) =>
    ({ headers: { host: 'inner', ...headers }, socket: { remoteAddress } }) as unknown as IncomingMessage;
  const said = {
    'x-forwarded-prefix': '/zk/, /inner',
    'x-forwarded-host': 'outer, middle',
    'x-forwarded-for': '1.2.3.4, 9.9.9.9, 10.1.1.1',
  };

  test('from a trusted proxy give the first prefix and host, and the last non-proxy address', () => {
    for (const address of ['10.2.3.4', '::ffff:10.2.3.4', '::1', '192.168.1.1']) {
      const request = asked(address, said);
      expect(applyForwardedHeaders(request, trusts, '/configured')).toEqual({
        prefix: '/zk',
        innerHosts: ['middle', 'inner'],
      });
      expect(request.headers).toEqual({
        host: 'outer',
        [remoteAddressHeader]: '9.9.9.9',
        [trustedProxyHeader]: '1',
      });
    }
  });

  test('from an untrusted address are ignored', () => {
    const request = asked('192.168.1.2', {
      ...said,
      [remoteAddressHeader]: '6.6.6.6',
      [trustedProxyHeader]: '1',
    });
    expect(applyForwardedHeaders(request, trusts, '/configured')).toEqual({
      prefix: '/configured',
      innerHosts: [],
    });
    expect(request.headers).toEqual({ host: 'inner', [remoteAddressHeader]: '192.168.1.2' });
  });

  test('with an invalid prefix are rejected', () => {
    expect(() => applyForwardedHeaders(asked('::1', { 'x-forwarded-prefix': '//evil' }), trusts, '')).toThrow(
      RangeError,
    );
  });

  test.each([
    ['9.9.9.9, 1.2.3.4:4711', '1.2.3.4'],
    ['9.9.9.9, [2001:db8::1]:4711, 10.0.0.1:80', '2001:db8::1'],
    ['2001:db8::1', '2001:db8::1'],
    ['10.5.5.5, 10.0.0.1', '10.5.5.5'],
    ['9.9.9.9, unknown, 10.0.0.1', '10.0.0.1'],
    ['9.9.9.9, unknown', '::1'],
    ['', '::1'],
  ])('the client behind "%s" is %s', (hops, client) => {
    const request = asked('::1', { 'x-forwarded-for': hops });
    applyForwardedHeaders(request, trusts, '');
    expect(request.headers[remoteAddressHeader]).toBe(client);
  });

  test.each([
    ['for=192.0.2.60;proto=https;by=203.0.113.43', '192.0.2.60'],
    ['For="[2001:db8:cafe::17]:4711"', '2001:db8:cafe::17'],
    ['for=6.6.6.6, for=9.9.9.9;host=outer, for="10.0.0.1:80"', '9.9.9.9'],
    ['for=6.6.6.6, for=_hidden', '::1'],
    ['for=6.6.6.6, host=outer;proto=https', '::1'],
    ['for=6.6.6.6, by="a, for=7.7.7.7";for=9.9.9.9', '9.9.9.9'],
    ['for="6.6.6.6, for=9.9.9.9', '9.9.9.9'],
    ['x', '::1'],
  ])('the client in the header Forwarded: %s is %s', (forwarded, client) => {
    const request = asked('::1', { forwarded });
    applyForwardedHeaders(request, trusts, '');
    expect(request.headers[remoteAddressHeader]).toBe(client);
    expect(request.headers.host).toBe(forwarded.includes('host=') ? 'outer' : 'inner');
    expect(request.headers.forwarded).toBeUndefined();
  });

  test('X-Forwarded headers take precedence over Forwarded, which the client may have sent', () => {
    const request = asked('::1', { forwarded: 'for=6.6.6.6;host=evil', 'x-forwarded-for': '9.9.9.9' });
    applyForwardedHeaders(request, trusts, '');
    expect(request.headers).toEqual({
      host: 'inner',
      [remoteAddressHeader]: '9.9.9.9',
      [trustedProxyHeader]: '1',
    });
  });
});

describe('response rewriting', () => {
  /** Returns the response that a client receives when `answer` handles its request. */
  async function served(
    answer: (response: ServerResponse) => void,
    options: { prefix?: string; accept?: string; method?: string } = {},
  ): Promise<{ status: number; headers: IncomingMessage['headers']; body: Buffer }> {
    const server = createServer((request, response) => {
      rewriteResponse(response, options.prefix ?? '/zk', encodingOf(request.headers['accept-encoding']));
      answer(response);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    const headers = options.accept === undefined ? {} : { 'accept-encoding': options.accept };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get({ port, host: '127.0.0.1', headers, method: options.method, agent: false }, resolve).once(
        'error',
        reject,
      );
    });
    const chunks: Buffer[] = [];
    for await (const chunk of response) chunks.push(chunk as Buffer);
    server.close();
    return { status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(chunks) };
  }

  test('replaces the build-time base path with the sub-path, even across two writes', async () => {
    const { headers, body } = await served((response) => {
      response.writeHead(203, { 'content-type': 'text/html; charset=utf-8', 'content-length': 5 });
      response.write(`<a href="${builtBasePath}/é">${builtBasePath.slice(0, 9)}`);
      response.end(Buffer.from(`${builtBasePath.slice(9)}</a>`));
    });
    expect(body.toString()).toBe('<a href="/zk/é">/zk</a>');
    expect(headers['content-length']).toBe(String(body.length));
  });

  test('leaves binary content unchanged, and adds the sub-path to redirects', async () => {
    const bytes = Buffer.from(`\xff\x00${builtBasePath}`, 'latin1');
    const image = await served((response) => {
      response.setHeader('content-type', 'image/png');
      response.write(bytes);
      response.end();
    });
    expect(image.body.equals(bytes)).toBe(true);
    const to = (prefix: string, location: string) =>
      served((response) => void response.writeHead(308, { location }).end(), { prefix });
    expect((await to('/zk', `${builtBasePath}/x`)).headers.location).toBe('/zk/x');
    expect((await to('', builtBasePath)).headers.location).toBe('/');
  });

  test('compresses according to Accept-Encoding, and sends no body for HEAD', async () => {
    const text = `${builtBasePath} `.repeat(500);
    const html = (response: ServerResponse) => {
      response.setHeader('content-type', 'text/html');
      response.setHeader('vary', 'rsc');
      response.end(text);
    };
    const plain = text.replaceAll(builtBasePath, '/zk');
    const gzip = await served(html, { accept: 'gzip, deflate' });
    expect(gunzipSync(gzip.body).toString()).toBe(plain);
    expect(gzip.headers).toMatchObject({
      'content-encoding': 'gzip',
      vary: 'rsc, accept-encoding, x-forwarded-prefix',
    });
    const brotli = await served(html, { accept: 'gzip, br' });
    expect(brotliDecompressSync(brotli.body).toString()).toBe(plain);
    expect((await served(html, { accept: 'br;q=0' })).body.toString()).toBe(plain);
    expect((await served(html, { method: 'HEAD', accept: 'gzip' })).body).toHaveLength(0);
  });

  test('turns a link to the home page into / when there is no sub-path', () => {
    const link = `<a href="${builtBasePath}">`;
    expect(withPrefix(link, '')).toBe('<a href="/">');
    expect(withPrefix(link, '/zk')).toBe('<a href="/zk">');
  });
});
