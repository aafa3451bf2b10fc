import { createHash } from 'node:crypto';
import { findType, seal, typeName, unseal } from './encryption';
import { KerberosError, formatKerberosSpan, formatKerberosTime } from './error';
import { contextChecksum, contextFlags, framed, GssContext, tokenKinds, unframed } from './gss';
import { randomNumber, readPeerMessage } from './kdc-client';
import { describeKeys, principalsOf, type KeytabEntry } from './keytab';
import * as records from './messages';
import { formatPrincipal, isSamePrincipal, type Principal } from './principal';

/** The service's side of a GSS context. It verifies a client's ticket with the keys of a keytab. */

const usages = { ticket: 2, authenticator: 11, reply: 12 } as const;

export interface AcceptorKeys {
  /** Returns the keytab's entries. `isStale` means that a key was missing, so the file should be read again. */
  readonly entries: (isStale: boolean) => readonly KeytabEntry[];
  /** The service principal. Null accepts every principal in the keytab. */
  readonly principal: Principal | null;
  /** The keytab's name, for error messages. */
  readonly name: string;
  readonly clockSkewSeconds: number;
}

export interface Accepted {
  readonly client: Principal;
  /** The AP-REP token, if the client requested mutual authentication. */
  readonly reply: Buffer | null;
  readonly context: GssContext;
}

/** Version 0 means "unknown". */
const versionsMatch = (own: number, asked: number | null): boolean => own === 0 || !asked || own === asked;

/**
 * Selects keys like Java's EncryptionKey.findKey: those with the ticket's type and version, or else the newest of that
 * type. A keytab that was made from a password often has the right key under an arbitrary version.
 */
function keysFor({ type, keyVersion }: records.Ticket['sealed'], own: readonly KeytabEntry[]): KeytabEntry[] {
  const ofType = own.filter(({ key }) => key.type === type);
  const matching = ofType.filter((entry) => versionsMatch(entry.keyVersion, keyVersion));
  const newest = Math.max(...ofType.map((entry) => entry.keyVersion));
  return matching.length > 0 ? matching : ofType.filter((entry) => entry.keyVersion === newest);
}

export class Acceptor {
  /** The replay cache: maps the hash of each recent authenticator to its time of use. */
  private readonly used = new Map<string, number>();

  constructor(
    private readonly keys: AcceptorKeys,
    private readonly now: () => number = () => Date.now() / 1000,
  ) {}

  /** Throws a KerberosError. */
  accept(token: Buffer): Accepted {
    const request = readPeerMessage('its token', () => {
      const { kind, message } = unframed(token);
      if (kind !== tokenKinds.request) throw new KerberosError('its token begins no exchange', 'malformed');
      return records.readApRequest(message);
    });
    const content = this.open(request.ticket);
    this.checkTimes(content);
    const plain = readPeerMessage('its proof', () =>
      unseal(content.key, usages.authenticator, request.authenticator.cipher),
    );
    if (plain === null)
      throw new KerberosError('its proof was not encrypted with the key of its ticket', 'wrongKey');
    const proof = readPeerMessage('its proof', () => records.readAuthenticator(plain));
    this.checkProof(proof, content, request.authenticator.cipher);
    return this.answer(proof, content, request.isMutual);
  }

  private open({ service, sealed }: records.Ticket): records.TicketContent {
    const { principal, name } = this.keys;
    const asked = formatPrincipal(service);
    if (principal !== null && !isSamePrincipal(principal, service))
      throw new KerberosError(
        `its ticket is for ${asked}, and this server is ${formatPrincipal(principal)}`,
        'foreign',
      );
    let own: readonly KeytabEntry[] = [];
    for (const isStale of [false, true]) {
      own = this.keys.entries(isStale).filter((entry) => isSamePrincipal(entry.principal, service));
      for (const { key } of keysFor(sealed, own)) {
        const plain = readPeerMessage('its ticket', () => unseal(key, usages.ticket, sealed.cipher));
        if (plain !== null) return readPeerMessage('its ticket', () => records.readTicketContent(plain));
      }
    }
    if (own.length === 0) {
      const known = principalsOf(this.keys.entries(false)).join(', ') || 'nobody';
      throw new KerberosError(`its ticket is for ${asked}, and ${name} has keys of ${known}`, 'foreign');
    }
    const tried = keysFor(sealed, own);
    if (tried.some(({ keyVersion }) => versionsMatch(keyVersion, sealed.keyVersion)))
      throw new KerberosError(`the key of ${asked} in ${name} does not match the KDC's`, 'wrongKey');
    const version = sealed.keyVersion === null ? '' : `version ${sealed.keyVersion} `;
    throw new KerberosError(
      `its ticket needs the key of ${asked} in ${version}(${typeName(sealed.type)}), and ${name} has ${describeKeys(own)}`,
      tried.length > 0 ? 'wrongKey' : 'encryptionType',
    );
  }

