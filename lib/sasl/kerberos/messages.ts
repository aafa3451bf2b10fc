import { application, DerReader, field, flags, integer, octets, sequence, text, time } from './der';
import type { Key } from './encryption';
import type { Principal } from './principal';

/** The messages of RFC 4120, section 5. Tickets stay opaque, because only their service can read them. */

const version = 5;

export const nameTypes = { principal: 1, service: 2, host: 3 } as const;
export const messageTypes = {
  asRequest: 10,
  asReply: 11,
  tgsRequest: 12,
  tgsReply: 13,
  apRequest: 14,
  apReply: 15,
  error: 30,
};

export interface Sealed {
  readonly type: number;
  /** The key version number (kvno), or null if absent. */
  readonly keyVersion: number | null;
  readonly cipher: Buffer;
}

export interface Preauthentication {
  readonly type: number;
  readonly value: Buffer;
}

export interface Stamp {
  readonly seconds: number;
  readonly micros: number;
}

const unsigned = (value: number): number => (value < 0 ? value + 2 ** 32 : value);

// --- parts --------------------------------------------------------------------------------------------------------

const nameOf = (type: number, { names }: Principal): Buffer =>
  sequence(field(0, integer(type)), field(1, sequence(...names.map(text))));

function readName(from: DerReader): string[] {
  const parts = from.sequence();
  parts.field(0).integer();
  return parts.field(1).list((item) => item.text());
}

export const sealedRecord = ({ type, keyVersion, cipher }: Sealed): Buffer =>
  sequence(
    field(0, integer(type)),
    field(1, keyVersion === null ? null : integer(keyVersion)),
    field(2, octets(cipher)),
  );

function readSealed(from: DerReader): Sealed {
  const parts = from.sequence();
  const type = parts.field(0).integer();
  const raw = parts.optional(1)?.integer();
  return { type, keyVersion: raw === undefined ? null : unsigned(raw), cipher: parts.field(2).octets() };
}

const keyRecord = ({ type, value }: Key): Buffer =>
  sequence(field(0, integer(type)), field(1, octets(value)));

function readKey(from: DerReader): Key {
  const parts = from.sequence();
  return { type: parts.field(0).integer(), value: parts.field(1).octets() };
}

const preauthenticationRecord = ({ type, value }: Preauthentication): Buffer =>
  sequence(field(1, integer(type)), field(2, octets(value)));

function readPreauthentication(from: DerReader): Preauthentication {
  const parts = from.sequence();
  return { type: parts.field(1).integer(), value: parts.field(2).octets() };
}

export const readMethods = (bytes: Buffer): Preauthentication[] =>
  new DerReader(bytes).list(readPreauthentication);

/** How the KDC derives keys from passwords (ETYPE-INFO2). They are listed in its order of preference. */
export interface KeyHint {
  readonly type: number;
  readonly salt: string | null;
  readonly parameters: Buffer | null;
}

export const readKeyHints = (bytes: Buffer): KeyHint[] =>
  new DerReader(bytes).list((item) => {
    const parts = item.sequence();
    return {
      type: parts.field(0).integer(),
      salt: parts.optional(1)?.text() ?? null,
      parameters: parts.optional(2)?.octets() ?? null,
    };
  });

export const stampRecord = ({ seconds, micros }: Stamp): Buffer =>
  sequence(field(0, time(seconds)), field(1, integer(micros)));

// --- requests to a KDC --------------------------------------------------------------------------------------------

/** Bits of KDCOptions and of the flags of tickets. */
export const ticketFlags = {
  forwardable: 0x4000_0000,
  invalid: 0x0100_0000,
  renewable: 0x0080_0000,
  canonicalize: 0x0001_0000,
  renew: 0x0000_0002,
} as const;

export interface KdcRequestBody {
  readonly options: number;
  /** Null in a TGS request. */
  readonly client: Principal | null;
  readonly service: Principal;
  readonly till: number;
  readonly renewTill: number | null;
  readonly nonce: number;
  readonly types: readonly number[];
}

export function kdcRequestBodyRecord(ask: KdcRequestBody): Buffer {
  const { client, service } = ask;
  const type = service.names[0] === 'krbtgt' ? nameTypes.service : nameTypes.host;
  return sequence(
    field(0, flags(ask.options)),
    field(1, client && nameOf(nameTypes.principal, client)),
    field(2, text(service.realm)),
    field(3, nameOf(type, service)),
    field(5, time(ask.till)),
    field(6, ask.renewTill === null ? null : time(ask.renewTill)),
    field(7, integer(ask.nonce)),
    field(8, sequence(...ask.types.map(integer))),
  );
}

