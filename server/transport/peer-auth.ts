import type { Socket } from 'node:net';
import { assert } from '@/lib/base/assert';
import { KerberosError } from '@/lib/sasl/kerberos/error';
import { formatPrincipal } from '@/lib/sasl/kerberos/principal';
import { defaultNaming, namesOfHost } from '@/lib/sasl/kerberos/service-names';
import { DigestClient, DigestServer, quorumService, type Login } from '@/lib/sasl/digest-md5';
import type { GssapiClient } from '@/lib/sasl/gssapi';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import type { QuorumSaslConfig } from '@/server/config/ensemble-config';
import {
  authPacket,
  authStatus,
  isAuthPacket,
  magicBytes,
  readAuthPacket,
  type AuthPacket,
} from './auth-packet';
import { CredentialsError } from './credentials-error';
import { acceptedLogins, loginOf, fipsPasswordMessage } from './jaas';
import { KerberosService } from './kerberos-service';
import type { AuthCallbacks } from './transport';

/**
 * SASL between members (Apache's SaslQuorumAuthLearner and SaslQuorumAuthServer), with a password or Kerberos. With
 * `learnerRequireSasl`, a member authenticates when it connects. With `serverRequireSasl`, it rejects members that do
 * not. Without that, it accepts both kinds, as a rolling upgrade requires.
 */

/** Whether a host belongs to a current member of the ensemble. */
export type IsMemberHost = (host: string) => boolean;

export class PeerAuth {
  private readonly login: Login | KerberosClient;
  private readonly accepted: ReadonlyMap<string, string> | KerberosService;
  private readonly authenticates: boolean;
  private readonly isRequired: boolean;
  private readonly canonicalizesHosts: boolean;

  /** A caller that only connects passes just a login. Throws a CredentialsError. */
  constructor(
    settings: QuorumSaslConfig | Login | KerberosClient,
    private readonly timeoutMs: number,
    private readonly isMemberHost: IsMemberHost,
  ) {
    const isLogin = settings instanceof KerberosClient || 'username' in settings;
    this.authenticates = isLogin || settings.learnerRequireSasl;
    this.isRequired = isLogin || settings.serverRequireSasl;
    this.canonicalizesHosts = !isLogin && settings.canonicalizesHosts;
    this.accepted = isLogin ? new Map() : acceptedOf(settings);
    this.login = isLogin ? settings : ownLoginOf(settings);
  }

  get needsTicket(): boolean {
    return this.authenticates && this.login instanceof KerberosClient;
  }

  /** Fetches a ticket for one connection to `host`, as written in the configuration. Never rejects. */
  async fetchTicket(host: string): Promise<GssapiClient | { readonly fault: string }> {
    try {
      assert(this.login instanceof KerberosClient, 'a ticket was fetched without a Kerberos login');
      const named = this.canonicalizesHosts ? ((await namesOfHost(host)).canonical ?? host) : host;
      return await this.login.begin(named);
    } catch (error) {
      return { fault: `Kerberos: ${(error as Error).message}` };
    }
  }

  /** Authenticates on an outgoing connection. `ticket` is present if `needsTicket` is true. */
  prove(socket: Socket, ticket: GssapiClient | undefined, verdict: AuthCallbacks): void {
    if (!this.authenticates) verdict.passed();
    else if (this.login instanceof KerberosClient) this.ticketLogin(this.login, socket, ticket!, verdict);
    else this.passwordLogin(this.login, socket, verdict);
  }

  private passwordLogin(login: Login, socket: Socket, verdict: AuthCallbacks): void {
    const client = new DigestClient(login, quorumService);
    let hasResponded = false;
    runExchange(socket, this.timeoutMs, verdict, {
      start: authPacket(authStatus.inProgress, Buffer.alloc(0)),
      onPacket({ status, token }) {
        if (status === authStatus.error) return { fault: 'it rejected the user name or password' };
        if (status === authStatus.success)
          return client.isProven(token) ? 'passed' : { fault: 'it does not know the password itself' };
        const response = hasResponded ? null : client.respond(token);
        hasResponded = true;
        if (response === null) return { fault: 'its challenge cannot be answered' };
        return { send: authPacket(authStatus.inProgress, response) };
      },
    });
  }

  private ticketLogin(
    client: KerberosClient,
    socket: Socket,
    exchange: GssapiClient,
    verdict: AuthCallbacks,
  ): void {
    runExchange(socket, this.timeoutMs, verdict, {
      start: authPacket(authStatus.inProgress, exchange.start()),
      onPacket({ status, token }) {
        if (status === authStatus.error) {
          client.tickets.forget(exchange.credential.service);
          return { fault: `it refuses the ticket for ${exchange.serviceName}; its log has the reason` };
        }
        if (status === authStatus.success)
          return exchange.isDone ? 'passed' : { fault: 'it does not prove that it knows its own key' };
        try {
          return { send: authPacket(authStatus.inProgress, exchange.respond(token)) };
        } catch (error) {
          return kerberosFailure(error);
        }
      },
    });
  }

