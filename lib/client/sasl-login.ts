import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { parseMember } from '@/lib/base/connection-string';
import type { JuteReader } from '@/lib/jute/reader';
import { KerberosError } from '@/lib/sasl/kerberos/fault';
import { ops } from '@/lib/protocol/ops';
import { saslRequest, saslResponse } from '@/lib/protocol/proto';
import { clientService, DigestClient, type Login } from '@/lib/sasl/digest-md5';
import type { GssapiClient } from '@/lib/sasl/gssapi';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { frameOf } from './protocol-request';

/** Requests of a session begin with 1, so that nothing else is answered with it. */
const saslXid = 0;

const tokenFrame = (token: Buffer): Buffer => frameOf(saslXid, ops.sasl.code, saslRequest.encode({ token }));

/** Where a connection leads. */
export interface SaslTarget {
  readonly host: string;
  /** null where it leads through something else. */
  readonly address: string | null;
}

/** `member`: `host:port`, as it was dialled. */
export function saslTarget(member: string, stream: Duplex | undefined): SaslTarget {
  const parsed = parseMember(member);
  const address = stream instanceof Socket ? (stream.remoteAddress ?? null) : null;
  return { host: typeof parsed === 'string' ? member : parsed.host, address };
}

/** A fault is to stand behind the member's name. */
type Move = 'passed' | { readonly send: Buffer } | { readonly fault: string };

/** One connection's SASL exchange, before anything else is asked on it. */
export interface SaslLogin {
  /** The first frame, which may need a ticket first. */
  start(target: SaslTarget): Move | Promise<Move>;
  heard(err: number, body: JuteReader): Move;
}

export const saslLogin = (login: Login | KerberosClient): SaslLogin =>
  login instanceof KerberosClient ? new TicketLogin(login) : new PasswordLogin(login);

/** An empty token, the response to the member's challenge, the member's proof. */
class PasswordLogin implements SaslLogin {
  private readonly client: DigestClient;
  private hasResponded = false;

  constructor(login: Login) {
    this.client = new DigestClient(login, clientService);
  }

  start(): Move {
    return { send: tokenFrame(Buffer.alloc(0)) };
  }

  heard(err: number, body: JuteReader): Move {
    if (err !== 0) return { fault: 'refused the SASL user or password' };
    const { token } = saslResponse.read(body);
    if (token === null) return { fault: 'does not authenticate by SASL' };
    if (this.hasResponded)
      return this.client.isProven(token) ? 'passed' : { fault: 'does not know the SASL password itself' };
    this.hasResponded = true;
    const response = this.client.respond(token);
    return response === null ? { fault: 'sent no DIGEST-MD5 challenge' } : { send: tokenFrame(response) };
  }
}

const refusal = (error: unknown): Move => {
  if (!(error instanceof KerberosError)) throw error;
  return { fault: `cannot be logged in to by Kerberos: ${error.message}` };
};

/** The ticket, the member's proof, and its offer of layers, of which none is taken. */
class TicketLogin implements SaslLogin {
  private exchange: GssapiClient | null = null;

  constructor(private readonly client: KerberosClient) {}

  async start({ host, address }: SaslTarget): Promise<Move> {
    try {
      this.exchange = await this.client.begin(host, address);
      return { send: tokenFrame(this.exchange.start()) };
    } catch (error) {
      return refusal(error);
    }
  }

  heard(err: number, body: JuteReader): Move {
    const exchange = this.exchange!;
    if (err !== 0) {
      // The service may have a new key, which only a new ticket fits.
      this.client.tickets.forget(exchange.credential.service);
      return { fault: `refused the ticket for ${exchange.serviceName}; its log has the reason` };
    }
    const { token } = saslResponse.read(body);
    if (exchange.isDone) return 'passed';
    if (token === null)
      return { fault: 'does not speak Kerberos: check its JAAS file and authProvider.1 in its zoo.cfg' };
    try {
      return { send: tokenFrame(exchange.respond(token)) };
    } catch (error) {
      return refusal(error);
    }
  }
}
