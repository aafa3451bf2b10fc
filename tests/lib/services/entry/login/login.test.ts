import { afterEach, beforeEach, expect, test } from 'vitest';
import { POST as login } from '@/app/api/login/route';
import { POST as logout } from '@/app/api/logout/route';
import { GET as me } from '@/app/api/me/route';
import { GET as clusters } from '@/app/api/clusters/route';
import { accounts } from '@/lib/services/core/access/accounts';
import type { RouteHandler } from '@/lib/services/http';
import { ConcurrencyLimiter } from '@/lib/base/concurrency-limiter';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { loginWith } from '../../../../support/people';

let host: ServicesHost;
beforeEach(async () => {
  const access = {
    ...loginWith([{ name: 'all', who: ['*'], can: ['all'] }]),
    publicUrl: 'https://zk.example.org/zk',
  };
  host = startServices([cluster('one', [1])], undefined, access);
  await accounts().users.set('ann', 'correct horse', ['sre']);
});
afterEach(() => host.stop());

interface Answer {
  readonly status: number;
  readonly body: {
    readonly error?: { readonly code: string; readonly details: { readonly waitMs?: number } };
  };
  readonly cookie: string | null;
}

async function ask(
  handler: RouteHandler,
  body?: unknown,
  headers: Record<string, string> = {},
): Promise<Answer> {
  const request = new Request('http://127.0.0.1:3000/api/x', {
    method: body === undefined ? 'GET' : 'POST',
    headers: {
      host: '127.0.0.1:3000',
      'content-type': 'application/json',
      'x-zoodeck-remote-address': '192.0.2.1',
      'x-zoodeck-sub-path': '/zk',
      ...headers,
    },
    body: body === undefined ? undefined : JSON.stringify(body),
  });
  const response = await handler(request, { params: Promise.resolve({}) });
  return {
    status: response.status,
    body: (await response.json()) as Answer['body'],
    cookie: response.headers.get('set-cookie'),
  };
}

const idIn = (cookie: string | null): Record<string, string> => ({ cookie: cookie!.split(';')[0]! });

test('a login sets a secure cookie with only a random ID, scoped to the console’s path', async () => {
  const { status, cookie, body } = await ask(login, { name: ' ann ', password: 'correct horse' });
  expect(status).toBe(200);
  expect(cookie).toMatch(
    /^zoodeck-login-0=[\w-]{43}; Path=\/zk; Max-Age=\d+; HttpOnly; SameSite=Lax; Secure$/,
  );
  expect(body).toMatchObject({ person: { kind: 'user', name: 'ann', way: 'password' }, groups: ['sre'] });
  expect((await ask(clusters, undefined, idIn(cookie))).status).toBe(200);
});

test('a logout invalidates the login on the server and replaces the cookie', async () => {
  const { cookie } = await ask(login, { name: 'ann', password: 'correct horse' });
  const ended = await ask(logout, {}, idIn(cookie));
  expect(ended.cookie!.split(';')[0]).not.toBe(cookie!.split(';')[0]);
  for (const old of [cookie, ended.cookie]) {
    expect((await ask(clusters, undefined, idIn(old))).status).toBe(401);
    expect((await ask(me, undefined, idIn(old))).body).toMatchObject({ needsLogin: true, person: null });
  }
});

test('updating a user’s password and groups invalidates their existing logins', async () => {
  const { cookie } = await ask(login, { name: 'ann', password: 'correct horse' });
  await accounts().users.set('ann', 'correct horse', []);
  expect((await ask(clusters, undefined, idIn(cookie))).status).toBe(401);
});

test('a wrong password and an unknown user get the same response', async () => {
  const answers = [
    await ask(login, { name: 'ann', password: 'wrong' }),
    await ask(login, { name: 'nobody', password: 'wrong' }),
  ];
  expect(answers[0]).toMatchObject({ status: 401, cookie: null, body: { error: { code: 'LOGIN_REFUSED' } } });
  expect(answers[1]).toEqual(answers[0]);
  expect(host.warnings).toContain('loginRefused');
});

test('throttles many concurrent wrong passwords, but not a browser that the user logged in from', async () => {
  const known = await ask(
    login,
    { name: 'ann', password: 'correct horse' },
    { 'x-zoodeck-remote-address': '192.0.2.7' },
  );
  const left = await ask(logout, {}, idIn(known.cookie));
  const answers = await Promise.all(
    Array.from({ length: 20 }, (_, index) => ask(login, { name: 'ann', password: `guess ${index}` })),
  );
  expect(answers.filter(({ status }) => status === 401).length).toBeLessThanOrEqual(6);
  const refused = answers.find(({ status }) => status === 429)!;
  expect(refused.body.error!.details.waitMs).toBeGreaterThan(0);
  const right = { name: 'ann', password: 'correct horse' };
  expect((await ask(login, right, idIn(left.cookie))).status).toBe(200);
});

test('limits concurrent password checks and the length of their queue', async () => {
  const turnstile = new ConcurrencyLimiter(2, 3);
  const releases: (() => void)[] = [];
  let inside = 0;
  let most = 0;
  const work = async () => {
    most = Math.max(most, (inside += 1));
    await new Promise<void>((resolve) => releases.push(resolve));
    inside -= 1;
    return true;
  };
  const results = Array.from({ length: 6 }, () => turnstile.run(work));
  expect(await results[5]).toBeNull();
  for (let left = 5; left > 0; left -= 1) {
    await expect.poll(() => releases.length).toBeGreaterThan(0);
    releases.shift()!();
  }
  expect(await Promise.all(results.slice(0, 5))).toEqual([true, true, true, true, true]);
  expect(most).toBe(2);
});
