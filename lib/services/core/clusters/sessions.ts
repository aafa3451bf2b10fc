import 'server-only';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import type { SessionView } from '@/lib/api/clusters';
import { Listeners } from '@/lib/base/store';
import { ZooKeeperClient } from '@/lib/client/client';
import type { ClientOptions } from '@/lib/client/client-options';
import type { SessionStatus } from '@/lib/client/session-status';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { countRequest } from '../meter/meter';
import { noteOwnSession, noteUnjournaledWrite } from '../databases/own-sessions';
import { faultCodeOf } from '../four-letter/fault-codes';
import { clusterDialer } from './dialer';
import { largeZnodes } from './large-znodes';
import { lineageOf, type Lineage } from './lineage';
import { LongLists } from './long-lists';
import { memberVersion } from './member-versions';
import { ownTraffic } from './own-traffic';
import { OwnWrites } from './own-writes';
import { deniedReads } from './denied-reads';
import { requestLimit } from './request-limit';
import { WritingClient } from './writing-client';

/**
 * One shared session per cluster. It opens on first use, and stays open while it is held (by a live stream or the
 * probes) or was used recently.
 */

/** A session without holders closes after this idle time, which deletes the ephemerals created through the console. */
const idleMs = 600_000;
const sweepEveryMs = 30_000;

/** Named hooks that run when a session attaches to a member with a quorum, after the lineage check. */
export const sessionAttachHooks = singleton(
  'whenAttached',
  () => new Map<string, (cluster: string, client: ZooKeeperClient) => Promise<void>>(),
);

export type SessionRoute = Required<Pick<ClientOptions, 'dialer' | 'sasl' | 'credentials' | 'onSent'>>;

const kerberosClientOf = ({ kerberos }: ClusterSettings): KerberosClient | null =>
  kerberos && new KerberosClient(kerberos.login, kerberos.naming);

export class ClusterSession {
  readonly writes = new OwnWrites();
  private readonly lists = new LongLists();
  private client: ZooKeeperClient | null = null;
  private holders = 0;
  private usedAt = clock.now();
  private idleSince = clock.now();
  private readonly listeners = new Listeners<SessionView>();
  private readonly openListeners = new Listeners<ZooKeeperClient>();
  private readonly sweep = setInterval(() => {
    this.observedLineage().keepLater();
    this.closeIfIdle(clock.now());
  }, sweepEveryMs).unref();

  /** Its tickets outlive sessions and are renewed in the background. */
  private kerberos: KerberosClient | null;

  constructor(readonly settings: ClusterSettings) {
    this.kerberos = kerberosClientOf(settings);
  }

  /** Returns the client, and connects it if necessary. Its operations wait for the session until they time out. */
  use(): ZooKeeperClient {
    this.usedAt = clock.now();
    if (this.client !== null) return this.client;
    if (!hasEnded(this.settings)) return this.open();
    // Work that outlives its cluster fails like any request on a closed session.
    const client = new ZooKeeperClient(this.clientOptions());
    void client.close();
    return client;
  }

  /** A session keeps the identities that it has had, so other credentials need a new one. */
  renew(): void {
    const wasOpen = this.client !== null;
    void this.close();
    this.kerberos?.close();
    this.kerberos = kerberosClientOf(this.settings);
    if (wasOpen) this.open();
  }

  /** Opens and closes another session, which creates two transactions that change no znode. Resolves with whether it opened. */
  async causeTransactions(): Promise<boolean> {
    const client = new ZooKeeperClient(this.clientOptions());
    client.connect();
    const hasOpened = await client.sync('/').then(
      () => true,
      () => false,
    );
    await client.close();
    return hasOpened;
  }

  private clientOptions(): ClientOptions {
    const { settings } = this;
    return {
      connection: { members: settings.members, chroot: settings.chroot },
      sessionTimeoutMs: settings.sessionTimeoutMs,
      onRequest: () => countRequest(settings.id),
      versionOf: (member) => memberVersion(settings.id, member),
      ...this.route(),
    };
  }

  /** How any session of the console reaches the members, logs in, and is counted as the console's. */
  route(): SessionRoute {
    const { settings } = this;
    return {
      dialer: clusterDialer(settings),
      onSent(member, count) {
        const traffic = ownTraffic(settings).get(member);
        if (traffic !== undefined) traffic.requests += count;
      },
      sasl:
        this.kerberos ??
        (settings.sasl && {
          username: settings.sasl.username,
          password: settings.sasl.password.reveal(),
        }),
      credentials: settings.credentials.map(({ scheme, secret }) => ({
        scheme,
        auth: detachedBytes(Buffer.from(secret.reveal(), 'utf8')),
      })),
    };
  }

