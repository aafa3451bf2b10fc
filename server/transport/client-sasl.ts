import { identityOf, type NameRule } from '@/lib/sasl/kerberos/auth-to-local';
import { clientService, DigestServer } from '@/lib/sasl/digest-md5';
import type { LoginConfig } from '@/server/config/ensemble-config';
import { CredentialsError } from './credentials-error';
import { findAccepted, fipsPasswordMessage } from './jaas';
import { KerberosService } from './kerberos-service';

/**
 * SASL for clients (Apache's ZooKeeperSaslServer and SaslServerCallbackHandler): DIGEST-MD5 with the users of a JAAS
 * section, or Kerberos with its keytab. The client begins, with an empty token or with its ticket.
 */

export interface ClientSaslOptions {
  readonly loginConfig: LoginConfig;
  /** The section of the JAAS file. */
  readonly section: string;
  /** Whether the section was configured explicitly, and so must exist. */
  readonly isSectionRequired: boolean;
  /** The password of the user `super`, which overrides the section's. Null if it is not set. */
  readonly superPassword: string | null;
  /** `fips-mode=true` disables passwords: silently, or with an error if SASL was requested. */
  readonly passwords: 'accepted' | 'ignored' | 'refused';
  /** How Kerberos principals map to user names. */
  readonly names: {
    readonly rules: readonly NameRule[];
    readonly removesHost: boolean;
    readonly removesRealm: boolean;
  };
}

export type SaslStepResult =
  /** The last answer has the user. With Kerberos it has no token. */
  | { readonly answer: Buffer | null; readonly user: string | null }
  /** Authentication failed, and all further tokens are rejected. */
  | { readonly fault: string };

type Exchange = (token: Buffer) => SaslStepResult;

/** The user whose password can be configured separately. */
const superUser = 'super';

export class ClientSasl {
  private constructor(private readonly newExchange: () => Exchange) {}

  /** Returns null without the JAAS section: as in Apache, clients then go without SASL. Throws a CredentialsError. */
  static open(options: ClientSaslOptions, warn: (sentence: string) => void): ClientSasl | null {
    const { loginConfig, section, isSectionRequired, passwords } = options;
    const accepted = findAccepted(loginConfig, section);
    if (accepted === null && isSectionRequired)
      throw new CredentialsError(`${loginConfig.file} has no section ${section}.`);
    if (accepted === null) return null;
    if ('secret' in accepted)
      return new ClientSasl(ticketExchange(KerberosService.open(accepted, section), options));
    if (accepted.size === 0)
      warn(
        `${loginConfig.file}: section ${section} names no user, as in user_bob="password", so no client can log in by SASL.`,
      );
    else if (passwords === 'refused') throw new CredentialsError(fipsPasswordMessage);
    return passwords === 'ignored' ? null : new ClientSasl(passwordExchange(accepted, options));
  }

  /** Starts one connection's exchange, which maps each client token to the server's next step. */
  begin(): Exchange {
    return this.newExchange();
  }
}

/** The client's first token should be empty. Its content is ignored, as in Java. */
function passwordExchange(
  configured: ReadonlyMap<string, string>,
  { superPassword }: ClientSaslOptions,
): () => Exchange {
  const isOverridden = superPassword !== null && configured.has(superUser);
  const users = isOverridden ? new Map([...configured, [superUser, superPassword]]) : configured;
  return () => {
    const server = new DigestServer(users, clientService);
    const steps: Exchange[] = [
      () => ({ answer: server.challenge(), user: null }),
      (token) => server.verify(token),
    ];
    return (token) => steps.shift()?.(token) ?? { fault: 'its exchange is over already' };
  };
}

function ticketExchange(service: KerberosService, { names }: ClientSaslOptions): () => Exchange {
  const { rules, removesHost, removesRealm } = names;
  const settings = { rules, removesHost, removesRealm, defaultRealm: service.realm };
  return () => {
    const server = service.begin(false);
    return (token) => {
      const step = server.step(token);
      if ('fault' in step) return step;
      if (step.client === null) return { answer: step.answer, user: null };
      const identity = identityOf(step.client, settings);
      return 'fault' in identity ? identity : { answer: step.answer, user: identity.id };
    };
  };
}
