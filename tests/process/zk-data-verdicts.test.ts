import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
import { makeQueue, nextNumber } from '../support/queue-trees';
import { at, client, done, filesScene, namesIn, run } from './files-scene';

/** The exit code 0 of zkData means that the work was done, and that there was something to check. */

filesScene();

const failure = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });

test('a restore is not done if it cannot read a znode that exists', async () => {
  await client.create('/vault', null, openAcl, 'persistent');
  await client.create('/vault/empty', null, openAcl, 'persistent');
  await client.create('/vault/key', Buffer.from('old'), openAcl, 'persistent');
  await done('zkData backup /vault -s $ZK --file backup');
  const restore = 'zkData restore backup -s $ZK --no-acls';
  const noRead = [{ ...openAcl[0]!, perms: permissions.ADMIN | permissions.WRITE }];
  await client.setACL('/vault/empty', noRead, -1);
  expect(await done(restore)).toContain('0 created, 0 replaced, 3 unchanged');
  await client.setACL('/vault/key', noRead, -1);
  await client.setData('/vault/key', Buffer.from('new'), -1);
  expect(await run(restore)).toEqual(failure(1, '1 existed and could not be compared: /vault/key'));
  expect(await run(`${restore} --dry-run`)).toEqual(failure(1, 'their values are not compared'));
});

test('a folder that this user may not enter is not called missing', async () => {
  await done('chmod 755 .; cp -r $DATA private; chmod 700 private');
  for (const words of ['verify private', 'verify private/version-2', 'log private', 'snapshot private'])
    expect(await run(`setpriv --reuid=4001 --regid=4001 --clear-groups zkData ${words}`)).toEqual(
      failure(2, 'permission denied'),
    );
});

test('a folder is not an empty script of zkCli', async () => {
  expect(await run('zkCli -server $ZK < .')).toEqual(
    failure(1, 'Standard input cannot be read: it is a folder.'),
  );
});

const hashOf = (index: number): string => createHash('md5').update(String(index)).digest('hex');
const uuidOf = (index: number): string => hashOf(index).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');

test.each([
  ['uuids', uuidOf],
  ['hashes', hashOf],
  ['orders', (index: number) => `order-0${555_000_000 + index * 7}`],
  ['times', (index: number) => `at-${1_769_860_800 + index}`],
])('children that are named by %s are no queue', async (kind, nameOf) => {
  const names = Array.from({ length: 20_000 }, (_, index) => nameOf(index))
    .filter((name) => /(?<!\d)[01]\d{9}$/.test(name))
    .slice(0, 20);
  expect(names.length).toBeGreaterThan(3);
  for (const path of [`/${kind}`, `/${kind}-existing`])
    await client.create(path, null, openAcl, 'persistent');
  for (const name of names) await client.create(`/${kind}/${name}`, null, openAcl, 'persistent');
  await client.delete(`/${kind}/${names[0]}`, -1);
  for (const target of [`${kind}-new`, `${kind}-existing`])
    await done(`zkData compare $ZK/${kind} $ZK/${target} --plan ${target}; zkData apply ${target}`);
  await done(`zkData backup /${kind} -s $ZK --file - | zkData restore - -s $ZK --to /${kind}-restored`);
});

test('apply still fails for a real queue whose counter stays too low', async () => {
  await makeQueue(client, '/queue', 50, 2);
  const apply = (to: string) => `zkData compare $ZK/queue $ZK/${to} --plan ${to}; zkData apply ${to}`;
  expect(await run(`${apply('limited')} --counter-limit 5`)).toEqual(failure(1, 'stays below 50'));
  await done(apply('advanced'));
  expect(await nextNumber(client, '/advanced')).toBe(50);
});

test.each([
  ['zkData check-backup empty', 1, 'empty has no backup'],
  ['zkData recover inspect empty', 1, 'No folder has data'],
  ['zkData recover inspect empty --json > report && zkData recover inspect report', 1, 'No folder has data'],
  [': > auth; zkData backup / -s $ZK --file new --auth-file auth', 2, '--auth-file auth is empty'],
  ['echo "digest:ann:word " | zkData backup / -s $ZK --file new --auth-file -', 2, 'line 1 has a space'],
  ['zkData verify empty', 2, 'holds no snapshot, and no transaction log'],
  ['zkData history empty /app', 2, 'holds no transaction log'],
  ['zkData log empty', 2, 'empty holds no transaction log'],
  ['zkData snapshot empty', 2, 'empty holds no snapshot'],
  ['zkData compare empty empty', 2, 'holds no readable snapshot'],
  ['zkData compare $ZK/none $ZK/neither', 2, 'Neither'],
  ["zkData compare $ZK/app $ZK/app --ignore '/**'", 2, 'Nothing was compared'],
  ['touch file; zkData compare file file', 2, 'file cannot be compared'],
  ['touch file; zkData check-backup file', 1, 'damaged file'],
  ['zkData restore empty -s $ZK', 2, 'empty is a folder'],
  ['zkData apply none', 2, 'none cannot be used: no such file'],
  [
    '(head -c 16 $LOG; echo -n x; tail -c +18 $LOG | head -c 9999) > log; zkTxnLogToolkit.sh -r log',
    1,
    'no answer',
  ],
])('%s does not pass', async (line, code, text) => {
  expect(await run(`mkdir -p empty/version-2; ${line}`)).toEqual(failure(code, text));
});

test('a check of little passes', async () => {
  await done('mkdir -p fresh/version-2; cp $DATA/version-2/snapshot.0 fresh/version-2');
  await done('zkData verify fresh && zkData compare fresh fresh && zkData recover inspect fresh');
  await done('zkData recover inspect lost-volume --json');
  await done('zkData log $DATA --from 0xfffff && zkData compare $ZK/app/n1 $ZK/app/n1 --plan plan');
  expect(await done('zkData apply plan')).toContain('0 changes made');
});

test('a backup that --keep cannot remove is a failure', async () => {
  const backup = 'zkData backup /app -s $ZK --folder . --keep 1';
  await done(backup);
  const [first = ''] = namesIn();
  const old = first.replace(/^\d{4}/, '2020');
  fs.renameSync(at(first), at(old));
  // Not even root can remove a mount point.
  const stuck = await run(`unshare --mount bash -c 'mount --bind ${old} ${old} && ${backup}'`);
  expect(stuck).toEqual(failure(2, `The backup was written, but --keep failed: ${old} cannot be removed`));
  expect(await done(backup)).toContain(`removed ${old}`);
});
