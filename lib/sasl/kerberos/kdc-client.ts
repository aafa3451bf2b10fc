import { randomBytes, randomInt } from 'node:crypto';
import { DerError } from './der';
import {
  checksum,
  EncryptionError,
  findType,
  keyOfPassword,
  seal,
  typeName,
  unseal,
  type Key,
} from './encryption';
import { KerberosError } from './error';
import { kdcCodes, kerberosErrorFromKdc, type KdcRequestContext } from './kdc-errors';
import type { KdcTransport } from './kdc-link';
import * as records from './messages';
import {
  formatPrincipal,
  isSamePrincipal,
  isTicketGranter,
  ticketGranter,
  type Principal,
} from './principal';
import type { Credential } from './ticket-cache';

/**
 * Gets tickets from a KDC: the first with a key (AS exchange), and others with that ticket (TGS exchange). See RFC
 * 4120, section 3.
 */

/** The client's long-term keys. */
export interface ClientSecret {
  /** Returns null if there is no key of this type. The hint's salt and parameters only matter for passwords. */
  readonly keyOf: (hint: records.KeyHint) => Key | null;
  readonly types: readonly number[];
  /** Their keys have an earlier version and may be outdated, so they are requested last. */
  readonly olderTypes?: readonly number[];
  /** For error messages: `the keytab FILE, which has version 2`. */
  readonly text: string;
}

export interface TicketRequestOptions {
  readonly types: readonly number[];
  readonly seconds: number;
  /** 0 requests a non-renewable ticket. */
  readonly renewSeconds: number;
}

export function passwordSecret(client: Principal, password: string, types: readonly number[]): ClientSecret {
  const ownSalt = client.realm + client.names.join('');
  return {
    types,
    text: 'the password',
    keyOf: ({ type, salt, parameters }) =>
      findType(type) === undefined
        ? null
        : keyOfPassword(type, password, Buffer.from(salt ?? ownSalt), parameters),
  };
}

const usages = { stamp: 1, asReply: 3, askChecksum: 6, askAuthenticator: 7, tgsReply: 8 } as const;
const proofTypes = { tgsRequest: 1, encryptedStamp: 2, keyHints: 19 } as const;
const hopsMax = 10;

const nowSeconds = (): number => Math.floor(Date.now() / 1000);

/** Keeps timestamps unique, because services reject a second authenticator with the same microsecond. */
let lastMicros = 0;
export function newStamp(): records.Stamp {
  lastMicros = Math.max(lastMicros + 1, Date.now() * 1000);
  return { seconds: Math.floor(lastMicros / 1_000_000), micros: lastMicros % 1_000_000 };
}

const malformed = (what: string): KerberosError => new KerberosError(`${what} cannot be read`, 'malformed');

/** Runs `read`, and converts parsing and encryption errors to a KerberosError. */
export function readPeerMessage<Result>(what: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof DerError) throw malformed(`${what} (${error.message})`);
    if (error instanceof EncryptionError)
      throw new KerberosError(`${what}: ${error.message}`, 'encryptionType');
    throw error;
  }
}

export class KdcClient {
  /** The KDC that responded last, for diagnostics. */
  answeredBy: string | null = null;
  /** The seconds by which the KDC's clock is ahead, or null until it has reported its time. */
  clockAhead: number | null = null;

  constructor(private readonly ask: KdcTransport) {}

  private async exchange(realm: string, request: Buffer): Promise<Buffer | records.KdcError> {
    let answer = await this.ask(realm, request);
    let error = readPeerMessage('the answer of the KDC', () => records.readError(answer.bytes));
    if (error?.code === kdcCodes.tooLongForUdp) {
      answer = await this.ask(realm, request, true);
      error = readPeerMessage('the answer of the KDC', () => records.readError(answer.bytes));
    }
    this.answeredBy = answer.from;
    if (error !== null) this.clockAhead = error.time - nowSeconds();
    return error ?? answer.bytes;
  }