export function kdcRequest(type: 10 | 12, proofs: readonly Preauthentication[], ask: Buffer): Buffer {
  const body = sequence(
    field(1, integer(version)),
    field(2, integer(type)),
    field(3, proofs.length === 0 ? null : sequence(...proofs.map(preauthenticationRecord))),
    field(4, ask),
  );
  return application(type, body);
}

export interface KdcReply {
  readonly proofs: readonly Preauthentication[];
  readonly client: Principal;
  readonly ticket: Buffer;
  readonly sealed: Sealed;
}

export interface KdcError {
  readonly code: number;
  /** The sender's time. */
  readonly time: number;
  readonly service: Principal;
  readonly text: string;
  readonly data: Buffer | null;
}

const isApplication = (bytes: Buffer, number: number): boolean => bytes[0] === (0x60 | number);

/** Returns null if the message is not an error. */
export function readError(bytes: Buffer): KdcError | null {
  if (!isApplication(bytes, messageTypes.error)) return null;
  const parts = new DerReader(bytes).application(messageTypes.error).sequence();
  parts.field(0);
  parts.field(1);
  parts.optional(2);
  parts.optional(3);
  const seconds = parts.field(4).time();
  parts.field(5);
  const code = parts.field(6).integer();
  parts.optional(7);
  parts.optional(8);
  const realm = parts.field(9).text();
  const names = readName(parts.field(10));
  const raw = parts.optional(11)?.text() ?? '';
  const data = parts.optional(12)?.octets() ?? null;
  return { code, time: seconds, service: { names, realm }, text: raw.replace(/\0+$/, ''), data };
}

export function readKdcReply(bytes: Buffer, type: 11 | 13): KdcReply {
  const parts = new DerReader(bytes).application(type).sequence();
  parts.field(0);
  parts.field(1);
  const proofs = parts.optional(2)?.list(readPreauthentication) ?? [];
  const realm = parts.field(3).text();
  const client = { names: readName(parts.field(4)), realm };
  const ticket = parts.field(5).raw();
  return { proofs, client, ticket, sealed: readSealed(parts.field(6)) };
}

/** The decrypted part of the KDC's reply (EncKDCRepPart). Times are in seconds. */
export interface Grant {
  readonly key: Key;
  readonly nonce: number;
  readonly flags: number;
  readonly startTime: number;
  readonly endTime: number;
  readonly renewTill: number | null;
  readonly service: Principal;
}

export function readGrant(bytes: Buffer): Grant {
  // Some KDCs use the tag of a TGS reply in an AS reply.
  const number = isApplication(bytes, 25) ? 25 : 26;
  const parts = new DerReader(bytes).application(number).sequence();
  const key = readKey(parts.field(0));
  parts.field(1);
  const nonce = unsigned(parts.field(2).integer());
  parts.optional(3);
  const given = parts.field(4).flags();
  const authTime = parts.field(5).time();
  const startTime = parts.optional(6)?.time() ?? authTime;
  const endTime = parts.field(7).time();
  const renewTill = parts.optional(8)?.time() ?? null;
  const realm = parts.field(9).text();
  const service = { names: readName(parts.field(10)), realm };
  return { key, nonce, flags: given, startTime, endTime, renewTill, service };
}

// --- tickets ------------------------------------------------------------------------------------------------------

export interface Ticket {
  readonly service: Principal;
  readonly sealed: Sealed;
}

function readTicketFrom(from: DerReader): Ticket {
  const parts = from.application(1).sequence();
  parts.field(0);
  const realm = parts.field(1).text();
  const names = readName(parts.field(2));
  return { service: { names, realm }, sealed: readSealed(parts.field(3)) };
}

export const readTicket = (bytes: Buffer): Ticket => readTicketFrom(new DerReader(bytes));

/** The encrypted part of a ticket, which only the service can read. */
export interface TicketContent {
  readonly flags: number;
  readonly key: Key;
  readonly client: Principal;
  readonly startTime: number;
  readonly endTime: number;
}

