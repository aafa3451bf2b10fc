import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { type SshSettings, defaultSshSettings } from '@/lib/config/tunnel-schema';
import { type Child, startChild } from './child';
import { freePort } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/**
 * A network namespace without any link to this machine and with its own host names: `inner.hidden` and `zk1.hidden` to
 * `zk3.hidden`. Debian's sshd listens inside on port 22. The only way in is a `bastion`: a loopback port that hands
 * each connection to an sshd inside. Needs root.
 */

export interface Bastion {
  readonly port: number;
  /** SSH settings for logging in to this bastion. */
  readonly ssh: SshSettings;
  /** The number of SSH connections so far. */
  connections(): number;
  /** Stops forwarding data on open connections. */
  freeze(): void;
  /** Closes open connections. */
  cut(): void;
  close(): void;
}

export class HiddenNetwork {
  private sshd!: Child;
  private readonly bastions: Bastion[] = [];

  private constructor(readonly home: string) {}

  static async start(): Promise<HiddenNetwork> {
    const network = new HiddenNetwork(await tempDir('hidden'));
    await network.start();
    return network;
  }

  file(name: string, text?: string | Buffer): string {
    const file = path.join(this.home, name);
    if (text !== undefined) writeFileSync(file, text, { mode: 0o700 });
    return file;
  }

  /** Generates a key and returns its file. */
  key(name: string, type = 'ed25519', passphrase = ''): string {
    execFileSync('ssh-keygen', [
      '-q',
      '-t',
      type,
      '-N',
      passphrase,
      '-a',
      '1',
      '-C',
      '',
      '-f',
      this.file(name),
    ]);
    return this.file(name);
  }

  publicKey(name: string): string {
    return readFileSync(this.file(`${name}.pub`), 'utf8').trim();
  }

  /** A command prefix that runs a command inside the network. */
  readonly wrap = (): string[] => ['nsenter', '--net', '--mount', '--target', String(this.sshd.pid)];

  private async start(): Promise<void> {
    mkdirSync('/run/sshd', { recursive: true });
    this.key('user');
    this.key('locked', 'ecdsa', 'open sesame');
    const config = [
      `HostKey ${this.key('host')}`,
      `HostKey ${this.key('second-host', 'ecdsa')}`,
      `AuthorizedKeysFile ${this.file('user.pub')} ${this.file('locked.pub')}`,
      'StrictModes no',
      'PasswordAuthentication no',
      'KbdInteractiveAuthentication no',
      'PidFile none',
      `SetEnv HOME=${this.home}`,
    ];
    this.file('sshd_config', config.join('\n'));
    this.file('known_hosts', `* ${this.publicKey('host')}\n`);
    const names = [1, 2, 3].map((id) => `127.0.0.1${id} zk${id}.hidden\n`).join('');
    this.file('hosts', `127.0.0.1 localhost inner.hidden\n${names}`);
    const script =
      'ip link set lo up && mount --bind hosts /etc/hosts && exec /usr/sbin/sshd -D -e -f "$PWD/sshd_config"';
    this.sshd = startChild('unshare', ['--net', '--mount', 'sh', '-c', script], { cwd: this.home });
    await until(
      'sshd listens',
      () => /listening/.test(this.sshd.output()) || !this.sshd.running() || undefined,
    );
    if (!this.sshd.running()) throw new Error(this.sshd.output());
  }

  /** `options` are lines of sshd_config. */
  async bastion(...options: string[]): Promise<Bastion> {
    const sockets: net.Socket[] = [];
    const [program, ...enter] = this.wrap();
    const args = ['-i', '-f', this.file('sshd_config'), ...options.flatMap((line) => ['-o', line])];
    const server = net.createServer({ noDelay: true }, (socket) => {
      sockets.push(socket);
      const sshd = spawn(program!, [...enter, '/usr/sbin/sshd', ...args], {
        stdio: ['pipe', 'pipe', 'ignore'],
      });
      socket.on('error', () => {}).once('close', () => sshd.kill());
      socket.pipe(sshd.stdin).on('error', () => {});
      sshd.stdout.pipe(socket);
    });
    const port = await freePort();
    await once(server.listen(port, '127.0.0.1'), 'listening');
    const files = { keyFile: this.file('user'), knownHosts: this.file('known_hosts'), config: null };
    const bastion: Bastion = {
      port,
      ssh: { ...defaultSshSettings, ...files, jump: [{ user: 'root', host: '127.0.0.1', port }] },
      connections: () => sockets.length,
      freeze: () => sockets.forEach((socket) => socket.unpipe()),
      cut: () => sockets.forEach((socket) => socket.destroy()),
      close() {
        server.close();
        bastion.cut();
      },
    };
    this.bastions.push(bastion);
    return bastion;
  }

  async stop(): Promise<void> {
    for (const bastion of this.bastions) bastion.close();
    await this.sshd.stop();
    await removeDir(this.home);
  }
}