  /** The AS exchange: gets a ticket-granting ticket, or a ticket for `service`, with the client's key. */
  async login(
    client: Principal,
    secret: ClientSecret,
    requested: TicketRequestOptions,
    service = ticketGranter(client.realm),
  ): Promise<Credential> {
    const { realm } = client;
    const age = (type: number): number => Number(secret.olderTypes?.includes(type) ?? false);
    const types = requested.types
      .filter((type) => secret.types.includes(type))
      .sort((one, other) => age(one) - age(other));
    if (types.length === 0) {
      const own = secret.types.map(typeName).join(', ') || 'none';
      const wanted = requested.types.map(typeName).join(', ') || 'none';
      throw new KerberosError(
        `${secret.text} has no key of a type that krb5.conf permits (there: ${own}; permitted: ${wanted})`,
        'encryptionType',
      );
    }
    const now = nowSeconds();
    const asked: KdcRequestContext = { client, service, types, now, secret: secret.text };
    const nonce = randomInt(2 ** 31);
    const ask = records.kdcRequestBodyRecord({
      options:
        records.ticketFlags.forwardable | (requested.renewSeconds > 0 ? records.ticketFlags.renewable : 0),
      client,
      service,
      till: now + requested.seconds,
      renewTill: requested.renewSeconds > 0 ? now + requested.renewSeconds : null,
      nonce,
      types,
    });
    let answer = await this.exchange(realm, records.kdcRequest(10, [], ask));
    if (!Buffer.isBuffer(answer) && answer.code === kdcCodes.preauthenticationRequired) {
      const proof = this.stampProof(answer, secret, types);
      if (proof === null) throw kerberosErrorFromKdc({ ...answer, code: 14 }, asked, realm);
      answer = await this.exchange(realm, records.kdcRequest(10, [proof], ask));
    }
    if (!Buffer.isBuffer(answer)) throw kerberosErrorFromKdc(answer, asked, realm);
    const bytes = answer;
    return readPeerMessage('the answer of the KDC', () => {
      const reply = records.readKdcReply(bytes, 11);
      const key = secret.keyOf(hintFor(reply.proofs, reply.sealed.type));
      const grant = key && unseal(key, usages.asReply, reply.sealed.cipher);
      if (grant === null) throw kerberosErrorFromKdc(wrongKey, asked, realm);
      return credentialOf(reply, grant, nonce, client);
    });
  }

  /** Builds the encrypted timestamp for preauthentication, with the first of the KDC's types that the client has. */
  private stampProof(
    error: records.KdcError,
    secret: ClientSecret,
    types: readonly number[],
  ): records.Preauthentication | null {
    return readPeerMessage('the answer of the KDC', () => {
      const methods = error.data === null ? [] : records.readMethods(error.data);
      const listed = methods.find(({ type }) => type === proofTypes.keyHints);
      const hints = listed === undefined ? types.map(plainHint) : records.readKeyHints(listed.value);
      for (const hint of hints) {
        const key = types.includes(hint.type) ? secret.keyOf(hint) : null;
        if (key === null) continue;
        const cipher = seal(key, usages.stamp, records.stampRecord(newStamp()));
        const value = records.sealedRecord({ type: key.type, keyVersion: null, cipher });
        return { type: proofTypes.encryptedStamp, value };
      }
      return null;
    });
  }

  /**
   * Gets a service ticket with the ticket-granting ticket `first`. It follows referrals to other realms (RFC 6806).
   * `between` returns the realms on the trust path between two others.
   */
  async ticketFor(
    service: Principal,
    first: Credential,
    requested: TicketRequestOptions,
    between: (from: string, to: string) => readonly string[] = () => [],
  ): Promise<Credential> {
    let tgt = first;
    const path = [...between(realmOf(first), service.realm), service.realm];
    for (let hop = 0; realmOf(tgt) !== service.realm; hop += 1) {
      if (hop === hopsMax) throw noTrustPath(first, service);
      tgt = await this.towards(path.slice(path.indexOf(realmOf(tgt)) + 1), tgt, requested);
    }
    const visited: string[] = [];
    while (!visited.includes(realmOf(tgt)) && visited.length < hopsMax) {
      visited.push(realmOf(tgt));
      const next = await this.referralOrTicket({ ...service, realm: realmOf(tgt) }, tgt, requested);
      if (!isTicketGranter(next.service) || isTicketGranter(service)) return next;
      tgt = next;
    }
    const realms = [...visited, realmOf(tgt)].join(', ');
    throw new KerberosError(
      `the referrals for ${formatPrincipal(service)} do not end (${realms})`,
      'unknownService',
    );
  }

  /** Gets a ticket-granting ticket for the last realm of `path` that the current realm trusts. */
  private async towards(
    path: readonly string[],
    tgt: Credential,
    requested: TicketRequestOptions,
  ): Promise<Credential> {
    let unknown: unknown;
    for (const realm of [...path].reverse())
      try {
        const next = await this.grant(ticketGranter(realm, realmOf(tgt)), tgt, requested, 0);
        if (isTicketGranter(next.service)) return next;
        throw malformed('the answer of the KDC');
      } catch (error) {
        if (!(error instanceof KerberosError) || error.reason !== 'unknownService') throw error;
        unknown ??= error;
      }
    throw unknown;
  }

