import { expect, test } from 'vitest';
import { parseCons } from '@/lib/services/core/command-output/connections';
import { keeperRefusal, replyKind } from '@/lib/services/core/command-output/refusals';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { tableOf } from '@/lib/services/core/command-output/tables';

/** Responses in the format of ClickHouse Keeper's FourLetterCommand.cpp. */

const srvr = (zxid: string) =>
  `ClickHouse Keeper version: v25.8.3.66-lts-1df6b6a\nLatency min/avg/max: 0/1/2\nReceived: 68\nSent: 67\nConnections: 2\nOutstanding: 0\nZxid: ${zxid}\nMode: follower\nNode count: 8\n`;

test.each(['35', '0x23'])('parses srvr with the zxid %s', (zxid) => {
  expect(parseSrvr(srvr(zxid))).toMatchObject({
    version: 'v25.8.3.66-lts-1df6b6a',
    mode: 'follower',
    zxid: '0x23',
    nodeCount: 8,
    latencyMs: { min: 0, avg: 1, max: 2 },
  });
});

test('parses cons lines that have no ops field after the address', () => {
  const line =
    ' [::ffff:10.0.0.7]:47082(recved=42,sent=41,sid=0x00000000000000ff,lop=Get,est=1700000000000,to=30000,lcxid=0x1,lzxid=0x22,lresp=1700000001000,llat=0,minlat=0,avglat=0,maxlat=1)\n';
  expect(parseCons(line)).toMatchObject([
    { address: '[::ffff:10.0.0.7]:47082', sessionId: 255n, received: 42, lastOp: 'Get', timeoutMs: 30_000 },
  ]);
  expect(tableOf('cons', line)?.columns.slice(0, 3)).toEqual(['address', 'recved', 'sent']);
});

test('recognises the not-serving message, and explains how to enable a rejected word', () => {
  expect(replyKind('This instance is not currently serving requests')).toBe('notServing');
  expect(keeperRefusal('k:9181', ['hash'])).toEqual({
    faultCode: { code: 'keeperLacks', member: 'k:9181', detail: 'hash' },
    enableWith: null,
  });
  expect(keeperRefusal('k:9181', ['dump']).enableWith).toMatch(/^<four_letter_word_allow_list>.*,dump</);
});
