import { expect, test } from 'vitest';
import { Secret } from '@/lib/config/secret';
import { failureOf } from '@/lib/services/health/alerts/results';
import { send } from '@/lib/services/health/alerts/send';
import { freePort } from '../../../../support/ports';
import { startWebhook } from '../../../../support/webhook';

const all = { clusters: null, least: 'warn' } as const;
const post = (url: string) => send({ ...all, type: 'slack', url: new Secret(url) }, []).catch(failureOf);

test('classifies a delivery failure by cause and code', async () => {
  const hook = await startWebhook(302);
  const closed = await freePort();
  expect(await post(hook.url)).toEqual({ why: 'status', code: '302' });
  expect(await post(hook.url.replace('http:', 'https:'))).toMatchObject({ why: 'tls' });
  await hook.stop();
  const refused = { why: 'refused', code: 'ECONNREFUSED' };
  expect(await post(`http://127.0.0.1:${closed}/`)).toEqual(refused);
  const mail = {
    to: ['a@example.org'],
    from: 'b@example.org',
    username: null,
    password: null,
    requireTls: false,
  };
  const target = { ...all, ...mail, type: 'email', smtp: `smtp://127.0.0.1:${closed}` } as const;
  expect(await send(target, []).catch(failureOf)).toEqual(refused);
  expect(failureOf(new DOMException('aborted', 'TimeoutError'))).toEqual({
    why: 'timeout',
    code: 'ETIMEDOUT',
  });
});
