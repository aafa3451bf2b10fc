import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ArchiveStatus } from '@/lib/api/archive';
import type { BackupsResponse } from '@/lib/api/backups';
import { Random } from '../sim/random';
import { startConsole, type RunningConsole } from '../support/console';
import { ConsoleApi, zoodeck } from '../support/console-api';
import { startInProcess, type InProcessServer } from '../support/in-process';
import { freePorts } from '../support/ports';
import { startRelay } from '../support/relay';
import { s3Keys, startSeaweedFs } from '../support/seaweedfs';
import { removeDir, tempDir } from '../support/temp';
import { nextSecond, until } from '../support/wait';
import { startWebhook, type ReceivedAlert, type Webhook } from '../support/webhook';

/**
 * Up to three real consoles share one destination, and are stopped, killed, restored and started again in a seeded order.
 * A model says which backups must exist, which tokens must stay removed, and who must report an outage of the cluster.
 * `TAKEOVER_SEED=n` runs another story.
 */

interface Destination {
  readonly settings: object;
  readonly place: { folder: string } | { destination: string };
  backups(): Promise<string[]>;
  /** Only the archives become unreachable, so that backups still succeed and could be pruned. */
  setReachable(isReachable: boolean): void;
}

const key = { secretEnv: 'KEY' };

function inFolder(home: string): Destination {
  const [mounted, unmounted, folder] = ['zoodeck', 'unmounted', 'znodes'].map((name) =>
    path.join(home, name),
  ) as [string, string, string];
  for (const one of [mounted, folder]) fs.mkdirSync(one);
  return {
    settings: { backupFolders: [folder], archive: { folder: home, key, when: 'manually', keep: 2 } },
    place: { folder },
    backups: () => fs.promises.readdir(folder),
    setReachable: (isReachable) =>
      isReachable ? fs.renameSync(unmounted, mounted) : fs.renameSync(mounted, unmounted),
  };
}

async function inBucket(): Promise<Destination> {
  const s3 = await startSeaweedFs();
  let isOpen = true;
  const relay = await startRelay(s3.port, (socket, open) =>
    isOpen ? socket.pipe(open()).pipe(socket) : socket.destroy(),
  );
  onTestFinished(async () => void (await Promise.all([relay.stop(), s3.stop()])));
  const backupDestinations = Object.entries({ direct: s3.port, relayed: relay.port }).map(([name, port]) => ({
    name,
    endpoint: `http://127.0.0.1:${port}`,
    bucket: 'backups',
    accessKeyId: { secretEnv: 'ID' },
    secretAccessKey: { secretEnv: 'SECRET' },
  }));
  return {
    settings: { backupDestinations, archive: { destination: 'relayed', key, when: 'manually', keep: 2 } },
    place: { destination: 'direct' },
    backups: async () => ((await s3.bucket.listObjects('/', 'local/')) ?? []).map(({ Key }) => Key),
    setReachable(isReachable) {
      isOpen = isReachable;
      relay.cut();
    },
  };
}

/** Each console has its own webhook, which shows who has sent an alert. */
interface Started {
  readonly running: RunningConsole;
  readonly hook: Webhook;
}

interface Machine extends Started {
  readonly api: ConsoleApi;
  keep: number;
  isConfirmed: boolean;
  knowsItIsReplaced: boolean;
}

interface Stage {
  readonly destination: Destination;
  start(env?: Record<string, string>): Promise<Started>;
  setClusterUp(isUp: boolean): Promise<void>;
}

/** Advances the console's clock until it sends such an alert about the cluster. */
async function nextAlert({ running, hook }: Started, wanted: Partial<ReceivedAlert>): Promise<ReceivedAlert> {
  const matches = (alert: ReceivedAlert) =>
    Object.entries({ ...wanted, cluster: 'local' }).every(([name, value]) => alert[name as 'kind'] === value);
  return until(`the console on ${running.port} sends ${JSON.stringify(wanted)}`, async () => {
    await running.advance(10_000);
    return hook.take().find(matches);
  });
}

class Story {
  private machines: Machine[] = [];
  private archivedKeep = 1;
  private backups: string[] = [];
  private readonly tokens = ['first', 'second', 'third', 'fourth'];
  private schedule = '';
  pruned = 0;

