import dgram from 'node:dgram';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Transform } from 'node:stream';
import type { RecorderView } from '@/lib/api/recorder';
import { startConsole, type RunningConsole } from '../support/console';
import { ConsoleApi } from '../support/console-api';
import type { MixedEnsemble } from '../support/ensemble-members';
import { startKdc } from '../support/kdc';
import { startRelay } from '../support/relay';
import { mountSmallDisk } from '../support/small-disk';
import { until } from '../support/wait';

/** Real consoles that record an ensemble, and the faults that can affect them. Everything listens on loopback. */
export class RecorderScene {
  /** The bandwidth from the leader to a recorder. */
  bytesPerSecond = Infinity;
  /** Connections that reached a forwarder. */
  connections = 0;
  private readonly consoles: RunningConsole[] = [];
  private readonly endings: (() => unknown)[] = [];

  constructor(private readonly ensemble: MixedEnsemble) {}

  /**
   * Starts a forwarder in front of each quorum port, with the leader's listed last. Each accepts before it connects,
   * like a container's published port.
   */
  async forwarders(): Promise<{ readonly quorum: string[] }> {
    const leader = await this.ensemble.leader();
    const quorum: string[] = [];
    for (const member of [...this.ensemble.members.filter((one) => one !== leader), leader]) {
      const relay = await startRelay(member.peerPorts.quorum, (recorder, open) => {
        this.connections += 1;
        recorder.pipe(open()).pipe(this.throttle()).pipe(recorder);
      });
      this.endings.push(() => relay.stop());
      quorum.push(`127.0.0.1:${relay.port}`);
    }
    return { quorum };
  }

  private throttle(): Transform {
    return new Transform({
      transform: (chunk: Buffer, _encoding, done) => {
        if (this.bytesPerSecond === Infinity) done(null, chunk);
        else setTimeout(() => done(null, chunk), (chunk.length * 1000) / this.bytesPerSecond);
      },
    });
  }

  /** A valid keytab, and a KDC that accepts requests and never answers. */
  async silentKdc(): Promise<{ readonly kerberos: object }> {
    const kdc = await startKdc();
    const keytab = await kdc.keytab('recorder', 'zkquorum/localhost');
    await kdc.halt();
    const tcp = await startRelay(0, (socket) => socket.on('error', () => {}).resume());
    const udp = dgram.createSocket('udp4').bind(tcp.port, '127.0.0.1');
    this.endings.push(() =>
      Promise.all([kdc.stop(), tcp.stop(), new Promise<void>((resolve) => udp.close(resolve))]),
    );
    const krb5Conf = path.join(kdc.dir, 'silent.conf');
    const realm = `${kdc.realm} = {\n kdc = 127.0.0.1:${tcp.port}\n }`;
    await writeFile(krb5Conf, `[libdefaults]\n default_realm = ${kdc.realm}\n[realms]\n ${realm}\n`);
    return { kerberos: { keytab, krb5Conf } };
  }

  /** Starts a console whose recorder is off. */
  async addConsole(history: object, diskMegabytes?: number): Promise<void> {
    const connect = this.ensemble.members.map(({ address }) => address).join();
    const config = JSON.stringify({ clusters: [{ id: 'local', connect, history }] });
    let unmount = (): void => {};
    const prepare = (dataDir: string): void => {
      if (diskMegabytes !== undefined)
        ({ unmount } = mountSmallDisk(path.join(dataDir, 'console', 'recorder'), diskMegabytes));
    };
    const started = await startConsole({ config, prepare });
    this.consoles.push(started);
    this.endings.unshift(async () => {
      await started.child.stop();
      unmount();
      await started.stop();
    });
  }

  async record(): Promise<void> {
    for (const { url } of this.consoles) await new ConsoleApi(url).send('PUT', 'recorder', { on: true });
  }

  views(): Promise<RecorderView[]> {
    return Promise.all(this.consoles.map(({ url }) => new ConsoleApi(url).get<RecorderView>('recorder')));
  }

  async untilCaughtUp(): Promise<void> {
    await until('the recorders are up to date', async () =>
      (await this.views()).every(({ state }) => state === 'level') ? true : undefined,
    );
  }

  async stop(): Promise<void> {
    for (const end of this.endings) await end();
  }
}
