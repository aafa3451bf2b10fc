import { describe, expect, test } from 'vitest';
import { isLoopback } from '@/lib/base/loopback';
import {
  allowedHostNames,
  hostAsSent,
  hostNames,
  isAllowedHost,
  isInnerHost,
  isProbe,
} from '@/lib/launch/hosts';

describe('Host header check', () => {
  const allowed = allowedHostNames('10.1.2.3', ['zk.example.com']);

  test.each([
    'localhost:3000',
    '127.0.0.1',
    '[::1]:3000',
    '10.1.2.3:3000',
    'ZK.example.com',
    'zk.example.com:443',
  ])('allows %s', (header) => {
    expect(isAllowedHost(header, allowed)).toBe(true);
  });

  test.each([
    undefined,
    '',
    'evil.example',
    'localhost.evil.example',
    '127.0.0.1.nip.io:3000',
    'a@localhost',
    'localhost/x',
    '10.1.2.4',
  ])('rejects %s', (header) => {
    expect(isAllowedHost(header, allowed)).toBe(false);
  });

  test('listening on all addresses does not allow every host name', () => {
    expect(isAllowedHost('0.0.0.0:3000', allowedHostNames('0.0.0.0', []))).toBe(false);
    expect(isLoopback('0.0.0.0')).toBe(false);
    expect(['127.0.0.1', '127.8.8.8', '::1', 'localhost'].every(isLoopback)).toBe(true);
  });
});

describe('behind a proxy', () => {
  const names = hostNames('0.0.0.0', ['zk.example.com', 'zk.example.co.uk']);

  test.each([
    undefined,
    'zoodeck:3000',
    '10.1.2.3:3000',
    'console.tools.svc',
    'node-1.internal',
    'console.dc.example.com:3000',
  ])('accepts %s as the proxy’s internal name for the console', (header) => {
    expect(isInnerHost(header, names.allowed)).toBe(true);
  });

  test.each(['evil.example', 'evil.com:3000', 'evil.co.uk', 'zk.example.com.evil.net', 'a@localhost'])(
    'rejects %s as an internal name',
    (header) => {
      expect(isInnerHost(header, names.allowed)).toBe(false);
    },
  );

  test.each([
    // The port is omitted, is the default, or is the proxy's internal port.
    ['zk.example.com', 'https://zk.example.com:8443', undefined, 'zk.example.com:8443'],
    ['zk.example.com:443', 'https://zk.example.com', undefined, 'zk.example.com'],
    ['zk.example.com:8080', 'https://zk.example.com', 'same-origin', 'zk.example.com'],
    // The proxy's internal name for the console.
    ['127.0.0.1:3000', 'http://zk.example.com', undefined, 'zk.example.com'],
    ['zoodeck:3000', 'http://localhost:8080', 'same-origin', 'localhost:8080'],
  ])('Host %s with origin %s (%s) resolves to %s', (host, origin, site, sent) => {
    expect(hostAsSent(host, { origin, site }, names)).toBe(sent);
  });

  test.each([
    ['zk.example.com:3000', 'http://zk.example.com:9000', undefined],
    ['127.0.0.1:3000', 'http://localhost:9000', undefined],
    ['127.0.0.1:3000', 'http://localhost:9000', 'same-site'],
    ['127.0.0.1:3000', 'http://evil.example', 'same-origin'],
    ['zk.example.com', 'http://zk.example.co.uk', undefined],
    ['zk.example.com', 'null', undefined],
    ['zk.example.com', undefined, 'same-origin'],
  ])('keeps Host %s for origin %s (%s), which may be another application', (host, origin, site) => {
    expect(hostAsSent(host, { origin, site }, names)).toBe(host);
  });
});

describe('a probe', () => {
  const urls = ['/api/health', '/api/health/ready?verbose', '/api/metrics'];
  const asks = (name: string, headers = {}, method = 'GET') =>
    urls.map((url) => isProbe({ method, headers }, url, name));
  const programs = [
    {},
    { 'user-agent': 'Prometheus/2.42.0', accept: 'text/plain;version=0.0.4;q=0.5,*/*;q=0.1' },
    { 'user-agent': 'kube-probe/1.33', 'accept-encoding': 'gzip' },
  ];
  const browsers = [
    { 'user-agent': 'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36' },
    // A script can fake its user agent and send an empty Accept-Language, but it cannot omit that header.
    { 'user-agent': 'Prometheus/2.42.0', 'accept-language': '' },
    { 'user-agent': '', 'sec-fetch-mode': 'cors' },
    { origin: 'null' },
    { cookie: 'a=b' },
  ];

  test.each([
    'zoodeck:3000',
    'zoodeck.monitoring:3000',
    'zoodeck.tools.svc.cluster.local',
    'metrics.example.org',
  ])('to the host name %s is allowed from programs but not from browsers', (name) => {
    for (const headers of programs) expect(asks(name, headers)).toEqual([true, true, true]);
    for (const headers of browsers)
      expect(asks(name, headers), JSON.stringify(headers)).toEqual([false, false, false]);
  });

  test.each(['', '10.244.1.7:3000', '[fd00::7]:3000', '192.0.2.1'])(
    'with the empty or IP address Host "%s" is allowed from any client',
    (name) => {
      for (const headers of [...programs, ...browsers]) {
        expect([...asks(name, headers), ...asks(name, headers, 'HEAD')]).not.toContain(false);
      }
    },
  );

  test.each(['10.244.1.7.nip.io:3000', 'a@10.244.1.7', '10.244.1.7/x', ' '])(
    'with the Host "%s" is not treated as addressed by IP',
    (name) => {
      expect(asks(name, browsers[0])).toEqual([false, false, false]);
    },
  );

  test('must be a read request for a health or metrics endpoint', () => {
    expect(asks('', {}, 'POST')).toEqual([false, false, false]);
    for (const url of ['/', '/api/clusters', '/api/health/../clusters', '/api/metricsx', '/api/%68ealth']) {
      expect(isProbe({ method: 'GET', headers: {} }, url, '10.244.1.7'), url).toBe(false);
    }
  });
});

test('an IPv6 address is allowed in any spelling, and a wildcard in none', () => {
  const allowed = allowedHostNames('0:0:0:0:0:0:0:0', ['[2001:DB8:0:0::07]']);
  const headers = ['[2001:db8::7]:3000', '[::1]', '[2001:db8::8]', '[::]:3000'];
  expect(headers.map((header) => isAllowedHost(header, allowed))).toEqual([true, true, false, false]);
});
