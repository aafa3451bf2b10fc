import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Audit } from '@/lib/access/accounts/audit';
import { accountMigrations, accountsFile } from '@/lib/access/accounts/database';
import { Archive } from '@/lib/launch/archive/read';
import { restoreArchive } from '@/lib/launch/archive/restore';
import { writeArchive } from '@/lib/launch/archive/write';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { Random } from '../sim/random';
import { removeDir, tempDir } from '../support/temp';

/** What `zoodeck restore --force` keeps of the accounts that it replaces. tests/process/accounts.test.ts has the command. */

let home: string;
let now = 0;
const at = (name: string): string => path.join(home, name);
beforeEach(async () => void (home = await tempDir('revocations')));
afterEach(async () => {
  const links = fs.readdirSync('/proc/self/fd').map((fd) => `/proc/self/fd/${fd}`);
  const open = links.filter((link) => fs.existsSync(link)).map((link) => fs.readlinkSync(link));
  await removeDir(home);
  // Windows cannot rename an open file.
  expect(open.filter((file) => file.includes(path.basename(home)) && file.includes('.db'))).toEqual([]);
});

/** Writes rows directly, because hashing hundreds of passwords is slow. */
class Accounts implements Disposable {
  readonly db: Db;
  /** Today's audit log cannot write to an earlier schema. */
  private readonly isAudited: boolean;

  constructor(folder: string, migrations = accountMigrations) {
    this.db = openDatabase(accountsFile(at(folder)), migrations);
    this.isAudited = migrations === accountMigrations;
  }

  [Symbol.dispose](): void {
    this.db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    this.db.close();
  }

  change(act: string, name: string, sql = ''): void {
    now += 1;
    this.db.exec(sql.replaceAll('NAME', `'${name}'`).replaceAll('NOW', String(now)));
    if (!this.isAudited) return;
    const entry = { at: now, who: null, from: null, cluster: null, path: null, reason: null };
    new Audit(this.db).note({ ...entry, act, result: 'done', details: { name } });
  }

  /** A user with a login and a personal token, and a service token. */
  add(name: string): void {
    this.change(
      'userAdd',
      name,
      `INSERT INTO users (name, password, groups, added) VALUES (NAME, 'first', '["a","b"]', NOW);
       INSERT INTO tokens (hash, name, owner, groups, made) VALUES ('own ' || NAME, 'own', NAME, '[]', NOW), (NAME, NAME, NULL, '[]', NOW);
       INSERT INTO logins (hash, name, groups, way, facts, began, seen) VALUES (NAME, NAME, '[]', 'password', '{}', NOW, NOW)`,
    );
  }

  /** One line for each thing that gives access. */
  grants(): string[] {
    const rows = this.db.prepare<{ line: string }>(
      `SELECT name || ' password ' || password AS line FROM users UNION SELECT name || ' enabled' FROM users WHERE disabled IS NULL
       UNION SELECT name || ' group ' || value FROM users, json_each(groups) UNION SELECT hash || ' token' FROM tokens`,
    );
    return rows.all().map(({ line }) => line);
  }
}

const fates = {
  login: '',
  userRemove: 'DELETE FROM users WHERE name = NAME; DELETE FROM tokens WHERE owner = NAME',
  tokenRemove: 'DELETE FROM tokens WHERE hash = NAME',
  passwordReset: "UPDATE users SET password = 'second' WHERE name = NAME",
  userEdit: `UPDATE users SET groups = '["b","c"]' WHERE name = NAME`,
  userDisable: 'UPDATE users SET disabled = NOW WHERE name = NAME',
};
const acts = Object.keys(fates) as (keyof typeof fates)[];

function edit(folder: string, work: (accounts: Accounts) => void, migrations = accountMigrations): void {
  using accounts = new Accounts(folder, migrations);
  work(accounts);
}
function grantsIn(folder: string): string[] {
  using accounts = new Accounts(folder);
  expect(new Audit(accounts.db).check().fault).toBeNull();
  return accounts.grants();
}
const backUp = (folder: string, name = 'a.zip') =>
  writeArchive({ dataDir: at(folder), file: at(name), force: true });
async function restore(folder: string, name = 'a.zip'): Promise<string> {
  const options = { dataDir: at(folder), force: true, keepsLogins: true };
  return (await restoreArchive(() => Archive.open(at(name)), options)).accountNotes.join('\n');
}
const copy = (from: string, to: string): void => fs.cpSync(at(from), at(to), { recursive: true });