  verify(socket: Socket, verdict: AuthCallbacks): void {
    const { accepted } = this;
    const step = accepted instanceof KerberosService ? this.ticketStep(accepted) : passwordStep(accepted);
    runExchange(socket, this.timeoutMs, verdict, {
      onNoAuth: () =>
        this.isRequired ? { fault: 'it does not authenticate, which serverRequireSasl requires' } : 'passed',
      onPacket({ token }) {
        const action = step(token);
        if ('fault' in action)
          return { fault: action.fault, send: authPacket(authStatus.error, Buffer.alloc(0)) };
        const { answer, isLast } = action;
        if (!isLast) return { send: authPacket(authStatus.inProgress, answer) };
        socket.write(authPacket(authStatus.success, answer));
        return 'passed';
      },
    });
  }

  /** As in Apache, a ticket is accepted if its principal names the host of a member. */
  private ticketStep(service: KerberosService): Step {
    const server = service.begin(true);
    return (token) => {
      const action = server.step(token);
      if ('fault' in action) return action;
      const answer = action.answer ?? Buffer.alloc(0);
      if (action.client === null) return { answer, isLast: false };
      const host = action.client.names.length === 2 ? action.client.names[1]! : null;
      if (host !== null && this.isMemberHost(host)) return { answer, isLast: true };
      const where = host === null ? 'its name has no host' : `no server line names the host ${host}`;
      return { fault: `${formatPrincipal(action.client)} is not a member: ${where}` };
    };
  }
}

type Step = (
  token: Buffer,
) => { readonly answer: Buffer; readonly isLast: boolean } | { readonly fault: string };

function passwordStep(users: ReadonlyMap<string, string>): Step {
  const server = new DigestServer(users, quorumService);
  let isChallenged = false;
  return (token) => {
    if (isChallenged) {
      const result = server.verify(token);
      return 'fault' in result ? result : { answer: result.answer, isLast: true };
    }
    isChallenged = true;
    return { answer: server.challenge(), isLast: false };
  };
}

function kerberosFailure(error: unknown): { readonly fault: string } {
  if (!(error instanceof KerberosError)) throw error;
  return { fault: `Kerberos: ${error.message}` };
}

function acceptedOf(settings: QuorumSaslConfig): ReadonlyMap<string, string> | KerberosService {
  const { loginConfig, serverLoginContext } = settings;
  const accepted = acceptedLogins(loginConfig, serverLoginContext);
  if ('secret' in accepted) return KerberosService.open(accepted, serverLoginContext);
  if (!settings.takesPasswords)
    throw new CredentialsError(`quorum.auth.enableSasl=true: ${fipsPasswordMessage}`);
  return accepted;
}

function ownLoginOf({
  loginConfig,
  learnerLoginContext,
  servicePrincipal,
}: QuorumSaslConfig): Login | KerberosClient {
  const login = loginOf(loginConfig, learnerLoginContext);
  if (!('secret' in login)) return login;
  return new KerberosClient(login, { ...defaultNaming, principal: servicePrincipal });
}

type Action = 'passed' | { readonly send: Buffer } | { readonly fault: string; readonly send?: Buffer };

interface Party {
  readonly start?: Buffer;
  /** Called if the peer does not begin with an auth packet. If absent, that is an error. */
  readonly onNoAuth?: () => Action;
  onPacket(packet: AuthPacket): Action;
}

/** Runs one exchange within the timeout: passes each packet to `party`, and carries out its result. */
function runExchange(socket: Socket, timeoutMs: number, verdict: AuthCallbacks, party: Party): void {
  let bytes: Buffer = Buffer.alloc(0);
  let isFirst = true;
  const cleanUp = (): void => {
    clearTimeout(timer);
    socket.pause();
    socket.off('data', read).off('close', hungUp);
  };
  const fail = (reason: string): void => {
    cleanUp();
    verdict.failed(reason);
  };
  const hungUp = (): void => fail('it closed the connection during authentication');
  const timer = setTimeout(() => fail(`it did not authenticate within ${timeoutMs} ms`), timeoutMs);
  const pass = (): void => {
    cleanUp();
    if (bytes.length > 0) socket.unshift(bytes);
    verdict.passed();
  };
  const nextAction = (): Action | null => {
    if (isFirst && party.onNoAuth !== undefined) {
      if (bytes.length < magicBytes) return null;
      if (!isAuthPacket(bytes)) return party.onNoAuth();
    }
    const packet = readAuthPacket(bytes);
    if (packet === null) return null;
    if (typeof packet === 'string') return { fault: packet };
    isFirst = false;
    bytes = bytes.subarray(packet.bytes);
    return party.onPacket(packet);
  };
  const read = (chunk: Buffer): void => {
    bytes = Buffer.concat([bytes, chunk]);
    for (let action = nextAction(); action !== null; action = nextAction()) {
      if (action === 'passed') return pass();
      if (action.send !== undefined) socket.write(action.send);
      if ('fault' in action) return fail(action.fault);
    }
  };
  socket.on('data', read);
  socket.on('close', hungUp);
  socket.on('error', () => {});
  if (party.start !== undefined) socket.write(party.start);
  socket.resume();
}
