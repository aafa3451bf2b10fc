import { expect, test } from 'vitest';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { JobUser, wideTree } from './job-user';
import { asUser, rulesWith } from './people';
import { plant } from './plant';
import type { ServiceScene } from './service-scene';

/** What jobs do when a login provider or a directory changes an account. The console learns of it from the next login. */

export const providerRules = rulesWith(
  [
    { name: 'admins', who: ['user:olga'], can: ['all'] },
    { name: 'editors', who: ['group:dev'], can: ['delete'] },
  ],
  { approval: [{ paths: ['/guarded/**'] }] },
);

interface Provider {
  /** Logs in as Ann in a new browser, and returns its cookie header. */
  readonly logIn: () => Promise<string>;
  readonly setIsDeveloper: (is: boolean) => Promise<void>;
  /** Gives the name to another account in the same group. */
  readonly replaceAccount: () => Promise<void>;
}

export function testJobsOfProvider(
  scene: ServiceScene,
  { logIn, setIsDeveloper, replaceAccount }: Provider,
): void {
  const olga = new JobUser(asUser('olga'));
  const logOut = (cookie: string) =>
    accounts().logins.end(cookieOf({ headers: new Headers({ cookie }) }, loginCookie())!);
  const visit = async () => logOut(await logIn());

  async function planned(root: string) {
    await plant(scene.client, wideTree(root));
    await setIsDeveloper(true);
    const cookie = await logIn();
    const ann = new JobUser({ cookie });
    return { ann, cookie, job: await ann.plan({ kind: 'deleteTree', paths: [root] }) };
  }

  test('a job goes on after a logout and another login', async () => {
    const { ann, cookie, job } = await planned('/app');
    await ann.startAnd(job, () => (logOut(cookie), visit()));
    expect((await olga.settled(job)).state).toBe('done');
  });

  test('a job stops once a login lacks the group', async () => {
    const { ann, job } = await planned('/app');
    await ann.startAnd(job, () => setIsDeveloper(false).then(visit));
    expect(await olga.settled(job)).toMatchObject({ state: 'interrupted', error: { lost: 'permission' } });
  });

  test.each([
    ['lacks the group', () => setIsDeveloper(false)],
    ['is of another account with that name', replaceAccount],
  ])('a request is not approved once a login %s', async (_, change) => {
    const { ann, job } = await planned('/guarded/app');
    await ann.run(job, { without: 'ask' });
    await change();
    await visit();
    expect((await olga.decide(job)).body.error).toMatchObject({ code: 'REQUESTER_FORBIDDEN' });
  });
}