  constructor(
    private readonly random: Random,
    private readonly stage: Stage,
  ) {}

  private get destination(): Destination {
    return this.stage.destination;
  }

  private get current(): Machine {
    return this.machines.at(-1)!;
  }

  private token(...args: string[]): string {
    return zoodeck(['token', ...args, '--data', this.current.running.dataDir]);
  }

  private settings() {
    return {
      name: 'all',
      paths: ['/'],
      when: 'manually',
      timeZone: 'UTC',
      keep: this.current.keep,
      ...this.destination.place,
    };
  }

  /** Waits for an archive after the one that was the last before `cause`. */
  private async archive(cause: () => unknown): Promise<void> {
    const { api, keep } = this.current;
    const { last } = await api.get<ArchiveStatus>('/settings/archive');
    await cause();
    await api.when<ArchiveStatus>(
      '/settings/archive',
      (now) => !now.isSaving && now.last?.name !== last?.name,
    );
    this.archivedKeep = keep;
  }

  private async addMachine(env?: Record<string, string>): Promise<void> {
    if (this.machines.length === 3) await this.machines.shift()!.running.stop();
    const started = await this.stage.start(env);
    const api = new ConsoleApi(started.running.url);
    const isConfirmed = this.machines.length === 0;
    this.machines.push({ ...started, api, keep: this.archivedKeep, isConfirmed, knowsItIsReplaced: false });
    await api.when<ArchiveStatus>('/settings/archive', ({ last, isSaving }) => last !== null && !isSaving);
  }

  async begin(): Promise<void> {
    await this.addMachine();
    const { api } = this.current;
    for (const name of this.tokens) this.token('add', name, '--can', 'read');
    await api.send('POST', 'backups', this.settings());
    const { schedules } = await api.when<BackupsResponse>(
      'backups',
      ({ schedules: [one] }) => one!.last !== null,
    );
    this.schedule = `backups/${schedules[0]!.id}`;
    this.backups = await this.destination.backups();
    await this.archive(() => api.send('POST', '/settings/archive'));
  }

  /** Returns false if the console refuses. Either way, the destination must have exactly the backups of the model. */
  private async backUp(machine: Machine, mayPrune: boolean): Promise<boolean> {
    const { api, keep, isConfirmed } = machine;
    await nextSecond();
    const refusal = await api.send('POST', this.schedule).then(() => null, String);
    if (refusal !== null) expect(refusal).toContain('READ_ONLY_CONSOLE');
    await api.when<BackupsResponse>(
      'backups',
      ({ schedules: [one] }) => one!.running === null && !one!.asked,
    );
    const found = (await this.destination.backups()).sort();
    const added = found.filter((name) => !this.backups.includes(name));
    const all = [...this.backups, ...added];
    const surplus = mayPrune && isConfirmed ? all.slice(0, -keep) : [];
    this.backups = all.filter((name) => !surplus.includes(name));
    this.pruned += surplus.length;
    expect(found).toEqual(this.backups);
    if (machine === this.current) expect(added).toHaveLength(1);
    return refusal === null;
  }

  /** Every console that runs must report the outage and its end. */
  private async clusterOutage(rehearsal?: Started): Promise<void> {
    const running = this.machines.filter((one) => one.running.child.running());
    expect(running).not.toEqual([]);
    for (const { hook } of running) hook.take();
    await this.stage.setClusterUp(false);
    await rehearsal?.running.advance(120_000);
    for (const machine of running) {
      const { text } = await nextAlert(machine, { status: 'firing', tone: 'danger' });
      const sender = new RegExp(`^From the replaced console on .*:${machine.running.port}: `);
      expect(sender.test(text), text).toBe(machine !== this.current);
    }
    await this.stage.setClusterUp(true);
    for (const machine of running) {
      await nextAlert(machine, { status: 'resolved', tone: 'danger' });
      await until('the console has a session', () => machine.api.get('node?path=/'));
    }
  }