  private async referralOrTicket(
    service: Principal,
    tgt: Credential,
    requested: TicketRequestOptions,
  ): Promise<Credential> {
    try {
      return await this.grant(service, tgt, requested, records.ticketFlags.canonicalize);
    } catch (error) {
      // Old KDCs reject the option.
      if (!(error instanceof KerberosError) || error.reason !== 'refused') throw error;
      return this.grant(service, tgt, requested, 0);
    }
  }

  renew(ticket: Credential, requested: TicketRequestOptions): Promise<Credential> {
    const { renew, renewable } = records.ticketFlags;
    return this.grant(ticket.service, ticket, requested, renew | renewable);
  }

  private async grant(
    service: Principal,
    tgt: Credential,
    requested: TicketRequestOptions,
    options: number,
  ): Promise<Credential> {
    const { client, key } = tgt;
    const realm = realmOf(tgt);
    const now = nowSeconds();
    const nonce = randomInt(2 ** 31);
    const ask = records.kdcRequestBodyRecord({
      options: options | (tgt.flags & records.ticketFlags.forwardable),
      client: null,
      service,
      till: (options & records.ticketFlags.renew) === 0 ? tgt.endTime : now + requested.seconds,
      renewTill: null,
      nonce,
      types: requested.types,
    });
    const request = readPeerMessage('the ticket', () => {
      const sum = checksum(key, usages.askChecksum, ask);
      const authenticator = records.authenticatorRecord({
        client,
        checksum: { type: findType(key.type)!.checksum, value: sum },
        stamp: newStamp(),
        subkey: null,
        sequence: null,
      });
      const cipher = seal(key, usages.askAuthenticator, authenticator);
      const value = records.apRequest(false, tgt.ticket, { type: key.type, keyVersion: null, cipher });
      return records.kdcRequest(12, [{ type: proofTypes.tgsRequest, value }], ask);
    });
    const answer = await this.exchange(realm, request);
    const asked: KdcRequestContext = { client, service, types: requested.types, now, secret: 'the ticket' };
    if (!Buffer.isBuffer(answer)) throw kerberosErrorFromKdc(answer, asked, realm);
    return readPeerMessage('the answer of the KDC', () => {
      const reply = records.readKdcReply(answer, 13);
      const grant = unseal(key, usages.tgsReply, reply.sealed.cipher);
      if (grant === null) throw malformed('the answer of the KDC');
      return credentialOf(reply, grant, nonce, client);
    });
  }
}

/** Returns the realm whose KDC accepts this ticket-granting ticket. */
const realmOf = ({ service }: Credential): string => service.names[1]!;

const noTrustPath = ({ client }: Credential, { realm }: Principal): KerberosError =>
  new KerberosError(`no trust path leads from ${client.realm} to the realm ${realm}`, 'unknownService');

const plainHint = (type: number): records.KeyHint => ({ type, salt: null, parameters: null });

function hintFor(proofs: readonly records.Preauthentication[], type: number): records.KeyHint {
  const listed = proofs.find((proof) => proof.type === proofTypes.keyHints);
  const hints = listed === undefined ? [] : records.readKeyHints(listed.value);
  return hints.find((hint) => hint.type === type) ?? plainHint(type);
}

const wrongKey: records.KdcError = {
  code: kdcCodes.preauthenticationFailed,
  time: 0,
  service: { names: [], realm: '' },
  text: '',
  data: null,
};

function credentialOf(reply: records.KdcReply, bytes: Buffer, nonce: number, client: Principal): Credential {
  const grant = records.readGrant(bytes);
  if (grant.nonce !== nonce) throw new KerberosError('the KDC answered another request', 'malformed');
  if (!isSamePrincipal(reply.client, client))
    throw new KerberosError(`the KDC gave a ticket to ${formatPrincipal(reply.client)}`, 'refused');
  const { service, key, startTime, endTime, renewTill, flags } = grant;
  return { client, service, key, startTime, endTime, renewTill, flags, ticket: Buffer.from(reply.ticket) };
}

/** Returns 30 random bits, for example as an initial sequence number. */
export const randomNumber = (): number => randomBytes(4).readUInt32BE(0) & 0x3fff_ffff;
