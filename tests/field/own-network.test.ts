import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { expect, test } from 'vitest';
import { canUnshare } from '../runner/own-network';

test('as root, these tests have a network with only loopback', () => {
  const firstLocalPort = Number.parseInt(readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8'));
  const isOwn = Object.keys(networkInterfaces()).join() === 'lo' && firstLocalPort === 47_000;
  expect(isOwn).toBe(canUnshare);
});
