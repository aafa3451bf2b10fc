import { identityOf, type NameRule } from '@/lib/sasl/kerberos/auth-to-local';
import { clientService, DigestServer } from '@/lib/sasl/digest-md5';
import type { LoginConfig } from '@/server/config/ensemble-config';
import { CredentialsError } from './credentials-error';
import { findAccepted, passwordFault } from './jaas';
import { KerberosService } from './kerberos-service';

/**
 * SASL for clients (Apache's ZooKeeperSaslServer and SaslServerCallbackHandler): DIGEST-MD5 against the users of a JAAS
 * section, or Kerberos by its keytab. The client begins, with an empty token or with its ticket.
 */

export interface ClientSaslOptions {
  readonly loginConfig: LoginConfig;
  /** Of the JAAS file. */
  readonly section: string;
  /** Whether the section was asked for by name, so that it must be there. */
  readonly isSectionRequired: boolean;
  /** The password of the user `super`, before what the section says; null where it is not set apart. */
  readonly superPassword: string | null;
  /** `fips-mode=true` rules them out: without a word, or where SASL was asked for, with a fault. */
  readonly passwords: 'taken' | 'passedOver' | 'refused';
  /** What becomes of the names of Kerberos. */
  readonly names: {
    readonly rules: readonly NameRule[];
    readonly removesHost: boolean;
    readonly removesRealm: boolean;
  };
}

export type SaslMove =
  /** The last answer has the user; that of Kerberos has no token. */
  | { readonly answer: Buffer | null; readonly user: string | null }
  /** Not authenticated; every further token is refused too. */
  | { readonly fault: string };

type Exchange = (token: Buffer) => SaslMove;

/** The name of the user whose password may be given apart. */
const superUser = 'super';

export class ClientSasl {
  private constructor(
    private readonly newExchange: () => Exchange,
    private readonly warn: (sentence: string) => void,
  ) {}

  /** null where the JAAS file has no such section: clients go on without SASL, as with Apache's. Throws a CredentialsError. */
  static open(options: ClientSaslOptions, warn: (sentence: string) => void): ClientSasl | null {
    const { loginConfig, section, isSectionRequired, passwords } = options;
    const accepted = findAccepted(loginConfig, section);
    if (accepted === null && isSectionRequired)
      throw new CredentialsError(`${loginConfig.file} has no section ${section}.`);
    if (accepted === null) return null;
    if ('secret' in accepted)
      return new ClientSasl(ticketExchange(KerberosService.open(accepted, section), options), warn);
    if (passwords === 'refused') throw new CredentialsError(passwordFault);
    return passwords === 'passedOver' ? null : new ClientSasl(passwordExchange(accepted, options), warn);
  }

  /** One connection's exchange: a token of the client in, the next move out. */
  begin(): Exchange {
    const exchange = this.newExchange();
    return (token) => {
      const move = exchange(token);
      if ('fault' in move) this.warn(`A client is not authenticated by SASL: ${move.fault}.`);
      return move;
    };
  }
}

/** The client's first token is to be empty; what it holds instead is passed over, as Java does. */
function passwordExchange(
  written: ReadonlyMap<string, string>,
  { superPassword }: ClientSaslOptions,
): () => Exchange {
  const isApart = superPassword !== null && written.has(superUser);
  const users = isApart ? new Map([...written, [superUser, superPassword]]) : written;
  return () => {
    const server = new DigestServer(users, clientService);
    const moves: Exchange[] = [
      () => ({ answer: server.challenge(), user: null }),
      (token) => server.judge(token),
    ];
    return (token) => moves.shift()?.(token) ?? { fault: 'its exchange is over already' };
  };
}

function ticketExchange(service: KerberosService, { names }: ClientSaslOptions): () => Exchange {
  const { rules, removesHost, removesRealm } = names;
  const settings = { rules, removesHost, removesRealm, defaultRealm: service.realm };
  return () => {
    const server = service.begin(false);
    return (token) => {
      const move = server.step(token);
      if ('fault' in move) return move;
      if (move.client === null) return { answer: move.answer, user: null };
      const identity = identityOf(move.client, settings);
      return 'fault' in identity ? identity : { answer: move.answer, user: identity.id };
    };
  };
}
