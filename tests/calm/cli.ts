import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Command, InvalidArgumentError } from 'commander';
import type { OverviewResponse } from '@/lib/api/overview';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { memberKinds, type MemberKind } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { Life } from './life';

/**
 * `npm run calm`: runs normal activity on three real members while a console monitors them. Prints each problem that
 * the console reports. Exits with code 1 if the console reported anything other than the member restarts, or sent an
 * alert. Only the slow restart may send alerts, and only warnings about the missing members.
 */

interface Options {
  readonly minutes: number;
  readonly members: MemberKind;
}

/** Problems that are expected during a rolling restart. */
const expected: ReadonlySet<string> = new Set(['memberDown', 'noLeader', 'notServing']);
const missingKinds: ReadonlySet<string> = new Set(['memberDown', 'notJoined', 'notServing']);
const lookEveryMs = 5_000;

function positive(value: string): number {
  if (Number(value) > 0) return Number(value);
  throw new InvalidArgumentError('A number above 0 is needed.');
}

function kind(value: string): MemberKind {
  const found = memberKinds.find((name) => name === value);
  if (found === undefined) throw new InvalidArgumentError(`Servers are ${memberKinds.join(', ')}.`);
  return found;
}

const say = (line: string): void => console.log(`${new Date().toISOString().slice(11, 19)} ${line}`);

interface Alert {
  readonly status: string;
  readonly tone: string;
  readonly kind: string;
  readonly text: string;
}

/** Receives the console's alerts. */
class Alerts {
  readonly wrong: string[] = [];
  private areMembersAway = false;
  private constructor(private readonly server: Server) {}

  static async listen(): Promise<Alerts> {
    const server = createServer((request, response) => {
      void text(request).then((body) => {
        const { alerts } = JSON.parse(body) as { alerts: Alert[] };
        for (const alert of alerts) taken.receive(alert);
        response.end();
      });
    });
    const taken = new Alerts(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return taken;
  }

  private receive({ status, tone, kind: what, text: line }: Alert): void {
    say(`alert ${status} ${tone} ${what}: ${line}`);
    const isAllowed = this.areMembersAway && tone === 'warn' && missingKinds.has(what);
    if (status === 'firing' && !isAllowed) this.wrong.push(`alert ${tone} ${what}`);
  }

  /** Allows warnings about missing members while `work` runs. */
  async whileMembersAreAway(work: () => Promise<void>): Promise<void> {
    this.areMembersAway = true;
    await work();
    this.areMembersAway = false;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.server.close();
  }
}

/** Polls the overview like an open page. */
class Looker {
  readonly wrong = new Set<string>();
  private known = new Set<string>();
  private readonly timer = setInterval(() => void this.look().catch(() => undefined), lookEveryMs);

  constructor(private readonly console: RunningConsole) {}

  private async look(): Promise<void> {
    const response = await fetch(`${this.console.url}/api/clusters/calm/overview`);
    const { problems, notes } = (await response.json()) as OverviewResponse;
    const found = new Set(
      [...problems, ...notes].map((one) => `${one.tone} ${one.kind} ${one.member ?? ''}`),
    );
    for (const one of [...problems, ...notes]) {
      const key = `${one.tone} ${one.kind} ${one.member ?? ''}`;
      if (this.known.has(key)) continue;
      say(`${one.tone} ${one.kind}: ${sentenceOf(one)}`);
      if (one.tone !== 'note' && !expected.has(one.kind)) this.wrong.add(one.kind);
    }
    for (const key of this.known) if (!found.has(key)) say(`over: ${key}`);
    this.known = found;
  }

  stop(): void {
    clearInterval(this.timer);
  }
}

async function main(): Promise<void> {
  const { minutes, members } = new Command('calm')
    .description(
      'Lives an ordinary hour on three members, and shows whether the console raises a false alarm.',
    )
    .option('--minutes <number>', 'how long', positive, 60)
    .option('--members <kind>', 'apache or zoodeck', kind, 'apache')
    .parse()
    .opts<Options>();
  const partMs = (minutes * 60_000) / 10;
  const backups = await tempDir('calm');
  const ensemble = await MixedEnsemble.start({ kinds: [members, members, members], tickMs: 2_000 });
  const alerts = await Alerts.listen();
  const connect = ensemble.members.map(({ address }) => address).join(',');
  const backup = { name: 'often', paths: ['/'], when: '*/10 * * * *', folder: backups, keep: 3 };
  const config = {
    clusters: [{ id: 'calm', connect, adminServer: false, metricsProvider: false, backups: [backup] }],
    alerts: [{ type: 'webhook', url: alerts.url }],
  };
  const watching = await startConsole({ config: JSON.stringify(config) });
  const looker = new Looker(watching);
  const life = new Life(ensemble);
  await life.begin();
  const parts: readonly (readonly [string, () => Promise<void>])[] = [
    ['an ordinary day', () => life.quiet(partMs * 2)],
    ['the members are restarted in order', () => life.restartInOrder(3_000)],
    ['nothing happens', () => life.quiet(partMs)],
    ['a bulk import', () => life.importInBulk()],
    ['nothing happens', () => life.quiet(partMs)],
    ['a busy evening', () => life.busyEvening(partMs * 2)],
    ['the machine is busy with other work', () => life.busyMachine(partMs)],
    ['each member is away for 50 s', () => alerts.whileMembersAreAway(() => life.restartInOrder(50_000))],
    ['a quiet night', () => life.quiet(partMs)],
  ];
  for (const [what, live] of parts) {
    say(`-- ${what}`);
    await live();
  }
  looker.stop();
  await life.end();
  await watching.stop();
  await ensemble.stop();
  alerts.close();
  await removeDir(backups);
  const wrong = [...looker.wrong, ...alerts.wrong];
  console.log(wrong.length === 0 ? 'no false alarm' : `false alarms: ${wrong.join(', ')}`);
  process.exit(wrong.length === 0 ? 0 : 1);
}

await main();
