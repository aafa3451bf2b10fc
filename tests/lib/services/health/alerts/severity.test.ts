import { afterEach, beforeEach, expect, test } from 'vitest';
import { GET as getMetrics } from '@/app/api/metrics/route';
import { memberName } from '@/lib/base/connection-string';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { reportedConfigs } from '@/lib/services/core/probes/membership/read-config';
import { runAlertRound } from '@/lib/services/health/alerts/alerts';
import { startRecordingProblems } from '@/lib/services/health/timeline/problem-recorder';
import { cluster, type ServicesHost, startServices } from '../../../../support/console-host';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { installTestClock, type TestClock } from '../../../../support/test-clock.ts';
import { startWebhook, type Webhook } from '../../../../support/webhook';

/** The alerts about a missing member, from the members' replies to the webhook and to Slack. */

/** The proxy of a `stopped` member closes each connection. */
type State = 'leader' | 'follower' | 'looking' | 'stopped';

let states: readonly State[];
let members: FakeMember[];
let clock: TestClock;
let hook: Webhook;
let host: ServicesHost;
let shop: ClusterSettings;

function replyOf(state: State, word: string): string {
  if (state === 'stopped' || (word !== 'srvr' && word !== 'mntr')) return '';
  if (state === 'looking') return 'This ZooKeeper instance is not currently serving requests\n';
  if (word === 'srvr') return `Zookeeper version: 3.8.4\nZxid: 0x100000001\nMode: ${state}\nNode count: 5\n`;
  const followers = states.filter((one) => one === 'follower').length;
  const synced = state === 'leader' ? `zk_synced_followers\t${followers}\n` : '';
  return `zk_version\t3.8.4\nzk_server_state\t${state}\nzk_quorum_size\t3\n${synced}`;
}

async function startConsole(dataDir?: string): Promise<void> {
  const ports = members.map(({ member }) => member.port);
  shop = cluster('shop', ports, { memberCriticalAfterSeconds: 240 });
  host = startServices([shop], dataDir);
  const alerts = ['webhook', 'slack'].map((type) =>
    alertTargetOf(alertEntry.parse({ type, url: hook.url }), () => hook.url)!,
  );
  await setConfiguredSettings({ ...consoleHost().settings, alerts });
  startRecordingProblems();
}

/** Returns the notices about outages that the webhook receives in this time. */
async function pass(seconds: number, ...next: State[]): Promise<string[]> {
  states = next;
  for (let passed = 0; passed < seconds; passed += 10) {
    await clusterProber(shop).refresh(0);
    await Promise.all(await runAlertRound());
    await clock.advance(10_000);
  }
  return hook
    .take()
    .filter(({ kind }) => ['memberDown', 'notServing', 'notJoined', 'noLeader'].includes(kind))
    .map(({ event, tone, kind }) => `${event} ${tone} ${kind}`);
}

beforeEach(async () => {
  clock = installTestClock();
  hook = await startWebhook();
  members = await Promise.all(
    [0, 1, 2].map((index) => startFakeMember((word) => replyOf(states[index]!, word))),
  );
  await startConsole();
  await pass(30, 'leader', 'follower', 'follower');
});
afterEach(async () => {
  await host.stop();
  await Promise.all([hook, ...members].map((one) => one.stop()));
});

test('a missing member is a warning, and becomes critical after the configured time', async () => {
  const exported = async (): Promise<string | undefined> => {
    const request = new Request('http://127.0.0.1:3000/api/metrics', { headers: { host: '127.0.0.1:3000' } });
    const text = await (await getMetrics(request, { params: Promise.resolve({}) })).text();
    return /kind="memberDown".*tone="(\w+)"/.exec(text)?.[1];
  };
  expect(await pass(200, 'leader', 'follower', 'stopped')).toEqual(['opened warn memberDown']);
  expect(await exported()).toBe('warn');
  expect(await pass(70, 'leader', 'follower', 'stopped')).toEqual(['escalated danger memberDown']);
  expect(await exported()).toBe('danger');
  expect(await pass(120, 'leader', 'follower', 'follower')).toEqual(['ended danger memberDown']);
  expect(await pass(100, 'leader', 'follower', 'stopped')).toEqual(['opened warn memberDown']);
});

test('the time continues when the problem changes its kind, and when the console restarts', async () => {
  expect(await pass(100, 'leader', 'follower', 'stopped')).toEqual(['opened warn memberDown']);
  expect(await pass(90, 'leader', 'follower', 'looking')).toEqual(['changed warn notServing']);
  const keptAs = `${host.dataDir}-next`;
  await host.stop({ keptAs });
  await startConsole(keptAs);
  expect(await pass(110, 'leader', 'follower', 'looking')).toEqual(['escalated danger notJoined']);
});

test('elections do not escalate the warning, but a lost quorum is critical', async () => {
  expect(await pass(60, 'leader', 'follower', 'stopped')).toEqual(['opened warn memberDown']);
  expect(await pass(10, 'looking', 'looking', 'stopped')).toEqual([]);
  expect(await pass(80, 'follower', 'leader', 'stopped')).toEqual([]);
  expect(await pass(50, 'looking', 'stopped', 'stopped')).toEqual(
    expect.arrayContaining(['escalated danger memberDown', 'changed danger noLeader']),
  );
});

test('a lost quorum is three notices, and one short message with the members’ names', async () => {
  const conf = { at: clock.now(), membership: null, dropsAfterMs: null, maxClientCnxns: null };
  shop.members.map(memberName).forEach((name, index) => {
    reportedConfigs(shop).set(name, { ...conf, serverId: String(index + 1), fingerprint: name });
  });
  await Promise.all(members.splice(1).map((one) => one.stop()));
  await pass(10, 'leader');
  expect(await pass(100, 'looking')).toHaveLength(3);
  expect(hook.chat.map((text) => text.replace(/ http\S+$/, ''))).toEqual([
    expect.stringMatching(/^shop: .*zk2.*zk3.* \(since .* UTC\)$/),
  ]);
  expect(hook.chat[0]!.length).toBeLessThan(300);
});

test('two elections within a minute send no critical alert', async () => {
  await pass(10, 'looking', 'looking', 'looking');
  await pass(30, 'follower', 'leader', 'follower');
  expect(await pass(10, 'looking', 'looking', 'looking')).toEqual(['opened warn noLeader']);
});