export function readTicketContent(bytes: Buffer): TicketContent {
  const parts = new DerReader(bytes).application(3).sequence();
  const given = parts.field(0).flags();
  const key = readKey(parts.field(1));
  const realm = parts.field(2).text();
  const names = readName(parts.field(3));
  parts.field(4);
  const authTime = parts.field(5).time();
  const startTime = parts.optional(6)?.time() ?? authTime;
  return { flags: given, key, client: { names, realm }, startTime, endTime: parts.field(7).time() };
}

// --- client and service -------------------------------------------------------------------------------------------

export interface Authenticator {
  readonly client: Principal;
  readonly checksum: { readonly type: number; readonly value: Buffer } | null;
  readonly stamp: Stamp;
  readonly subkey: Key | null;
  readonly sequence: number | null;
}

export function authenticatorRecord({
  client,
  checksum,
  stamp,
  subkey,
  sequence: first,
}: Authenticator): Buffer {
  const sum = checksum && sequence(field(0, integer(checksum.type)), field(1, octets(checksum.value)));
  const body = sequence(
    field(0, integer(version)),
    field(1, text(client.realm)),
    field(2, nameOf(nameTypes.principal, client)),
    field(3, sum),
    field(4, integer(stamp.micros)),
    field(5, time(stamp.seconds)),
    field(6, subkey && keyRecord(subkey)),
    field(7, first === null ? null : integer(first)),
  );
  return application(2, body);
}

export function readAuthenticator(bytes: Buffer): Authenticator {
  const parts = new DerReader(bytes).application(2).sequence();
  parts.field(0);
  const realm = parts.field(1).text();
  const client = { names: readName(parts.field(2)), realm };
  const sum = parts.optional(3)?.sequence();
  const checksum = sum === undefined ? null : { type: sum.field(0).integer(), value: sum.field(1).octets() };
  const micros = parts.field(4).integer();
  const seconds = parts.field(5).time();
  const key = parts.optional(6);
  const first = parts.optional(7)?.integer();
  return {
    client,
    checksum,
    stamp: { seconds, micros },
    subkey: key && readKey(key),
    sequence: first === undefined ? null : unsigned(first),
  };
}

const mutual = 0x2000_0000;

export interface ApRequest {
  readonly isMutual: boolean;
  readonly ticket: Ticket;
  readonly authenticator: Sealed;
}

export function apRequest(isMutual: boolean, ticket: Buffer, authenticator: Sealed): Buffer {
  const body = sequence(
    field(0, integer(version)),
    field(1, integer(messageTypes.apRequest)),
    field(2, flags(isMutual ? mutual : 0)),
    field(3, ticket),
    field(4, sealedRecord(authenticator)),
  );
  return application(messageTypes.apRequest, body);
}

export function readApRequest(bytes: Buffer): ApRequest {
  const parts = new DerReader(bytes).application(messageTypes.apRequest).sequence();
  parts.field(0);
  parts.field(1);
  const isMutual = (parts.field(2).flags() & mutual) !== 0;
  return { isMutual, ticket: readTicketFrom(parts.field(3)), authenticator: readSealed(parts.field(4)) };
}

/** The encrypted part of the service's reply (EncAPRepPart). */
export interface ApProof {
  readonly stamp: Stamp;
  readonly subkey: Key | null;
  readonly sequence: number | null;
}

export function apReply(sealed: Sealed): Buffer {
  const { apReply: type } = messageTypes;
  return application(
    type,
    sequence(field(0, integer(version)), field(1, integer(type)), field(2, sealedRecord(sealed))),
  );
}

export function readApReply(bytes: Buffer): Sealed {
  const parts = new DerReader(bytes).application(messageTypes.apReply).sequence();
  parts.field(0);
  parts.field(1);
  return readSealed(parts.field(2));
}

export function apProofRecord({ stamp, subkey, sequence: first }: ApProof): Buffer {
  const body = sequence(
    field(0, time(stamp.seconds)),
    field(1, integer(stamp.micros)),
    field(2, subkey && keyRecord(subkey)),
    field(3, first === null ? null : integer(first)),
  );
  return application(27, body);
}

export function readApProof(bytes: Buffer): ApProof {
  const parts = new DerReader(bytes).application(27).sequence();
  const seconds = parts.field(0).time();
  const micros = parts.field(1).integer();
  const key = parts.optional(2);
  const first = parts.optional(3)?.integer();
  return {
    stamp: { seconds, micros },
    subkey: key && readKey(key),
    sequence: first === undefined ? null : unsigned(first),
  };
}
