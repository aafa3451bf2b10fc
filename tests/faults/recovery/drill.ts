import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { ZooKeeperClient } from '@/lib/client/client';
import { readLogs } from '@/server/source/logs';
import { listLogs } from '@/server/storage/blocking';
import { runToEnd } from '../../support/child';
import { MixedEnsemble, type EnsembleMember } from '../../support/ensemble-members';
import { root, type ServerKind } from '../../support/member';
import { freePort } from '../../support/ports';
import { mountSmallDisk, type SmallDisk } from '../../support/small-disk';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';
import { RunningClient, sessionSeconds } from './clients';
import { commandOf, page, runStep, type Step } from './page';
import { Workload } from './workload';

/** The settings that a scenario needs from the first start of its ensemble. */
export interface Setup {
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  readonly hasSmallDisks?: boolean;
  /** On member 1. */
  readonly hasAdminServer?: boolean;
}

const superAuth = 'super:secret';
const properties = [
  `-Dzookeeper.DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(superAuth).digest('base64')}`,
  '-Dznode.container.checkIntervalMs=100',
];
/** The tests' class path has a logger that prints nothing. */
const apacheErrors = [
  '-Xbootclasspath/a:/usr/share/java/slf4j-api.jar:/usr/share/java/slf4j-simple.jar',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
];

/** An ensemble of three with running clients, and an operator who follows docs/operate/recovery.md. Member 2 has a `dataLogDir`. */
export class Drill {
  readonly workload = new Workload(() => this.client);
  readonly disks: SmallDisk[] = [];
  /** The page's commands that have run. */
  readonly commands = new Set<string>();
  /** Everything that the operator has seen. */
  transcript = '';
  private clients: RunningClient[] = [];
  private session: ZooKeeperClient | null = null;
  private rebuilds = 0;
  private writes = 0;

  private constructor(
    readonly ensemble: MixedEnsemble,
    private readonly setup: Setup,
    /** The members' `-D` flags from their next start on. */
    readonly properties: string[],
    readonly adminPort: number,
  ) {}

  static async prepare(kinds: readonly ServerKind[], setup: Setup): Promise<Drill> {
    const home = await tempDir('recovery');
    const adminPort = await freePort();
    const flags = [...properties, ...(kinds.includes('zoodeck') ? [] : apacheErrors)];
    const admin = {
      'admin.enableServer': true,
      'admin.serverAddress': '127.0.0.1',
      'admin.serverPort': adminPort,
    };
    const ensemble = await MixedEnsemble.prepare({
      kinds,
      home,
      properties: flags,
      isSteady: true,
      clientPortInLine: true,
      config: {
        extendedTypesEnabled: true,
        enforceQuota: true,
        'admin.snapshot.enabled': true,
        preAllocSize: 64,
        initLimit: 120,
        maxSessionTimeout: sessionSeconds * 1_000,
        ...setup.config,
      },
      configOf: (id) => ({
        ...(id === 1 && setup.hasAdminServer ? admin : {}),
        ...(id === 2 && !setup.hasSmallDisks ? { dataLogDir: path.join(home, 'logs2') } : {}),
      }),
    });
    return new Drill(ensemble, setup, flags, adminPort);
  }

  async begin(): Promise<void> {
    if (this.setup.hasSmallDisks)
      for (const { dataDir } of this.members) this.disks.push(mountSmallDisk(dataDir, 16));
    await this.start();
    this.clients = (['kazoo', 'curator'] as const).map(
      (name) => new RunningClient(name, addresses(this.members)),
    );
    await this.workload.prepare();
    await this.write();
  }

  get members(): readonly EnsembleMember[] {
    return this.ensemble.members;
  }

  /** The operator's own session, which is new after each stop of a member. */
  get client(): ZooKeeperClient {
    return (this.session ??= this.connect(this.members.filter(({ running }) => running)));
  }

  private connect(members: readonly EnsembleMember[]): ZooKeeperClient {
    const client = new ZooKeeperClient({
      connection: { members: members.map(({ host, port }) => ({ host, port })), chroot: '' },
      sessionTimeoutMs: sessionSeconds * 1_000,
      requestTimeoutMs: 60_000,
      requestBytesMax: 8 << 20,
    });
    client.addAuthInfo('digest', Buffer.from(superAuth));
    client.connect();
    return client;
  }

  logDirOf({ id, dataDir }: EnsembleMember): string {
    return id === 2 && !this.setup.hasSmallDisks ? path.join(this.ensemble.home, 'logs2') : dataDir;
  }

  /** The applications and the operator write, and all running members log it. */
  async write(): Promise<void> {
    await this.workload.round();
    for (const client of this.clients) {
      const znode = `/app/clients/${client.name}-${(this.writes += 1)}`;
      this.workload.model.create(await client.create(znode), znode, client.name);
    }
    await this.client.sync('/');
    await this.untilLogged();
  }

  /** A write is acknowledged when two members have logged it, but any one of them may be the survivor. */
  async untilLogged(): Promise<void> {
    const { zxid } = this.workload.model;
    for (const member of this.members.filter(({ running }) => running))
      await until(
        `member ${member.id} has logged the last write`,
        () => this.lastLogged(member) >= zxid || undefined,
      );
  }