test.each(['newer', 'older', 'separate', 'pruned'])(
  'nothing that %s data has taken away returns, and nothing else is lost',
  async (relation) => {
    for (let seed = 1; seed <= 5; seed += 1) {
      const random = new Random(seed);
      const archived = `archived${seed}`;
      const replaced = `replaced${seed}`;
      const changeSome = (side: string) => (accounts: Accounts) => {
        for (let index = 0; index < 8; index += 1) {
          const act = random.pick(acts);
          accounts.change(act, `${side}${index}`, fates[act]);
        }
        accounts.add(`new ${side}`);
      };
      edit(archived, (accounts) => {
        for (let index = 0; index < 8; index += 1) for (const side of ['x', 'y']) accounts.add(side + index);
      });
      const common = grantsIn(archived);
      copy(archived, replaced);
      if (relation === 'older' || relation === 'separate') edit(archived, changeSome('x'));
      if (relation !== 'older') edit(replaced, changeSome('y'));
      if (relation === 'pruned')
        edit(replaced, ({ db }) =>
          db.exec(
            'UPDATE auditDropped SET (seq, hash) = (SELECT max(seq), hash FROM audit); DELETE FROM audit',
          ),
        );
      const present = grantsIn(replaced);
      const revoked = common.filter((line) => !present.includes(line));
      const expected = [
        ...grantsIn(archived).filter((line) => !revoked.includes(line)),
        ...present.filter((line) => line.endsWith('password second')),
      ].sort();
      await backUp(archived);
      const notes = await restore(replaced);
      expect(grantsIn(replaced), `seed ${seed}`).toEqual(expected);
      for (const line of revoked) expect(notes).toContain(`"${/[xy]\d/.exec(line)![0]}"`);
      await restore(replaced);
      expect(grantsIn(replaced), `seed ${seed}, again`).toEqual(expected);
    }
  },
);

test.each<readonly [string, () => void, RegExp]>([
  ['damaged', () => fs.writeFileSync(accountsFile(at('data')), 'damage'.repeat(999)), /cannot be compared/],
  ['cut off', () => fs.truncateSync(accountsFile(at('data')), 5_000), /cannot be compared/],
  ['an empty file', () => fs.truncateSync(accountsFile(at('data'))), /cannot be compared/],
  ['emptied', () => edit('data', ({ db }) => db.exec('DELETE FROM users; DELETE FROM tokens')), /^$/],
  ['new', () => replaceWith(() => undefined), /shares no history/],
  [
    'of another console',
    () =>
      replaceWith((accounts) => {
        for (const name of ['eve', 'ann']) accounts.add(name);
        accounts.change('userRemove', 'ann', fates.userRemove);
        accounts.db.exec("UPDATE tokens SET hash = 'other ' || hash");
      }),
    /shares no history/,
  ],
])('replaced data that is %s removes nobody', async (_, spoil, note) => {
  edit('data', (accounts) => accounts.add('ann'));
  const before = grantsIn('data');
  await backUp('data');
  spoil();
  expect([await restore('data'), grantsIn('data')]).toEqual([expect.stringMatching(note), before]);
});

function replaceWith(work: (accounts: Accounts) => void): void {
  fs.rmSync(at('data'), { recursive: true });
  edit('data', work);
}

test('a removal outlasts the restore of an archive from before the account', async () => {
  edit('data', (accounts) => accounts.add('ann'));
  await backUp('data', 'early.zip');
  edit('data', (accounts) => accounts.add('bob'));
  await backUp('data');
  edit('data', (accounts) => accounts.change('userRemove', 'bob', fates.userRemove));
  await restore('data', 'early.zip');
  expect(await restore('data')).toContain('The user "bob" stays removed.');
});

test('the last changes of a killed console count, also for an archive of 1.0.0, and end logins', async () => {
  edit(
    'live',
    (accounts) => ['ann', 'bob', 'eve'].forEach((name) => accounts.add(name)),
    accountMigrations.slice(0, 2),
  );
  await backUp('live');
  edit('live', (accounts) => {
    accounts.change('userDisable', 'ann', fates.userDisable);
    accounts.change('logout', 'bob', 'UPDATE logins SET ended = NOW WHERE name = NAME');
    copy('live', 'data');
  });
  expect(await restore('data')).toContain('The user "ann" stays disabled.');
  expect(fs.readdirSync(at('data/console')).filter((name) => name.startsWith('access'))).toEqual([
    'access.db',
  ]);
  using restored = new Accounts('data');
  expect(restored.db.prepare('SELECT name FROM logins WHERE ended IS NULL').all()).toMatchObject([
    { name: 'eve' },
  ]);
});
