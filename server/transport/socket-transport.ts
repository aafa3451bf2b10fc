import net, { type Server, type Socket } from 'node:net';
import type { Login } from '@/lib/sasl/digest-md5';
import type { GssapiClient } from '@/lib/sasl/gssapi';
import type { KerberosClient } from '@/lib/sasl/kerberos-client';
import type { QuorumSaslConfig, QuorumTlsConfig } from '@/server/config/ensemble-config';
import { acceptFailure } from '@/server/runtime/file-descriptors';
import { PeerAuth, type IsMemberHost } from './peer-auth';
import { PeerTls } from './peer-tls';
import { TlsGate } from './tls-gate';
import type { Address, Attempt, PeerTransport, AuthCallbacks } from './transport';

/** The TCP transport: plain, TLS, or both on one port (port unification). */

export interface TransportLog {
  info(sentence: string): void;
  warn(sentence: string): void;
}

/** Opens a connection. Either `opened` is called, or the socket emits an error. */
export type OpenSocket = (address: Address, opened: () => void) => Socket;

export interface TransportSettings {
  readonly keepAlive: boolean;
  /** Whether to listen on all interfaces (quorumListenOnAllIPs). */
  readonly listensOnAllIps: boolean;
  /** How long to try one of several addresses before the next. Null divides the timeout evenly. */
  readonly waitMaxMs: number | null;
  readonly tls: QuorumTlsConfig;
  readonly sasl: QuorumSaslConfig | Login | KerberosClient | null;
  /** How long members may take to authenticate. */
  readonly authTimeoutMs: number;
  /** The hosts that Kerberos accepts. If absent, all hosts are accepted. */
  readonly isMemberHost?: IsMemberHost;
  readonly open?: OpenSocket;
}

/** Stays on each socket, so that an error during a handover does not end the process. Owners still get `close`. */
const ignore = (): void => {};

/** If a name has several addresses and all fail, Node's error has no message of its own. */
const reasonOf = (error: Error): string =>
  error instanceof AggregateError ? (error.errors as Error[]).map(reasonOf).join(', ') : error.message;

const handshakeFailed = 'Exception when accepting a connection: SSLHandshakeException.';

/** Node throws for an invalid host or port, which may come from a peer's message. */
const tcpOpener =
  (keepAlive: boolean): OpenSocket =>
  (address, opened) => {
    try {
      return net.connect({ ...address, noDelay: true, keepAlive }, opened);
    } catch (error) {
      return new net.Socket().destroy(error as Error);
    }
  };

/** Apache has a phrase for a trusted certificate that does not name the host. */
const verificationPhrase = (host: string, reason: string): string =>
  reason.startsWith('its certificate') && !reason.includes(' is not trusted: ')
    ? `Failed to verify hostname: ${host}. `
    : '';

export class SocketTransport implements PeerTransport {
  /** Null if TLS is disabled. */
  private readonly tls: PeerTls | null;
  private readonly auth: PeerAuth | null;
  private readonly settings: QuorumTlsConfig;
  private readonly tickets = new WeakMap<Socket, GssapiClient>();

  /** Throws a CredentialsError if certificates or passwords are unusable. */
  constructor(
    private readonly options: TransportSettings,
    private readonly log: TransportLog,
  ) {
    const { tls: settings, sasl, authTimeoutMs, isMemberHost = () => true } = options;
    this.settings = settings;
    this.auth = sasl === null ? null : new PeerAuth(sasl, authTimeoutMs, isMemberHost);
    this.tls = settings.sslQuorum || settings.portUnification ? new PeerTls(settings, log) : null;
  }

  connect<To extends Address>(
    addresses: readonly To[],
    timeoutMs: number,
    connected: (socket: Socket, address: To) => void,
    failed: (reason: string) => void,
  ): Attempt {
    const { auth } = this;
    if (auth === null || !auth.needsTicket) return this.connectToAny(addresses, timeoutMs, connected, failed);
    // Fetch the ticket first: Apache authenticates on its only accept thread, so waiting for a KDC would block others.
    let isCancelled = false;
    let attempt: Attempt | null = null;
    let ticketError: string | null = null;
    const next = async ([address, ...others]: readonly To[], leftMs: number, reason: string) => {
      if (address === undefined) return failed(ticketError ?? reason);
      const ticket = await auth.fetchTicket(address.host);
      if (isCancelled) return;
      if ('fault' in ticket) {
        this.log.warn(`There is no ticket for the server at ${address.host}: ${ticket.fault}.`);
        ticketError ??= ticket.fault;
        return void next(others, leftMs, reason);
      }
      const shareMs = others.length === 0 ? leftMs : this.waitMaxMs(leftMs, others.length);
      const beganMs = performance.now();
      attempt = this.connectToAny(
        [address],
        Math.max(Math.round(Math.min(shareMs, leftMs)), 1),
        (socket) => {
          this.tickets.set(socket, ticket);
          connected(socket, address);
        },
        (why) => void next(others, leftMs - (performance.now() - beganMs), why),
      );
    };
    void next(addresses, timeoutMs, 'the list of addresses is empty');
    return {
      cancel() {
        isCancelled = true;
        attempt?.cancel();
      },
    };
  }

