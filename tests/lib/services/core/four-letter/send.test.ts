import { afterEach, expect, test, vi } from 'vitest';
import { dialerOf } from '@/lib/client/transports';
import { WordError, sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { freePort } from '../../../../support/ports';

const options = { dialer: dialerOf({}), timeoutMs: 300, bytesMax: 1_000 };
let fake: FakeMember | null = null;
afterEach(async () => {
  await fake?.stop();
  fake = null;
});

async function fault(word: Promise<unknown>): Promise<WordError> {
  return word.then(
    () => expect.unreachable('it answered'),
    (error: unknown) => {
      expect(error).toBeInstanceOf(WordError);
      return error as WordError;
    },
  );
}

test('reads a response to the end across several packets', async () => {
  fake = await startFakeMember((_, socket) => {
    socket.write('im');
    setTimeout(() => socket.end('ok'), 20);
    return null;
  });
  expect(await sendFourLetterWord(fake.member, 'ruok', options)).toEqual({
    text: 'imok',
    bytes: 4,
    firstByteMs: expect.any(Number),
    truncated: false,
  });
  expect(fake.words).toEqual(['ruok']);
});

test('times out on a member that accepts the connection but does not respond', async () => {
  fake = await startFakeMember(() => null);
  const error = await fault(sendFourLetterWord(fake.member, 'mntr', options));
  expect(error.kind).toBe('timeout');
  expect(error.message).toContain('accepted the connection but did not answer within 300 ms');
});

test('truncates an endless response at the size limit', async () => {
  fake = await startFakeMember((_, socket) => {
    const more = () => socket.writable && socket.write(Buffer.alloc(400, 'x'), () => setImmediate(more));
    more();
    return null;
  });
  const answer = await sendFourLetterWord(fake.member, 'cons', options);
  expect(answer).toMatchObject({ bytes: 1_000, truncated: true });
  expect(answer.text).toHaveLength(1_000);
});

test('reports a refused connection as unreachable and an empty response as silent', async () => {
  const port = await freePort();
  const refused = await fault(sendFourLetterWord({ host: '127.0.0.1', port }, 'ruok', options));
  expect(refused.kind).toBe('unreachable');
  expect(refused.message).toBe(`127.0.0.1:${port} refuses connections.`);
  fake = await startFakeMember(() => '');
  expect((await fault(sendFourLetterWord(fake.member, 'ruok', options))).kind).toBe('silent');
});

test('recognises errors from a dialer in another copy of the module, as in a bundle', async () => {
  vi.resetModules();
  const { dialerOf: another } = await import('@/lib/client/transports');
  const member = { host: '127.0.0.1', port: await freePort() };
  const error = await fault(sendFourLetterWord(member, 'ruok', { ...options, dialer: another({}) }));
  expect(error.message).toBe(`127.0.0.1:${member.port} refuses connections.`);
});