  private open(): ZooKeeperClient {
    const { settings } = this;
    const onUnjournaled = (zxid: bigint): void => noteUnjournaledWrite(settings.id, zxid);
    const client = new WritingClient(this.writes, this.lists, () => requestLimit(settings), onUnjournaled, {
      ...this.clientOptions(),
      readOnly: true,
      onStat: (path, stat, listBytes) => largeZnodes(settings.id).note(path, stat, listBytes),
      onRefused: (path) => deniedReads(settings.id).note(path),
    });
    this.client = client;
    client.onStatus((status) => {
      if (this.client === client) this.onStatus(status);
    });
    client.onAttached(({ newSession }) => {
      if (client.status.sessionId !== null) noteOwnSession(settings.id, client.status.sessionId);
      // A member without a quorum may not have the leader's zxid.
      if (client.status.state !== 'connected') return;
      const checked = newSession ? lineageOf(settings.id).check(client, settings.members) : Promise.resolve();
      // If the connection is lost again, the next one retries.
      checked
        .then(() => Promise.all([...sessionAttachHooks().values()].map((work) => work(settings.id, client))))
        .catch(() => undefined);
    });
    this.openListeners.notify(client);
    client.connect();
    return client;
  }

  private logged: string = '';

  /** Notifies the listeners. Logs once per state change, not once per attempt. */
  private onStatus(status: SessionStatus): void {
    const view = this.view();
    // Record the zxid now, because the client forgets it after a long disconnect.
    // A session that outlives its cluster must not pass its zxid to the cluster that now has the id.
    if (this.client !== null && !hasEnded(this.settings))
      lineageOf(this.settings.id).observe(this.client.lastZxid);
    if (this.logged !== status.state) {
      this.logged = status.state;
      const fields = {
        event: 'session',
        cluster: this.settings.id,
        state: status.state,
        member: status.member,
      };
      const lost = status.state === 'disconnected' || status.state === 'authFailed';
      if (lost) consoleHost().log.warn({ ...fields, fault: status.fault }, 'no session to the cluster');
      else consoleHost().log.info(fields, 'session to the cluster');
    }
    this.listeners.notify(view);
  }

  /** Keeps the session open until the returned function is called (once). */
  hold(): () => void {
    this.holders += 1;
    this.use();
    let held = true;
    return () => {
      if (!held) return;
      held = false;
      this.holders -= 1;
      this.usedAt = clock.now();
    };
  }

  get isHeld(): boolean {
    return this.holders > 0;
  }

  /** Subscribes to changes of the session's state. Returns a function that unsubscribes. */
  readonly onChange = this.listeners.subscribe;

  /** Calls the listener with the current client, and with each new client before it connects. */
  onOpen(listener: (client: ZooKeeperClient) => void): void {
    this.openListeners.subscribe(listener);
    if (this.client !== null) listener(this.client);
  }

  /** Returns the number of sessions (0 or 1) and watches that the console has on the cluster. */
  cost(): { sessions: number; watches: number } {
    if (this.client === null) return { sessions: 0, watches: 0 };
    const open = this.client.status.sessionId !== null;
    return { sessions: open ? 1 : 0, watches: this.client.watchCount };
  }

  view(): SessionView {
    const { client } = this;
    if (client === null) {
      return {
        state: 'idle',
        sessionId: null,
        member: null,
        timeoutMs: null,
        since: this.idleSince,
        zxid: '0x0',
        fault: null,
        nextAttemptAt: null,
      };
    }
    const { status } = client;
    return {
      ...status,
      state: status.state === 'closed' ? 'idle' : status.state,
      sessionId: status.sessionId === null ? null : formatSessionId(status.sessionId),
      zxid: formatZxid(client.lastZxid),
      faultCode: faultCodeOf(status.fault),
    };
  }

  private observedLineage(): Lineage {
    if (this.client !== null) lineageOf(this.settings.id).observe(this.client.lastZxid);
    return lineageOf(this.settings.id);
  }

  private closeIfIdle(now: number): void {
    if (this.client !== null && this.holders === 0 && Math.abs(now - this.usedAt) >= idleMs)
      void this.close(!hasEnded(this.settings));
  }

  private close(recordsZxid = true): Promise<void> {
    const { client } = this;
    if (client === null) return Promise.resolve();
    this.client = null;
    this.idleSince = clock.now();
    if (recordsZxid) lineageOf(this.settings.id).observe(client.lastZxid);
    const closed = client.close();
    this.listeners.notify(this.view());
    return closed;
  }

  end(): Promise<void> {
    clearInterval(this.sweep);
    const closed = this.close();
    this.kerberos?.close();
    // No later start finds this snapshot again.
    if (this.settings.snapshot === undefined) this.observedLineage().keep();
    return closed;
  }
}

/** The session connects only when it is first used. */
export const clusterSession = perCluster(
  'sessions',
  (settings: ClusterSettings) => new ClusterSession(settings),
  (session) => session.end(),
  'connections',
);
