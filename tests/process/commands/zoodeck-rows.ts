import fs from 'node:fs';
import { openAccounts } from '@/lib/access/accounts/database';
import { Tokens } from '@/lib/access/accounts/tokens';
import { Users } from '@/lib/access/accounts/users';
import { freePort } from '../../support/ports';
import type { Row, Scene, Staged } from './scene';

const zoodeck = (line: string, data = 'console') => ['zoodeck', ...line.split(' '), '--data', data];

function accountsIn(scene: Scene, data = 'console') {
  if (!fs.existsSync(scene.at(data))) return { tokens: [], users: [], disabled: [] };
  const db = openAccounts(scene.at(data));
  const names = (list: readonly { name: string }[]) => list.map(({ name }) => name);
  const users = new Users(db).list();
  const found = {
    tokens: names(new Tokens(db).list()),
    users: names(users),
    disabled: names(users.filter(({ disabled }) => disabled !== null)),
  };
  db.close();
  return found;
}

/** The console's folder has the token `ci` and the user `ann`. */
function withAccounts(
  name: string,
  stage: (scene: Scene) => Staged | Promise<Staged>,
  more: Partial<Row> = {},
): Row {
  return {
    name: `zoodeck ${name}`,
    ...more,
    async stage(scene) {
      await scene.run('zoodeck', ...zoodeck('token add ci').slice(1));
      const db = openAccounts(scene.at('console'));
      await new Users(db).set('ann', 'a long enough password', []);
      db.close();
      return stage(scene);
    },
  };
}

async function service(words: string[]): Promise<Staged> {
  const port = await freePort();
  const serves = () =>
    fetch(`http://127.0.0.1:${port}/api/health`, { signal: AbortSignal.timeout(5_000) }).then(
      ({ ok }) => ok,
      () => false,
    );
  return { words: [...words, '--port', `${port}`], serves };
}

export const zoodeckRows: Row[] = [
  withAccounts('user list', () => ({ words: zoodeck('user list') })),
  withAccounts('user add', (scene) => ({
    words: zoodeck('user add bob'),
    input: 'another long password\n',
    isDone: () => accountsIn(scene).users.includes('bob'),
  })),
  withAccounts('user disable', (scene) => ({
    words: zoodeck('user disable ann'),
    isDone: () => accountsIn(scene).disabled.includes('ann'),
  })),
  withAccounts('user enable', async (scene) => {
    await scene.run('zoodeck', ...zoodeck('user disable ann').slice(1));
    return { words: zoodeck('user enable ann'), isDone: () => accountsIn(scene).disabled.length === 0 };
  }),
  withAccounts('user remove', (scene) => ({
    words: zoodeck('user remove ann'),
    isDone: () => accountsIn(scene).users.length === 0,
  })),
  withAccounts('token list', () => ({ words: zoodeck('token list') })),
  withAccounts(
    'token add',
    (scene) => ({ words: zoodeck('token add new'), isDone: () => accountsIn(scene).tokens.includes('new') }),
    { delivers: true },
  ),
  withAccounts('token remove', (scene) => ({
    words: zoodeck('token remove ci'),
    isDone: () => accountsIn(scene).tokens.length === 0,
  })),
  withAccounts(
    'access check',
    () => ({ words: zoodeck('access check --user ann --can read --cluster local') }),
    { code: 1 },
  ),
  withAccounts('audit verify', () => ({ words: zoodeck('audit verify') })),
  withAccounts('audit verify: an entry is missing', () => ({ words: zoodeck('audit verify --has 1-0') }), {
    code: 1,
  }),
  // No console runs there.
  withAccounts('takeover', () => ({ words: zoodeck('takeover') }), { code: 1 }),
  withAccounts('backup', (scene) => ({
    words: zoodeck('backup saved.tar.gz'),
    isDone: () =>
      scene.succeeds('zoodeck', ...zoodeck('restore saved.tar.gz', `${scene.home}/back`).slice(1)),
    results: [scene.at('saved.tar.gz')],
  })),
  withAccounts('restore', async (scene) => {
    await scene.run('zoodeck', ...zoodeck('backup saved.tar.gz').slice(1));
    return {
      words: zoodeck('restore saved.tar.gz', 'back'),
      isDone: () => accountsIn(scene, 'back').users.includes('ann'),
    };
  }),
  { name: 'zoodeck archive-key', delivers: true, stage: () => ({ words: ['zoodeck', 'archive-key'] }) },
  {
    name: 'zoodeck kerberos test',
    code: 1,
    stage: ({ port }) => ({ words: zoodeck(`kerberos test --connect 127.0.0.1:${port} --keytab none`) }),
  },
  {
    name: 'zoodeck mcp',
    delivers: true,
    // Nothing listens there, so the answer is an error.
    stage: ({ port }) => ({
      words: ['zoodeck', 'mcp', '--url', `http://127.0.0.1:${port}`],
      input: '{"jsonrpc":"2.0","id":1,"method":"tools/list"}\n',
    }),
  },
  { name: 'zoodeck: its help', stage: () => ({ words: ['zoodeck', '--help'] }) },
  { name: 'zoodeck', stage: ({ world }) => service(zoodeck(`--connect ${world.member.address}`)) },
  { name: 'zoodeck open', beside: 'works', stage: ({ dataDir }) => service(['zoodeck', 'open', dataDir]) },
];
