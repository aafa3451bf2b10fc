import { afterEach, expect, test } from 'vitest';
import { faultKind, type FaultCode } from '@/lib/api/fault-code';
import { problemFigures } from '@/lib/api/problem-figures';
import type { Problem } from '@/lib/api/problems';
import { memberName } from '@/lib/base/connection-string';
import type { ZooKeeperClient } from '@/lib/client';
import { dialerOf } from '@/lib/client/transports';
import { hopError } from '@/lib/connect/tunnel/hop-error';
import { faults } from '@/lib/i18n/en/faults';
import { faultCodeOf, faultMessage, localizeFault } from '@/lib/services/core/four-letter/fault-codes';
import { sendFourLetterWord, type WordError } from '@/lib/services/core/four-letter/send';
import { failedLogin } from '@/lib/services/health/diagnosis/detectors/console/connection';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { otherClient } from '../../../../support/other-client';
import { freePort } from '../../../../support/ports';
import { sources } from '../../../../support/sources';
import { until } from '../../../../support/wait';

let fake: FakeMember | undefined;
let client: ZooKeeperClient | undefined;
afterEach(async () => {
  await client?.close();
  await fake?.stop();
  fake = client = undefined;
});

const member = 'zk1.example:2181';

test('each sentence leads back to its own code and arguments', () => {
  expect(Object.keys(faults).sort()).toEqual([...faultKind.options].sort());
  for (const code of faultKind.options.filter((one) => one !== 'hop')) {
    const fault: FaultCode = {
      code,
      ...(faults[code].includes('{member}') && { member }),
      ...(faults[code].includes('{detail}') && { detail: 'a (b).c' }),
    };
    expect(faultCodeOf(faultMessage(fault))).toEqual(fault);
    expect(faultCodeOf(faultMessage(fault).slice(0, -1))).toEqual(fault);
    expect(localizeFault(fault).zh).toMatch(/\p{sc=Han}/u);
  }
});

test('the client library and the latency probe still write the sentences of sessions', () => {
  const source = sources(/^lib\/(client|services\/core\/latency)\/.*\.ts$/)
    .map(({ text }) => text.toLowerCase())
    .join('\n');
  const ofSessions = faultKind.options.slice(faultKind.options.indexOf('closed'));
  const missing = [...ofSessions, 'speaksHttp', 'speaksTls', 'speaksSsh', 'foreignBytes', 'notServingWord']
    .flatMap((code) => faults[code as keyof typeof faults].split(/[: ]*\{\w+\} ?|\.$/))
    .filter((part) => !source.includes(part.toLowerCase()));
  expect(missing).toEqual([]);
});

test('a rare sentence has no code, and an error of the operating system is quoted', () => {
  expect(faultCodeOf(`${member} answered request 7, but the reply was out of order`)).toBeUndefined();
  expect(faultCodeOf(`${member}: self-signed certificate`)).toBeUndefined();
  expect(faultCodeOf(`${member}: read ECONNRESET`)).toEqual({
    code: 'unreachable',
    member,
    detail: 'ECONNRESET',
  });
  expect(faultCodeOf(`${member}: getaddrinfo ENOTFOUND zk1.example`)).toEqual({ code: 'noAddress', member });
});

async function faultsAt(port: number): Promise<(FaultCode | undefined)[]> {
  const options = { dialer: dialerOf({}), timeoutMs: 10_000, bytesMax: 1_000 };
  const word = await sendFourLetterWord({ host: '127.0.0.1', port }, 'srvr', options).catch(
    (error: unknown) => error,
  );
  client = otherClient(port);
  const session = await until('the session fails', () => client!.status.fault ?? undefined);
  return [(word as WordError).faultCode, faultCodeOf(session)];
}

test('a word and a session give the same code for a closed port', async () => {
  const port = await freePort();
  const refused = { code: 'refused', member: `127.0.0.1:${port}` };
  expect(await faultsAt(port)).toMatchObject([refused, refused]);
});

test('a word and a session give the same code for an HTTP server', async () => {
  fake = await startFakeMember(() => 'HTTP/1.1 400 Bad Request\r\n\r\n');
  const http = { code: 'speaksHttp', member: memberName(fake.member) };
  expect(await faultsAt(fake.member.port)).toEqual([http, http]);
});

test('the failure of a jump host keeps its own texts', async () => {
  const failure = hopError({ kind: 'jump', label: 'ops@bastion:22' }, 'refused');
  const dialer = { ...dialerOf({}), connect: () => Promise.reject(failure) };
  const options = { dialer, timeoutMs: 10_000, bytesMax: 1_000 };
  const error = (await sendFourLetterWord({ host: 'zk1', port: 2181 }, 'srvr', options).catch(
    (thrown: unknown) => thrown,
  )) as WordError;
  expect(error.message).toBe(failure.message);
  expect(localizeFault(error.faultCode).zh).toContain(failure.explained.is.zh);
});

test('a failed login keeps its English reason, and has a Chinese one', () => {
  const reason = `${member} refused the SASL user or password`;
  const facts = { failedLogin: { since: 1, reason, method: 'other' } };
  const [problem] = failedLogin(facts as Parameters<typeof failedLogin>[0]) as Problem[];
  expect(problemFigures(problem!, 'en')['reason']).toBe(reason);
  expect(`${problemFigures(problem!, 'zh-CN')['reason']}。`).toBe(
    localizeFault({ code: 'saslRefused', member }).zh,
  );
});
