import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { route } from '@/lib/services/http';
import { startServices, type ServicesHost } from '../../support/console-host';

let host: ServicesHost;
beforeAll(() => {
  host = startServices([]);
});
afterAll(() => host.stop());

test('validates and serializes a shared reply once, and any other reply every time', async () => {
  let checks = 0;
  const reply = z.object({ text: z.string() }).refine(() => (checks += 1) > 0);
  const same = { text: 'é' };
  const ask = async (isShared: boolean, answer: () => { text: string }) => {
    const handler = route({ auth: 'people', reply, isShared }, answer);
    const response = await handler(new Request('http://127.0.0.1/api/x'), { params: Promise.resolve({}) });
    expect(response.headers.get('content-type')).toBe('application/json');
    return response.json() as Promise<unknown>;
  };
  for (let browser = 0; browser < 20; browser += 1) expect(await ask(true, () => same)).toEqual(same);
  expect(checks).toBe(1);
  expect(await ask(true, () => ({ text: 'new' }))).toEqual({ text: 'new' });
  same.text = 'changed';
  expect(await ask(false, () => same)).toEqual({ text: 'changed' });
  expect(checks).toBe(3);
});