  /** The timeout for one address, with `others` more addresses left to try. */
  private waitMaxMs(leftMs: number, others: number): number {
    return this.options.waitMaxMs ?? Math.max(leftMs / (others + 1), 1);
  }

  private connectToAny<To extends Address>(
    addresses: readonly To[],
    timeoutMs: number,
    connected: (socket: Socket, address: To) => void,
    failed: (reason: string) => void,
  ): Attempt {
    let socket: Socket | null = null;
    let left = addresses;
    let isDone = false;
    let addressTimer: NodeJS.Timeout | undefined;
    const deadlineMs = performance.now() + timeoutMs;
    const end = (): boolean => {
      clearTimeout(deadline);
      clearTimeout(addressTimer);
      return !isDone && (isDone = true);
    };
    const deadline = setTimeout(() => stop(`no answer within ${Math.round(timeoutMs)} ms`), timeoutMs);
    const stop = (reason: string): void => {
      if (!end()) return;
      socket?.destroy();
      failed(reason);
    };
    const next = (reason: string): void => {
      clearTimeout(addressTimer);
      const [address, ...others] = left;
      left = others;
      if (isDone) return;
      if (address === undefined) return stop(reason);
      const ready = (open: Socket): void => {
        if (end()) connected(open, address);
        else open.destroy();
      };
      const dialled = this.dial(address, ready, (why) => socket === dialled && next(why));
      socket = dialled;
      if (others.length === 0) return;
      const waitMs = this.waitMaxMs(deadlineMs - performance.now(), others.length);
      addressTimer = setTimeout(() => {
        socket = null;
        dialled.destroy();
        next(`no answer from ${address.host} within ${Math.round(waitMs)} ms`);
      }, waitMs);
    };
    next('the list of addresses is empty');
    return {
      cancel() {
        if (end()) socket?.destroy();
      },
    };
  }

  /** Calls one of the two callbacks. Later errors are ignored. */
  private dial(
    { host, port }: Address,
    ready: (socket: Socket) => void,
    failed: (reason: string) => void,
  ): Socket {
    const { keepAlive, open = tcpOpener(keepAlive) } = this.options;
    const refused = (error: Error): void => failed(reasonOf(error));
    const socket: Socket = open({ host, port }, () => {
      socket.off('error', refused);
      const { tls } = this;
      if (tls === null || !this.settings.sslQuorum) return ready(socket);
      tls.dial(socket, host, ready, (reason) => {
        this.log.warn(
          `${verificationPhrase(host, reason)}The server dialled at ${host}:${port} failed TLS verification: ${reason}.`,
        );
        failed(reason);
      });
    });
    return socket.on('error', ignore).once('error', refused);
  }

  listen(
    addresses: readonly Address[],
    accepted: (socket: Socket) => void,
    failed: (error: Error) => void,
  ): { close(): void } {
    const gate = this.tls === null ? null : this.gate(this.tls);
    const options = { noDelay: true, keepAlive: this.options.keepAlive };
    const take = gate === null ? accepted : (socket: Socket) => gate.admit(socket, accepted);
    const servers = this.bindings(addresses).map((binding): Server => {
      const server = net.createServer(options, (socket) => take(socket.on('error', ignore)));
      server.on('error', (error) => {
        // For example, out of file descriptors. Only this connection is lost, and the port stays open.
        if (server.listening) this.log.warn(`${acceptFailure(error)}.`);
        else failed(error);
      });
      server.listen(binding);
      return server;
    });
    return {
      close() {
        for (const server of servers) server.close();
        gate?.close();
      },
    };
  }

  private gate(tls: PeerTls): TlsGate {
    const { handshakeDetectionTimeoutMs: timeoutMs, portUnification } = this.settings;
    const plaintextError = portUnification ? null : 'it does not speak TLS, which sslQuorum requires';
    const phrases = { handshake: handshakeFailed, plaintext: handshakeFailed };
    return new TlsGate(tls.acceptor(), { timeoutMs, plaintextError, phrases }, this.log);
  }

  private bindings(addresses: readonly Address[]): { readonly host?: string; readonly port: number }[] {
    if (!this.options.listensOnAllIps) return addresses.map(({ host, port }) => ({ host, port }));
    return [...new Set(addresses.map(({ port }) => port))].map((port) => ({ port }));
  }

  prove(socket: Socket, verdict: AuthCallbacks): void {
    if (this.auth === null) verdict.passed();
    else this.auth.prove(socket, this.tickets.get(socket), verdict);
  }

  verify(socket: Socket, verdict: AuthCallbacks): void {
    if (this.auth === null) verdict.passed();
    else this.auth.verify(socket, verdict);
  }

  close(): void {
    this.tls?.close();
  }
}
