import { afterEach, describe, expect, test } from 'vitest';
import * as readers from '@/app/api/clusters/[cluster]/readers/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import type { RecorderView } from '@/lib/api/recorder';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { clientOf } from '@/lib/services/history/recorder/session-clients';
import { callRoute } from '../support/console-host';
import { Browser } from '../support/live-browser';
import { memberKinds } from '../support/member';
import { recordedConsole } from '../support/recorded-console';
import { until } from '../support/wait';

/** Tests what the console uses its recorder for besides the history: live events for all users, and identifying clients. */

const people = 30;
const znodesEach = 20;

describe.each(memberKinds)('with a recorder that follows %s', (kind) => {
  const recorded = recordedConsole(kind);
  const browsers: Browser[] = [];
  afterEach(() => {
    for (const browser of browsers.splice(0)) browser.close();
  });
  const view = async (): Promise<RecorderView> => (await callRoute(recorder.GET, 'GET', kind)).body;
  const untilState = (state: RecorderView['state']) =>
    until(`the recorder is ${state}`, async () => ((await view()).state === state ? true : undefined));
  const turn = (on: boolean) => callRoute(recorder.PUT, 'PUT', kind, { body: { on } });
  const watchesAtMembers = async (): Promise<number> => {
    const reported = await Promise.all(recorded.ensemble.members.map((member) => member.word('wchs')));
    return reported.reduce((sum, text) => sum + Number(/Total watches:(\d+)/.exec(text)![1]), 0);
  };

  test('the recorder’s status reports its source, addresses and retention', async () => {
    await untilState('level');
    const reported = await view();
    expect(reported).toMatchObject({ source: 'leader', fault: null, isConfigured: false });
    expect(reported.addresses).toHaveLength(3);
    expect(reported.kept).toMatchObject({ days: 30, bytesMax: 2 ** 31 });
  });

  test('30 browsers with 20 watches each get every change while the recorder stops and restarts', async () => {
    const { client } = recorded;
    const pathsOf = (person: number) =>
      Array.from({ length: znodesEach }, (_, index) => `/people-${person}/znode-${index}`);
    for (let person = 0; person < people; person += 1) {
      await client.create(`/people-${person}`, null, openAcl, 'persistent');
      await Promise.all(pathsOf(person).map((path) => client.create(path, null, openAcl, 'persistent')));
    }
    const all = Array.from({ length: people }, () => new Browser(kind));
    browsers.push(...all);
    await Promise.all(all.map((browser) => browser.open()));
    const answers = await Promise.all(
      all.map((browser, person) =>
        browser.watch(pathsOf(person).map((path) => ({ path, mode: 'node' as const }))),
      ),
    );
    expect(answers.flatMap(({ body }) => body.watches).every(({ active }) => active)).toBe(true);
    const changeAll = () => {
      for (const browser of all) browser.messages.splice(1);
      return Promise.all(
        all.flatMap((_, person) => pathsOf(person).map((path) => client.setData(path, null, -1))),
      );
    };
    const isOf = (path: string, data: { path: string; kind: string }) =>
      data.path === path && data.kind === 'dataChanged';
    const allReported = (version: number) =>
      Promise.all(
        all.flatMap((browser, person) =>
          pathsOf(person).map((path) =>
            // When many znodes change at once, the console reads only some of their Stats.
            browser.first('znode', (data) => isOf(path, data) && (data.stat?.version ?? version) === version),
          ),
        ),
      );
    expect(await watchesAtMembers()).toBe(0);
    await changeAll();
    await allReported(1);

    // Changes made while the recorder stops are reported by either the recorder or a watch.
    await Promise.all([turn(false), changeAll()]);
    await allReported(2);
    await until('watches took over', async () => ((await watchesAtMembers()) > 0 ? true : undefined));
    await changeAll();
    await allReported(3);
    // Every znode is watched by now. The single watches are removed only after the recursive one that replaces them is set.
    await expect.poll(watchesAtMembers).toBeLessThanOrEqual(500);

    await Promise.all([turn(true), changeAll()]);
    await allReported(4);
    await until('the recorder took over', async () => ((await watchesAtMembers()) === 0 ? true : undefined));
    await changeAll();
    await allReported(5);
  });

  test('remembers a client’s address after the client disconnects', async () => {
    await untilState('level');
    const other = recorded.ensemble.client();
    await other.create('/made-by-other', null, openAcl, 'persistent');
    const session = formatSessionId(other.status.sessionId!);
    await until('its address is noted', () => clientOf(kind, session)?.address ?? undefined);
    other.close();
    expect(clientOf(kind, session)).toEqual({ address: '127.0.0.1', user: null });
  });

  test('distinguishes watchers that read a znode again after a change from those only notified', async () => {
    const { client, ensemble } = recorded;
    const path = '/config';
    await client.create(path, null, openAcl, 'persistent');
    const quick = ensemble.client();
    const slow = ensemble.client();
    await Promise.all([quick, slow].map((one) => one.getData(path, true)));
    const ask = (at?: number) =>
      callRoute(readers.POST, 'POST', kind, { query: at === undefined ? { path } : { path, at } });
    expect((await ask()).body.before).toEqual(expect.any(Number));
    const at = Date.now();
    await client.setData(path, Buffer.from('new'), -1);
    // Its member may not have applied the change yet. It would then read the old value, and lose its watch afterwards.
    await quick.sync(path);
    expect((await quick.getData(path, true)).value.data?.toString()).toBe('new');
    const reported = await until('the watches are read again', async () => {
      const { body } = await ask(at);
      return body.after === null ? undefined : body;
    });
    const stateOf = (id: bigint) =>
      reported.readers.find(({ session }: { session: string }) => session === formatSessionId(id));
    expect(stateOf(quick.status.sessionId!)).toMatchObject({ state: 'again', client: '127.0.0.1' });
    expect(stateOf(slow.status.sessionId!)).toMatchObject({ state: 'notified', client: '127.0.0.1' });
  });
});
