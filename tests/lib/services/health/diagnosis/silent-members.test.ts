import { expect, test } from 'vitest';
import { problems as chinese } from '@/lib/i18n/zh-CN/problems';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { Silence } from '@/lib/services/core/probes/sources/silence';
import { factsWith } from '../../../../support/facts';

/** The messages about a member that the console cannot reach. */

const now = 1_000_000;
const moved = { from: '10.0.0.3', to: '10.0.0.9', since: now - 61_000 };

function reading(at: number, more: Partial<ProbeReading>): ProbeReading {
  const known = { at, up: true, role: 'follower', source: 'mntr', probeMs: 2, quorumSize: 3 } as const;
  return { ...nothingMeasured, ...known, fault: null, blindSpots: [], ...more };
}

/** The member has the state `then` for the last minute. `isCounted` says whether the leader counts it. */
function lineOf(then: Partial<ProbeReading>, isCounted: boolean) {
  const times = [now - 120_000, now - 60_000, now - 30_000, now];
  const leads = { role: 'leader', syncedFollowers: isCounted ? 2 : 1 } as const;
  const trails = [
    { name: 'zk1.shop:2181', readings: times.map((at) => reading(at, leads)) },
    { name: 'zk2.shop:2181', readings: times.map((at) => reading(at, {})) },
    { name: 'zk3.shop:2181', readings: times.map((at, index) => reading(at, index === 0 ? {} : then)) },
  ];
  const [problem, ...others] = diagnose(factsWith({ now, trails }));
  expect(others).toEqual([]);
  return {
    problem: problem!,
    english: `${sentenceOf(problem!)}. ${nextStepOf(problem!)}`,
    chinese: sentenceOf(problem!, chinese),
  };
}

const down = { up: false, role: 'down', quorumSize: null } as const;

test.each<[Silence, string, string]>([
  ['refused', 'zk3.shop:2181 does not answer: its port refuses connections.', '端口拒绝连接'],
  ['unreachable', 'zk3.shop:2181 does not answer: connections time out.', '连接超时'],
  [
    'hangs',
    'zk3.shop:2181 does not answer: it accepts connections, and sends no reply.',
    '能建立连接，但收不到回复',
  ],
  ['noAddress', 'zk3.shop:2181 does not answer: its host name does not resolve.', '主机名无法解析'],
  ['noRoute', 'zk3.shop:2181 does not answer: there is no route to its address.', '没有到这个地址的路由'],
  ['certificate', 'zk3.shop:2181 does not answer: its TLS certificate is not trusted.', 'TLS 证书不受信任'],
  ['ownCertificate', 'it does not accept the console’s TLS certificate.', '服务器不接受控制台的 TLS 证书'],
  [
    'weakTls',
    'is too weak, and needs at least 2,048 bits and SHA-256.',
    '需要至少 2048 位的密钥和 SHA-256 签名',
  ],
  ['handshake', 'zk3.shop:2181 does not answer: the TLS handshake fails.', 'TLS 握手失败'],
  [
    'foreign',
    'zk3.shop:2181 does not answer: another program answers on its port.',
    '端口上响应的是其他程序',
  ],
])('describes the failure %s in both languages', (silence, english, inChinese) => {
  const lost = lineOf({ ...down, silence }, false);
  expect(lost.problem.kind).toBe('memberDown');
  expect(lost.english).toContain(english);
  expect(lost.chinese).toContain(inChinese);
  const hidden = lineOf({ ...down, silence }, true);
  expect(hidden.problem.kind).toBe('outOfReach');
  expect(hidden.english).toContain(
    'zk3.shop:2181 does not answer the console, although it is part of the quorum: ',
  );
});

test.each<[Silence, string]>([
  ['weakTls', 'Replace its weak key'],
  ['certificate', 'the CA that the console trusts'],
  ['ownCertificate', 'Give the console a certificate'],
  ['handshake', 'failed TLS handshake in its log'],
  ['unreachable', 'the network path'],
])('the advice for the failure %s of a member in the quorum fits its cause', (silence, advice) => {
  expect(nextStepOf(lineOf({ ...down, silence }, true).problem)).toContain(advice);
});

test('a closed port of a member in the quorum rules out that it has stopped', () => {
  const { problem } = lineOf({ ...down, silence: 'refused' }, true);
  expect(problem.candidates).toContainEqual(
    expect.objectContaining({ cause: 'clientPort', status: 'possible' }),
  );
  expect(problem.candidates!.at(-1)).toMatchObject({ cause: 'stopped', status: 'excluded' });
});

test('reports a changed DNS address with both addresses and the time of the change', () => {
  const { problem, english } = lineOf({ ...down, silence: 'moved', moved }, true);
  expect(problem).toMatchObject({ kind: 'outOfReach', since: moved.since });
  expect(english).toContain(
    'zk3.shop now resolves to 10.0.0.9 instead of 10.0.0.3, and nothing answers there. ',
  );
  expect(english).toContain('Check DNS.');
});

test('reports a member that only the console’s existing session still reaches', () => {
  const held = { role: 'unknown', source: 'client', quorumSize: null, silence: 'refused' } as const;
  expect(lineOf({ ...held, silence: 'moved', moved }, true).problem).toMatchObject({
    kind: 'outOfReach',
    since: moved.since,
  });
  const missed = lineOf(held, false);
  expect(missed.problem).toMatchObject({ kind: 'outOfReach', since: now - 60_000 });
  expect(missed.english).toContain('The console’s existing session still works, but new connections fail.');
});