  private checkTimes({ flags, startTime, endTime, client }: records.TicketContent): void {
    const now = this.now();
    const { clockSkewSeconds } = this.keys;
    const who = formatPrincipal(client);
    if (endTime + clockSkewSeconds < now)
      throw new KerberosError(
        `the ticket of ${who} expired at ${formatKerberosTime(endTime)}, ${formatKerberosSpan(now - endTime)} ago`,
        'expired',
      );
    if (startTime - clockSkewSeconds > now || (flags & records.ticketFlags.invalid) !== 0)
      throw new KerberosError(
        `the ticket of ${who} is valid from ${formatKerberosTime(startTime)} on, and it is ${formatKerberosTime(now)} here`,
        'clock',
      );
  }

  private checkProof(
    { client, stamp }: records.Authenticator,
    content: records.TicketContent,
    cipher: Buffer,
  ): void {
    const now = this.now();
    const { clockSkewSeconds } = this.keys;
    const who = formatPrincipal(content.client);
    if (!isSamePrincipal(client, content.client))
      throw new KerberosError(`${formatPrincipal(client)} presented the ticket of ${who}`, 'foreign');
    const ahead = stamp.seconds + stamp.micros / 1e6 - now;
    if (Math.abs(ahead) > clockSkewSeconds) {
      const clocks = `${formatKerberosTime(stamp.seconds)} there, ${formatKerberosTime(now)} here`;
      const direction = ahead > 0 ? 'ahead' : 'behind';
      throw new KerberosError(
        `the clock of ${who} is ${formatKerberosSpan(ahead)} ${direction} (${clocks})`,
        'clock',
      );
    }
    this.forgetOld(now - 2 * clockSkewSeconds);
    const hash = createHash('sha256').update(cipher).digest('base64');
    if (this.used.has(hash))
      throw new KerberosError(`the token of ${who} was used before (a replay)`, 'replay');
    this.used.set(hash, now);
  }

  private forgetOld(before: number): void {
    for (const [hash, at] of this.used) {
      if (at >= before) return;
      this.used.delete(hash);
    }
  }

  private answer(proof: records.Authenticator, content: records.TicketContent, isMutual: boolean): Accepted {
    const { key, client } = content;
    const requested = proof.checksum?.type === contextChecksum ? proof.checksum.value : Buffer.alloc(0);
    const wantsReply =
      isMutual || (requested.length >= 24 && (requested.readUInt32LE(20) & contextFlags.mutual) !== 0);
    const subkey = proof.subkey ?? key;
    if (findType(subkey.type) === undefined)
      throw new KerberosError(
        `its key is of the type ${typeName(subkey.type)}, which is not supported`,
        'encryptionType',
      );
    const theirs = proof.sequence ?? 0;
    // Without mutual authentication, there is no reply that could carry another sequence number.
    const first = wantsReply ? randomNumber() : theirs;
    const context = new GssContext({
      isInitiator: false,
      key: subkey,
      isAcceptorKey: false,
      sendFrom: first,
      receiveFrom: theirs,
    });
    if (!wantsReply) return { client, reply: null, context };
    const plain = records.apProofRecord({ stamp: proof.stamp, subkey: null, sequence: first });
    const cipher = seal(key, usages.reply, plain);
    const reply = records.apReply({ type: key.type, keyVersion: null, cipher });
    return { client, reply: framed(tokenKinds.reply, reply), context };
  }
}
