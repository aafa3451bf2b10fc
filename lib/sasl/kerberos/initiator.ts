import { randomKey, seal, unseal, type Key } from './encryption';
import { KerberosError } from './error';
import {
  contextChecksum,
  contextFlags,
  framed,
  GssContext,
  tokenKinds,
  unframed,
  contextFlagsChecksum,
} from './gss';
import { newStamp, randomNumber, readPeerMessage } from './kdc-client';
import { kerberosErrorFromKdc } from './kdc-errors';
import * as records from './messages';
import type { Credential } from './ticket-cache';

/** The client's side of a GSS context, with mutual authentication. */

const usages = { authenticator: 11, reply: 12 } as const;

export class Initiator {
  private readonly stamp = newStamp();
  private readonly subkey: Key;
  private readonly first = randomNumber();

  constructor(private readonly credential: Credential) {
    this.subkey = randomKey(credential.key.type);
  }

  token(): Buffer {
    const { client, key, ticket } = this.credential;
    const { mutual, replay, sequence, integrity } = contextFlags;
    const authenticator = records.authenticatorRecord({
      client,
      checksum: {
        type: contextChecksum,
        value: contextFlagsChecksum(mutual | replay | sequence | integrity),
      },
      stamp: this.stamp,
      subkey: this.subkey,
      sequence: this.first,
    });
    const cipher = seal(key, usages.authenticator, authenticator);
    const request = records.apRequest(true, ticket, { type: key.type, keyVersion: null, cipher });
    return framed(tokenKinds.request, request);
  }

  /** Verifies the service's reply. Throws a KerberosError, or an error of `unframed`. */
  finish(token: Buffer): GssContext {
    const { key, service, client } = this.credential;
    const { kind, message } = readPeerMessage('its answer', () => unframed(token));
    if (kind === tokenKinds.error) {
      const error = readPeerMessage('its answer', () => records.readError(message));
      if (error === null) throw new KerberosError('its answer cannot be read', 'malformed');
      const now = Math.floor(Date.now() / 1000);
      throw kerberosErrorFromKdc(
        error,
        { client, service, types: [], now, secret: 'the ticket' },
        service.realm,
      );
    }
    const proof = readPeerMessage('its answer', () => {
      const plain = unseal(key, usages.reply, records.readApReply(message).cipher);
      return plain && records.readApProof(plain);
    });
    const { seconds, micros } = this.stamp;
    if (proof === null || proof.stamp.seconds !== seconds || proof.stamp.micros !== micros)
      throw new KerberosError('it does not know the key of the service', 'wrongKey');
    return new GssContext({
      isInitiator: true,
      key: proof.subkey ?? this.subkey,
      isAcceptorKey: proof.subkey !== null,
      sendFrom: this.first,
      receiveFrom: proof.sequence ?? this.first,
    });
  }
}
