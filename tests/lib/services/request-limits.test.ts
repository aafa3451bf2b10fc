import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { ApiError } from '@/lib/api/errors';
import { JsonSize } from '@/lib/api/json-size';
import { parsed, route } from '@/lib/services/http';
import { readBody } from '@/lib/services/core/http/request-body';
import { callRoute, cluster, startServices } from '../../support/console-host';

const read = (body: string): Promise<unknown> =>
  readBody(
    new Request('http://127.0.0.1/', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    }),
  );

test('rejects a body with too many values or nesting levels before parsing it', async () => {
  await expect(read(`[${'0,'.repeat(20_000)}`)).rejects.toThrow('The body has more than 20000 values.');
  await expect(read('['.repeat(65))).rejects.toThrow('The body is nested more than 64 levels deep.');
  expect(await read(JSON.stringify(Array(9_000).fill([])))).toHaveLength(9_000);
});

test('large bodies share a budget until their response is sent, and small ones are exempt', async () => {
  const waiting: (() => void)[] = [];
  const post = route({ auth: 'everybody', body: z.string(), reply: z.null() }, async ({ body }) => {
    if (body.length > 100) await new Promise<void>((resolve) => waiting.push(resolve));
    return null;
  });
  const send = (body: string) => callRoute(post, 'POST', '', { body });
  const large = 'x'.repeat(14 * 2 ** 20);
  const host = startServices([cluster('a', [1])]);
  onTestFinished(() => host.stop());
  const sent = Array.from({ length: 6 }, () => send(large));
  await expect.poll(() => waiting.length).toBe(6);
  expect((await send(large)).body.error).toMatchObject({ code: 'TOO_MANY' });
  expect((await send('small')).status).toBe(200);
  waiting.shift()!();
  await Promise.race(sent);
  sent.push(send(large));
  await expect.poll(() => waiting.length).toBe(6);
  for (const answer of waiting) answer();
  expect((await Promise.all(sent)).map(({ status }) => status)).toEqual(Array(7).fill(200));
});

test('ignores brackets inside JSON strings, wherever a chunk ends', () => {
  const body = Buffer.from(JSON.stringify([`"${'['.repeat(100)}`, '\\', '['.repeat(100)]));
  const size = new JsonSize();
  for (const byte of body) size.add(Uint8Array.of(byte));
  expect(size.refusal).toBeNull();
  size.add(Buffer.from('['.repeat(65)));
  expect(size.refusal?.message).toContain('nested');
});

test('a validation error lists ten problems and counts the rest', () => {
  expect(() => parsed(z.array(z.string()), Array(5_000).fill(0), 'body')).toThrow(
    /; 9: [^;]*; and 4990 more\.$/,
  );
});

test('does not run refinements on a string that is too long', () => {
  const seen: string[] = [];
  const text = z
    .string()
    .max(3)
    .refine((one) => seen.push(one) > 0);
  const schema = z.discriminatedUnion('is', [
    z.object({ is: z.literal('a'), texts: z.array(text).optional() }),
  ]);
  expect(() => parsed(schema, { is: 'a', texts: ['abc', 'abcd'] }, 'body')).toThrow('texts.1: Too big');
  expect(seen).toEqual(['abc']);
});

test('an error truncates the input that it quotes, but not a stored value', () => {
  const long = 'x'.repeat(100_000);
  const { message, details } = new ApiError('NO_NODE', `No ${long}. Try again.`, { path: long, data: long });
  expect(message).toMatch(/^No x{997}…x{988}\. Try again\.$/);
  expect([String(details.path).length, details.data]).toEqual([2_001, long]);
});
