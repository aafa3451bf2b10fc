import path from 'node:path';
import { afterEach, beforeEach, expect } from 'vitest';
import { GET as getAlerts } from '@/app/api/clusters/[cluster]/alerts/route';
import type { AlertsResponse } from '@/lib/api/alerts';
import type { ZooKeeperClient } from '@/lib/client/client';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { runAlertRound } from '@/lib/services/health/alerts/alerts';
import { startChecks } from '@/lib/services/health/checks/rounds';
import { startLenses } from '@/lib/services/health/lenses/rounds';
import { startRecordingProblems } from '@/lib/services/health/timeline/problem-recorder';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser, loginWith, rulesWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';
import { installTestClock, type TestClock } from '../../../../support/test-clock.ts';
import { startWebhook, type ReceivedAlert, type Webhook } from '../../../../support/webhook';

const roles = [
  { name: 'admins', who: ['user:admin'], can: ['all'] },
  { name: 'team', who: ['user:team'], on: { paths: ['/kafka/**'] }, can: ['read'] },
  { name: 'order', who: ['user:order'], on: { paths: ['/dubbo/mall.order*/**'] }, can: ['read'] },
  { name: 'operators', who: ['user:operator'], can: ['members'] },
  { name: 'others', who: ['user:other', 'user:operator'], on: { paths: ['/other/**'] }, can: ['read'] },
];

/** One of our servers, and a console with a webhook and a Slack target that can restart with its data. */
class AlertScene {
  client!: ZooKeeperClient;
  settings!: ClusterSettings;
  hook!: Webhook;
  clock!: TestClock;
  private dir!: string;
  server!: InProcessServer;
  private host!: ServicesHost;
  private masked: readonly string[] = [];

  async setUp(): Promise<void> {
    this.clock = installTestClock();
    this.dir = await tempDir('unchecked');
    this.server = await startInProcess(path.join(this.dir, 'server'));
    this.client = connectTo(this.server.port);
    this.hook = await startWebhook();
    this.settings = cluster('a', [this.server.port]);
    this.masked = [];
  }

  async tearDown(): Promise<void> {
    await this.client.close();
    await this.host.stop();
    await Promise.all([this.hook.stop(), this.server.close()]);
    await removeDir(this.dir);
  }

  async start(dataDir?: string): Promise<void> {
    this.host = startServices([this.settings], dataDir, loginWith(roles));
    await this.mask(this.masked);
    startRecordingProblems();
    startLenses();
    startChecks();
  }

  async restart(whileStopped: () => Promise<unknown> = async () => undefined): Promise<void> {
    const keptAs = path.join(this.dir, `console-${this.clock.now()}`);
    await this.host.stop({ keptAs });
    await whileStopped();
    await this.start(keptAs);
  }

  /** Restarts the server on its port with these settings of zoo.cfg. */
  async restartServer(settings: Readonly<Record<string, string>>): Promise<void> {
    const { port } = this.server;
    await this.server.close();
    this.server = await startInProcess(path.join(this.dir, 'server'), { ...settings, clientPort: port });
  }

  async mask(paths: readonly string[]): Promise<void> {
    this.masked = paths;
    const alerts = ['webhook', 'slack'].map((type) =>
      alertTargetOf(alertEntry.parse({ type, secretEnv: 'URL' }), () => this.hook.url)!,
    );
    const access = rulesWith(roles, { masked: paths.length === 0 ? [] : [{ paths }] });
    await setConfiguredSettings({ ...consoleHost().settings, alerts, access });
  }

  /** Lets 10 s pass, and returns the notices since the last call. */
  async round(): Promise<ReceivedAlert[]> {
    await clusterProber(this.settings).refresh(0);
    await Promise.all(await runAlertRound());
    await this.clock.advance(10_000);
    return this.hook.take();
  }

  /** Lets this time pass in rounds, and returns the notices about one kind since the last call. */
  async rounds(seconds: number, kind: string): Promise<ReceivedAlert[]> {
    const notices: ReceivedAlert[] = [];
    for (let passed = 0; passed < seconds; passed += 10) notices.push(...(await this.round()));
    return notices.filter((alert) => alert.kind === kind);
  }

  /** Runs rounds until there is a notice about this kind. */
  async next(kind: string, secondsMax = 300): Promise<ReceivedAlert> {
    const notices: ReceivedAlert[] = [];
    for (let passed = 0; passed < secondsMax && notices.length === 0; passed += 10)
      notices.push(...(await this.rounds(10, kind)));
    expect(notices).toHaveLength(1);
    return notices[0]!;
  }

  async page(user = 'admin'): Promise<AlertsResponse> {
    return (await callRoute(getAlerts, 'GET', 'a', { headers: asUser(user) })).body;
  }
}

/** Each test gets a new server, and starts the console itself. */
export function alertScene(): AlertScene {
  const scene = new AlertScene();
  beforeEach(() => scene.setUp());
  afterEach(() => scene.tearDown());
  return scene;
}