  lastLogged(member: EnsembleMember): bigint {
    let last = 0n;
    readLogs(
      listLogs(path.join(this.logDirOf(member), 'version-2')).slice(-2),
      0n,
      ({ zxid }) => (last = zxid) > 0n,
    );
    return last;
  }

  async start(members = this.members): Promise<void> {
    await Promise.all(members.filter(({ running }) => !running).map((member) => member.start()));
    await this.ensemble.allServing(120_000);
  }

  async kill(members = this.members): Promise<void> {
    await Promise.all(members.map((member) => member.kill()));
    void this.session?.close();
    this.session = null;
  }

  /**
   * Starts a stopped member. Returns the error message that docs/operate/recovery.md lists for its failure, or null if it loads
   * its data.
   */
  async tryStart(member: EnsembleMember, messages: readonly string[]): Promise<string | null> {
    const before = member.output().length;
    await member.start();
    const loads = await until(`member ${member.id} serves or ends`, async () =>
      member.running ? (await member.role()) !== null || undefined : false,
    );
    return loads ? null : this.messageIn(member.output().slice(before), messages);
  }

  messageIn(output: string, messages: readonly string[]): string {
    this.transcript += `${output.replace(/^\s+at .*\n/gm, '').slice(-1_500)}\n`;
    const message = messages.find((one) => output.includes(one));
    assert.ok(
      message !== undefined && page.includes(`\`${message}\``),
      `docs/operate/recovery.md lacks this error:\n${output}`,
    );
    return message;
  }

  /** Runs a command from docs/operate/recovery.md on a member's host. */
  async run(step: Step, member = this.members[0]!, more: Record<string, string> = {}): Promise<string> {
    const output = await runStep(step, this.ensemble.home, {
      DATA: member.dataDir,
      LOGS: this.logDirOf(member),
      ID: String(member.id),
      IDS: '1,2,3',
      MEMBERS: addresses(this.members),
      OUT: this.out,
      ...more,
    });
    this.commands.add(commandOf(step));
    if (output !== '') this.transcript += `$ ${commandOf(step)}\n${output}\n`;
    return output;
  }

  get out(): string {
    return path.join(this.ensemble.home, `recovered-${this.rebuilds}`);
  }

  /** "One damaged member". */
  async replace(member: EnsembleMember): Promise<void> {
    await this.kill([member]);
    await this.run('copy', member);
    await this.run('compare', member, { OTHERS: addresses(this.members.filter((one) => one !== member)) });
    await this.run('moveAside', member);
    await this.start([member]);
    await this.assertRecovered();
  }

  /** Steps 1 to 3 of "A lost quorum". Returns the member with the newest data. */
  async buildFromNewest(): Promise<EnsembleMember> {
    // A small disk has no room for a copy, which then belongs on another one.
    if (!this.setup.hasSmallDisks) for (const member of this.members) await this.run('copy', member);
    for (const member of this.members) await this.run('inspect', member);
    const advice = await this.run('combine');
    const reports = this.members.map(({ id }) => path.join(this.ensemble.home, `member-${id}.json`));
    const json = await runToEnd(path.join(root, 'server/bin/zkData'), [
      'recover',
      'inspect',
      ...reports,
      '--json',
    ]);
    const { newest } = JSON.parse(json) as { newest: string };
    const member = this.members.find(({ dataDir }) => dataDir === newest);
    assert.ok(member !== undefined && advice.includes(newest), advice);
    await this.run('build', member);
    return member;
  }

  /** The remaining steps of "A lost quorum". The tree must then be as it was after `zxid`. */
  async install(zxid = this.workload.model.zxid): Promise<void> {
    for (const member of this.members) await this.run('install', member);
    this.rebuilds += 1;
    this.workload.model.rewind(zxid);
    await this.start();
    assert.deepEqual((await this.client.getChildren('/alive')).value.children, []);
    for (const client of this.clients) await client.untilExpiries(this.rebuilds);
    await this.assertRecovered();
  }

  /** Each member has the model's tree, and the clients write again. Their sessions have expired once per rebuild, and never otherwise. */
  async assertRecovered(): Promise<void> {
    for (const member of this.members) {
      const client = this.connect([member]);
      await this.workload.model.assertEquals(client, '/app').finally(() => client.close());
    }
    await this.run('verify');
    await this.workload.assertBehaviour();
    await this.write();
    assert.deepEqual((await this.client.getChildren('/alive')).value.children.sort(), ['curator', 'kazoo']);
    assert.deepEqual(
      this.clients.map(({ expiries }) => expiries),
      [this.rebuilds, this.rebuilds],
    );
  }

  /** The member's volumes are replaced by empty ones. */
  loseVolumes(member: EnsembleMember): void {
    for (const folder of [member.dataDir, this.logDirOf(member)])
      for (const name of fs.readdirSync(folder)) fs.rmSync(path.join(folder, name), { recursive: true });
  }

  async stop(): Promise<void> {
    await Promise.all([this.kill(), ...this.clients.map((client) => client.stop())]);
    for (const disk of this.disks) disk.unmount();
    await removeDir(this.ensemble.home);
  }
}

const addresses = (members: readonly EnsembleMember[]): string =>
  members.map(({ address }) => address).join(',');
