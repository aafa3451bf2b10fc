import fs from 'node:fs';
import path from 'node:path';
import { randomBytes } from 'node:crypto';
import { generateX25519Identity } from 'age-encryption';
import { expect, test } from 'vitest';
import type { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { archiver } from '@/lib/services/bulk/archive/archiver';
import { succession } from '@/lib/services/bulk/archive/succession';
import { requireSuccessorsAdministrator } from '@/lib/services/bulk/archive/takeover-access';
import { accounts } from '@/lib/services/core/access/accounts';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import type { Person } from '@/lib/services/core/access/person';
import { Random } from '../sim/random';
import { loginWith } from '../support/people';
import { until } from '../support/wait';
import { archiveScene, change, configure, flip, folder, key, names, save, start } from './archive-scene';

/** Who may take over on a replaced console. e2e/takeover has the page and the operator's command. */

archiveScene();

function setAdministrators(who: readonly string[]): Promise<unknown> {
  const access = loginWith([{ name: 'admins', who: ['user:admin', ...who], can: ['settings'] }]);
  return setConfiguredSettings({ ...consoleHost().settings, access });
}

async function boot(data: string, who: readonly string[]): Promise<void> {
  await start(data);
  await setAdministrators(who);
  await succession().check();
}

function personOf(way: Person['way'], user: string | null, token?: string): Person {
  const claims = { user, groups: [], token: user === null ? token! : null };
  return { way, claims, limits: null, facts: token === undefined ? {} : { token } };
}

const addToken = (name: string, owner: string | null) =>
  accounts().tokens.add({
    name,
    owner,
    way: owner === null ? null : 'password',
    groups: [],
    limits: null,
    ends: null,
  });

const takeOverAs = (person: Person): Promise<ApiError | void> =>
  asActor({ ...backgroundActor, person }, () => archiver().takeOver()).catch((error: ApiError) => error);

const kinds = {
  user: (name: string) => personOf('password', name),
  personalToken: (name: string) => personOf('token', name, 'own'),
  serviceToken: (name: string) => personOf('token', null, name),
  provider: (name: string) => personOf('oidc', name),
};
const fates = ['kept', 'demoted', 'removed', 'recreated', 'newPassword', 'newGroups'] as const;

test('an account may take over exactly if the successor has it unchanged, and with the permission', async () => {
  const random = new Random(Number(process.env.TAKEOVER_SEED ?? 1));
  const all = Object.entries(kinds).flatMap(([kind, make]) =>
    fates
      .slice(0, { provider: 2, serviceToken: 4 }[kind])
      .map((fate) => ({ kind, fate, make, name: `${kind} ${random.int(0, 999_999)} 王` })),
  );
  const subjectOf = ({ kind, name }: (typeof all)[0]) =>
    `${kind === 'serviceToken' ? 'token' : 'user'}:${name}`;
  const add = async ({ kind, name }: (typeof all)[0]): Promise<void> => {
    if (kind === 'serviceToken') addToken(name, null);
    else if (kind !== 'provider') await accounts().users.add(name, 'password', []);
    if (kind === 'personalToken') addToken('own', name);
  };
  await boot('old', all.map(subjectOf));
  for (const one of all) await add(one);
  await save();

  await boot('new', all.filter(({ fate }) => fate !== 'demoted').map(subjectOf));
  for (const waiting = [...all]; waiting.length > 0;) {
    const one = waiting.splice(random.int(0, waiting.length - 1), 1)[0]!;
    const { users, tokens } = accounts();
    if (one.fate === 'removed' || one.fate === 'recreated') {
      if (one.kind === 'user') users.remove(one.name);
      else if (one.kind === 'personalToken') tokens.removeAllOf(one.name);
      else tokens.remove(one.name);
    }
    if (one.fate === 'recreated') await add(one);
    if (one.fate === 'newPassword') await users.update(one.name, { password: 'another' });
    if (one.fate === 'newGroups') await users.update(one.name, { groups: ['guests'] });
  }
  // The archive is larger than the part that a replaced console reads.
  await save(randomBytes(3_000_000));

  await boot('old', all.map(subjectOf));
  for (const { kind, fate, make, name } of all) {
    const outcome = await requireSuccessorsAdministrator(make(name), succession().listing).then(
      () => 'allowed',
      (error: ApiError) => error.code,
    );
    expect(outcome, `${kind} ${fate}`).toBe(fate === 'kept' ? 'allowed' : 'TAKEOVER_DENIED');
  }
  const user = (wanted: string) => kinds.user(all.find(({ fate }) => fate === wanted)!.name);
  const stored = fs.readdirSync(folder);
  expect(await takeOverAs(user('removed'))).toMatchObject({
    message: expect.stringContaining('zoodeck takeover'),
  });
  expect([fs.readdirSync(folder), succession().failure]).toEqual([stored, null]);
  expect(await takeOverAs(user('kept'))).toBe(undefined);
  expect(archiver().status()).toMatchObject({ generation: 2, replacedBy: null });
});

test('a console without evidence refuses, says why, and names the command', async () => {
  const ann = kinds.provider('ann');
  const who = ['user:ann'];
  const expectRefusal = async (reason: string): Promise<void> => {
    const error = await takeOverAs(ann);
    expect(error).toMatchObject({ code: 'TAKEOVER_UNVERIFIED', message: expect.stringContaining(reason) });
    expect([error!.message.includes('"zoodeck takeover --data '), archiver().status().generation]).toEqual([
      true,
      0,
    ]);
  };
  await boot('old', who);
  await save();
  await boot('new', who);
  await boot('old', who);
  await expectRefusal('The other console has no archive there.');

  configure({}, [await generateX25519Identity(), key]);
  await boot('new', who);
  await save();
  configure({}, [key]);
  await boot('old', who);
  await expectRefusal('was encrypted with another key');

  await boot('new', who);
  await save();
  await boot('old', who);
  const newest = names().at(-1)!;
  change(newest, flip(400));
  await expectRefusal(`The archive ${newest} cannot be read. It is damaged.`);
  fs.writeFileSync(path.join(folder, newest), '');
  await expectRefusal('It is damaged.');

  await setConfiguredSettings({ ...consoleHost().settings, archive: undefined });
  await expectRefusal('"archive" is not set');
});

test('an administrator’s removal from the roles is archived at once', async () => {
  await boot('old', ['user:ann', 'user:bob']);
  await save();
  await setAdministrators(['user:ann']);
  await until('another archive', () => succession().state.last!.sequence === 2 || undefined);
  expect([succession().state.access!.administrators, archiver().status().nextAt]).toEqual([
    ['user:admin', 'user:ann'],
    null,
  ]);
});
