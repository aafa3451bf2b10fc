import { expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as commands from '@/app/api/clusters/[cluster]/commands/route';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import { remoteAddressHeader } from '@/lib/config/host';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

// Words that reset a member's statistics are journalled like other changes, with the user, time, member and reason.
const scene = serviceScene('reset', (port) => [
  cluster('plain', [port]),
  cluster('strict', [port], { requireReason: true }),
]);

const run = (of: string, word: FourLetterWord, headers: Record<string, string> = {}) =>
  callRoute(commands.POST, 'POST', of, { body: { member: `127.0.0.1:${scene.server.port}`, word }, headers });
const journal = async (of: string) => (await callRoute(changes.GET, 'GET', of)).body.changes;

test.each(['srst', 'crst'] as const)('%s is journalled with the user, address and member', async (word) => {
  const who = { 'x-forwarded-user': 'ana', [remoteAddressHeader]: '10.0.0.7' };
  expect(await run('plain', word, who)).toMatchObject({ status: 200, body: { word } });
  const [row] = await journal('plain');
  expect(row).toMatchObject({
    kind: 'command',
    path: `${word} 127.0.0.1:${scene.server.port}`,
    outcome: 'done',
    name: 'ana',
    address: '10.0.0.7',
  });
  const { body } = await callRoute(change.GET, 'GET', 'plain', { params: { id: String(row!.id) } });
  expect(body).toMatchObject({ before: null, after: null, undo: { does: null, block: 'noWay' } });
});

test('requires a reason only for mutating words on clusters with requireReason', async () => {
  expect(await run('strict', 'srst')).toMatchObject({
    status: 422,
    body: { error: { code: 'REASON_REQUIRED' } },
  });
  expect((await run('strict', 'ruok')).status).toBe(200);
  expect(await journal('strict')).toEqual([]);
  expect((await run('strict', 'srst', { 'x-zoodeck-reason': 'new%20baseline' })).status).toBe(200);
  expect(await journal('strict')).toMatchObject([{ reason: 'new baseline', outcome: 'done' }]);
});
