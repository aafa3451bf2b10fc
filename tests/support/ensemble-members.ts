import { readdirSync, readFileSync } from 'node:fs';
import { appendFile, mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { ZooKeeperClient } from '@/lib/client/client';
import { startChild, type Child } from './child';
import { fourLetter } from './four-letter';
import { apacheCommand, root, unrestricted, zooCfg, type ServerKind } from './member';
import { freePorts } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/**
 * An ensemble on loopback in which each member is either ours or Apache's. Each can be killed, stopped, suspended,
 * wiped, and restarted as the other implementation on the same data folder.
 */

export type Role = 'leader' | 'follower' | 'observer' | 'read-only';
type Lines = Readonly<Record<string, string | number | boolean>>;

export interface EnsembleOptions {
  /** One per member, starting with server.1. */
  readonly kinds: readonly ServerKind[];
  /** Ids of the observers. */
  readonly observers?: readonly number[];
  /** Ids of members that join later. They are not started, and appear only in their own zoo.cfg. */
  readonly joiners?: readonly number[];
  /** Puts client ports in the server lines, as reconfig requires, instead of in clientPort. */
  readonly clientPortInLine?: boolean;
  /** Additional lines for every zoo.cfg. */
  readonly config?: Lines;
  /** Additional lines for one member's zoo.cfg, by id. They take precedence. */
  readonly configOf?: (id: number) => Lines;
  readonly tickMs?: number;
  /**
   * For tests in which no member fails: members wait longer for one that a busy machine delays, so their clients stay
   * connected.
   */
  readonly isSteady?: boolean;
  /** These three are the same as the options of a single member (member.ts). */
  readonly heapMb?: number;
  readonly isStock?: boolean;
  readonly env?: Readonly<Record<string, string>>;
  /** Apache's members print their log, as ours always do. */
  readonly printsLog?: boolean;
  /** -D flags for both kinds. */
  readonly properties?: readonly string[];
  /** Creates the data folders here instead of in a new temporary folder, and keeps them. */
  readonly home?: string;
  /** The address that a member's ports bind to, by id. Defaults to 127.0.0.1. */
  readonly hostOf?: (id: number) => string;
  /** A member's host name in the server lines. Defaults to its address. */
  readonly nameOf?: (id: number) => string;
  /** A command prefix that starts a member's process elsewhere, for example in a network namespace. */
  readonly wrap?: (id: number) => readonly string[];
}

export class EnsembleMember {
  kind: ServerKind;
  private child: Child | null = null;
  /** The output of this member's earlier processes. */
  private past = '';

  constructor(
    readonly id: number,
    readonly host: string,
    /** The client port. A reconfig may change it. */
    public port: number,
    readonly dataDir: string,
    readonly configFile: string,
    private lines: Lines,
    private readonly options: EnsembleOptions,
  ) {
    this.kind = options.kinds[id - 1]!;
  }

  get address(): string {
    return `${this.host}:${this.port}`;
  }

  get running(): boolean {
    return this.child?.running() ?? false;
  }

  /** The pid of the running process. */
  get pid(): number {
    if (this.child === null || !this.running) throw new Error(`server ${this.id} does not run`);
    return this.child.pid;
  }

  /** The ports for communication between members. */
  get peerPorts(): { readonly quorum: number; readonly election: number } {
    const [, quorum, election] = /^[^:]+:(\d+):(\d+)/.exec(this.line())!.map(Number);
    return { quorum: quorum!, election: election! };
  }

  /** Everything its processes printed. */
  output(): string {
    return `${this.past}${this.child?.output() ?? ''}`;
  }

  /** Overrides lines of its zoo.cfg, effective from its next start. */
  change(lines: Lines): void {
    this.lines = { ...this.lines, ...lines };
  }

  /** Starts its process, as `kind` if given. Does not wait until it serves. */
  async start(kind: ServerKind = this.kind): Promise<void> {
    if (this.running) throw new Error(`server ${this.id} runs already`);
    this.past = this.output();
    this.kind = kind;
    await mkdir(this.dataDir, { recursive: true });
    await writeFile(path.join(this.dataDir, 'myid'), `${this.id}\n`);
    // Written again on each start, because Apache rewrites the file in some modes.
    await writeFile(this.configFile, zooCfg(this.lines));
    this.child = this.launch();
  }

  /** Starts it with the existing configuration file, which a reconfig may have rewritten. */
  restart(): void {
    if (this.running) throw new Error(`server ${this.id} runs already`);
    this.past = this.output();
    this.child = this.launch();
  }

  /** Its server line, with the role and perhaps the client port changed. */
  line(role: 'participant' | 'observer' = 'participant', port = this.port): string {
    const line = String(this.lines[`server.${this.id}`]);
    return `${/^[^:]+:\d+:\d+/.exec(line)![0]}:${role};${this.host}:${port}`;
  }

  private launch(): Child {
    const properties = this.options.properties ?? [];
    const [program, ...args] = [
      ...(this.options.wrap?.(this.id) ?? []),
      ...(this.kind === 'zoodeck'
        ? [path.join(root, 'server/bin/zkServer'), 'start-foreground', this.configFile]
        : apacheCommand(this.configFile, {
            heapMb: this.options.heapMb,
            flags: properties,
            release: this.kind,
            printsLog: this.options.printsLog,
          })),
    ];
    return startChild(program!, args, {
      env: { ...this.options.env, SERVER_JVMFLAGS: properties.join(' ') },
    });
  }

  /** kill -9. */
  async kill(): Promise<void> {
    await this.child?.kill();
  }

  /** SIGTERM; the data stays. */
  async halt(): Promise<void> {
    await this.child?.stop();
  }

  private signal(name: NodeJS.Signals): void {
    if (this.child === null || !this.running) return;
    try {
      process.kill(this.child.pid, name);
    } catch (error) {
      // A process that has exited counts as running until its output is closed.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }

  /** SIGSTOP: the process keeps its connections open but does nothing. */
  suspend(): void {
    this.signal('SIGSTOP');
  }

  /** The threads of a process stop some time after the signal is sent, and can still answer until then. */
  get isSuspended(): boolean {
    const threads = `/proc/${this.child!.pid}/task`;
    try {
      return readdirSync(threads).every((id) =>
        /^State:\s+T/m.test(readFileSync(`${threads}/${id}/status`, 'utf8')),
      );
    } catch (error) {
      // A thread exited in the meantime.
      if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code!)) return false;
      throw error;
    }
  }

  resume(): void {
    this.signal('SIGCONT');
  }

  /** Deletes its data folder. The process must not be running. */
  async wipe(): Promise<void> {
    if (this.running) throw new Error(`server ${this.id} runs`);
    await rm(this.dataDir, { recursive: true, force: true });
  }

  async word(word: string): Promise<string> {
    return fourLetter(this.port, word, 2_000, this.host);
  }

  /** null while it does not serve. */
  async role(): Promise<Role | null> {
    const text = await this.word('srvr').catch(() => '');
    return (/^Mode: (.+)$/m.exec(text)?.[1] as Role | undefined) ?? null;
  }

  /** The last transaction it applied; null while it does not serve. */
  async zxid(): Promise<bigint | null> {
    const text = await this.word('srvr').catch(() => '');
    const hex = /^Zxid: 0x([0-9a-f]+)$/m.exec(text)?.[1];
    return hex === undefined ? null : BigInt(`0x${hex}`);
  }

  async serving(timeoutMs = 60_000): Promise<Role> {
    const { id, kind } = this;
    const role = await until(
      `server ${id} (${kind}) serves, or ended`,
      async () => (this.running ? ((await this.role()) ?? undefined) : null),
      timeoutMs,
    ).catch((error: unknown) => {
      throw new Error(`server ${id} (${kind}) does not serve:\n${this.output().slice(-6_000)}`, {
        cause: error,
      });
    });
    if (role === null) throw new Error(`server ${id} (${kind}) ended:\n${this.output().slice(-6_000)}`);
    return role;
  }
}

export class MixedEnsemble {
  private readonly clients: ZooKeeperClient[] = [];

  private constructor(
    readonly home: string,
    readonly members: readonly EnsembleMember[],
    private readonly keepsHome: boolean,
  ) {}

  /**
   * Starts all members and waits until each serves. The last voter becomes the leader: it starts with just enough
   * others for a quorum, and they must all agree on the highest id.
   */
  static async start(options: EnsembleOptions): Promise<MixedEnsemble> {
    const ensemble = await MixedEnsemble.prepare(options);
    const { observers = [], joiners = [] } = options;
    const members = ensemble.members.filter(({ id }) => !joiners.includes(id));
    const voters = members.filter(({ id }) => !observers.includes(id));
    const quorum = [...voters.slice(0, Math.floor(voters.length / 2)), voters.at(-1)!];
    try {
      await Promise.all(quorum.map((member) => member.start()));
      await ensemble.allServing();
      await Promise.all(members.filter((member) => !quorum.includes(member)).map((member) => member.start()));
      await ensemble.allServing();
    } catch (error) {
      await ensemble.stop();
      throw error;
    }
    return ensemble;
  }

  /** Prepares folders, ports and configurations, but starts nothing. */
  static async prepare(options: EnsembleOptions): Promise<MixedEnsemble> {
    const home = options.home ?? (await tempDir('ensemble'));
    const size = options.kinds.length;
    const ports = await freePorts(size * 3);
    const hostOf = options.hostOf ?? (() => '127.0.0.1');
    const ids = Array.from({ length: size }, (_, index) => index + 1);
    const role = (id: number) => (options.observers?.includes(id) ? ':observer' : '');
    const client = (id: number) => (options.clientPortInLine ? `;${hostOf(id)}:${ports[id * 3 - 1]}` : '');
    const line = (id: number) =>
      `${(options.nameOf ?? hostOf)(id)}:${ports[id * 3 - 3]}:${ports[id * 3 - 2]}${role(id)}${client(id)}`;
    const known = (id: number) => ids.filter((one) => one === id || !options.joiners?.includes(one));
    const members = ids.map((id) => {
      const port = ports[id * 3 - 1]!;
      const dataDir = path.join(home, `data${id}`);
      const lines: Lines = {
        tickTime: options.tickMs ?? 500,
        initLimit: 20,
        syncLimit: options.isSteady === true ? 60 : 6,
        dataDir,
        ...(options.clientPortInLine ? {} : { clientPort: port, clientPortAddress: hostOf(id) }),
        ...(options.isStock ? {} : unrestricted),
        'admin.enableServer': false,
        ...(options.observers?.includes(id) ? { peerType: 'observer' } : {}),
        ...options.config,
        ...options.configOf?.(id),
        ...Object.fromEntries(known(id).map((one) => [`server.${one}`, line(one)])),
      };
      return new EnsembleMember(
        id,
        hostOf(id),
        port,
        dataDir,
        path.join(home, `zoo${id}.cfg`),
        lines,
        options,
      );
    });
    return new MixedEnsemble(home, members, options.home !== undefined);
  }

  member(id: number): EnsembleMember {
    const member = this.members[id - 1];
    if (member === undefined) throw new Error(`there is no server ${id}`);
    return member;
  }

  async allServing(timeoutMs?: number): Promise<void> {
    await Promise.all(
      this.members.filter(({ running }) => running).map((member) => member.serving(timeoutMs)),
    );
  }

  /** Waits for a leader and returns it. */
  async leader(timeoutMs = 60_000): Promise<EnsembleMember> {
    return until(
      'a member leads',
      async () => {
        const roles = await Promise.all(
          this.members.map(async (member) => (member.running ? member.role() : null)),
        );
        return this.members.find((_, index) => roles[index] === 'leader');
      },
      timeoutMs,
    );
  }

  /** Opens a session on these members (ids), or on all of them. */
  client(
    ids: readonly number[] = this.members.map(({ id }) => id),
    sessionTimeoutMs = 10_000,
    readOnly = false,
  ): ZooKeeperClient {
    const members = ids.map((id) => ({ host: this.member(id).host, port: this.member(id).port }));
    const client = new ZooKeeperClient({
      connection: { members, chroot: '' },
      sessionTimeoutMs,
      // Apache 3.8.0 can hold a commit until its next request (ZOOKEEPER-4537). A ping follows within half of the session timeout.
      requestTimeoutMs: Math.max(15_000, sessionTimeoutMs),
      readOnly,
    });
    this.clients.push(client);
    client.connect();
    return client;
  }

  /** Waits until all running members applied the same last transaction. */
  async settled(timeoutMs = 30_000): Promise<bigint> {
    return until(
      'all members have the same last transaction',
      async () => {
        const zxids = await Promise.all(
          this.members.filter(({ running }) => running).map((member) => member.zxid()),
        );
        return zxids.every((zxid) => zxid !== null && zxid === zxids[0]) ? zxids[0]! : undefined;
      },
      timeoutMs,
    );
  }

  /** Saves the output of all members in the folder, so that a failed test can show it. */
  async keepOutputs(): Promise<void> {
    for (const member of this.members)
      await appendFile(path.join(this.home, `out${member.id}.txt`), member.output());
  }

  async stop(): Promise<void> {
    for (const client of this.clients.splice(0)) client.close();
    await Promise.all(
      this.members.map(async (member) => {
        member.resume();
        await member.kill();
      }),
    );
    if (!this.keepsHome) await removeDir(this.home);
  }
}