  readonly steps = {
    clusterOutage: () => this.clusterOutage(),
    /** As after the trial of a backup, only a replaced console runs. */
    successorIsGone: async () => {
      const old = this.random.pick(this.machines.slice(0, -1)).running;
      if (!old.child.running()) await old.killAndRestart();
      await this.current.running.child.kill();
      const rehearsal = await this.stage.start({ ZOODECK_REHEARSAL: '1' });
      await this.clusterOutage(rehearsal);
      await rehearsal.running.stop();
      expect(rehearsal.hook.take()).toEqual([]);
      await this.current.running.killAndRestart();
    },
    backUp: async () => {
      const { current, random } = this;
      const before = current.keep;
      current.keep = random.int(1, 4);
      const change = () => current.api.send('PUT', this.schedule, this.settings());
      await (current.keep > before ? this.archive(change) : change());
      for (let count = random.int(1, 3); count > 0; count -= 1) await this.backUp(current, true);
    },
    confirm: async () => {
      await this.current.api.send('POST', `${this.schedule}/retention`);
      this.current.isConfirmed = true;
      await this.backUp(this.current, true);
    },
    removeToken: () => this.archive(() => this.token('remove', this.tokens.pop()!)),
    replace: async () => {
      const old = this.current;
      await this.backUp(old, true);
      const end = this.random.pick(['stop', 'kill', null] as const);
      if (end !== null) await old.running.child[end]();
      // takeover-choice.test.ts has the wait for a console that was killed.
      await this.addMachine(end === 'stop' ? {} : { ZOODECK_TAKEOVER: '1' });
      expect(
        this.token('list')
          .match(/first|second|third|fourth/g)!
          .sort(),
      ).toEqual(this.tokens.toSorted());
      await this.backUp(this.current, true);
      // It still runs, and may not have noticed the takeover yet.
      if (end === null) await this.backUp(old, false);
    },
    comeBack: async () => {
      for (const old of this.machines.slice(0, -1)) {
        await old.running.killAndRestart();
        expect(await this.backUp(old, false)).toBe(false);
        await expect(old.api.create('/late', '')).rejects.toThrow(
          `:${this.current.running.port} has replaced it`,
        );
        old.knowsItIsReplaced = true;
      }
    },
    outage: async () => {
      this.destination.setReachable(false);
      for (const machine of this.machines) {
        if (!machine.running.child.running() || this.random.chance(0.3))
          await machine.running.killAndRestart();
        const isAccepted = await this.backUp(machine, false);
        if (machine.knowsItIsReplaced) expect(isAccepted).toBe(false);
      }
      this.destination.setReachable(true);
    },
  };
}

test.each([
  ['a folder', inFolder, 1],
  ['an S3 bucket', inBucket, 2],
])(
  'consoles that replace each other on %s delete no kept backup, revive no token, and miss no outage',
  async (_, destinationIn, seed) => {
    const home = await tempDir('takeovers');
    onTestFinished(() => removeDir(home));
    const [destination, [clientPort]] = await Promise.all([destinationIn(home), freePorts(1)]);
    const startServer = () => startInProcess(path.join(home, 'server'), { clientPort: clientPort! });
    let server: InProcessServer | null = await startServer();
    onTestFinished(() => server?.close());
    const env = {
      KEY: zoodeck(['archive-key']),
      ID: s3Keys.admin.accessKeyId,
      SECRET: s3Keys.admin.secretAccessKey,
    };
    const config = JSON.stringify({
      clusters: [{ id: 'local', connect: `127.0.0.1:${clientPort}` }],
      alerts: [{ type: 'webhook', secretEnv: 'HOOK' }],
      ...destination.settings,
    });
    const random = new Random(Number(process.env.TAKEOVER_SEED ?? seed));
    const story = new Story(random, {
      destination,
      async start(more) {
        const hook = await startWebhook();
        const running = await startConsole({ config, env: { ...env, HOOK: hook.url, ...more } });
        onTestFinished(async () => void (await Promise.all([running.stop(), hook.stop()])));
        return { running, hook };
      },
      async setClusterUp(isUp) {
        await server?.close();
        server = isUp ? await startServer() : null;
      },
    });
    await story.begin();
    await story.steps.replace();
    const { clusterOutage, successorIsGone, ...repeated } = story.steps;
    const waiting = [clusterOutage, successorIsGone, ...Object.values(repeated), ...Object.values(repeated)];
    while (waiting.length > 0) await waiting.splice(random.int(0, waiting.length - 1), 1)[0]!();
    await story.steps.replace();
    expect(story.pruned).toBeGreaterThan(0);
  },
);
