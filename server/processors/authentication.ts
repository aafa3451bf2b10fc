import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import type { Id } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { authPacket, saslRequest } from '@/lib/protocol/proto';
import type { RecordCodec } from '@/lib/jute/codec';
import type { NodeStore } from '@/server/tree/node-store';
import type { Access } from './access';
import { beginReply, countAnswer, endConnection, endReply, type Client } from './client';
import { keyIds } from './key-scheme';
import type { PipelineMeter, Refusal } from './meter';
import type { AuthSettings, SaslMechanism } from './settings';

/**
 * Handles auth and SASL requests (Apache's ZooKeeperServer.processPacket and AuthenticationHelper). They are answered
 * at once, ahead of outstanding requests, and with zxid 0. After a failure, the connection closes once the reply is
 * sent.
 */
export class Authentication {
  constructor(
    private readonly access: Access,
    private readonly settings: AuthSettings,
    /** Null if SASL is not configured. */
    private readonly mechanism: SaslMechanism | null,
    private readonly meter: PipelineMeter,
    private readonly nodes: NodeStore,
  ) {}

  /** Whether connections must authenticate before any other request, including pings. */
  get isEnforced(): boolean {
    return this.settings.enforcedSchemes !== null;
  }

  /** If authentication is enforced and the client lacks it, replies with an error, closes, and returns true. */
  rejectIfUnauthenticated(client: Client, xid: number): boolean {
    const { enforcedSchemes } = this.settings;
    if (enforcedSchemes === null || client.authInfo.some(({ scheme }) => enforcedSchemes.has(scheme)))
      return false;
    const given = new Set(client.authInfo.map(({ scheme }) => scheme));
    this.meter.clientRefused?.(client, { kind: 'loginRequired', given, expected: enforcedSchemes });
    this.fail(client, xid, errorCodes.SESSIONCLOSEDREQUIRESASLAUTH, false);
    return true;
  }

  certify(client: Client): void {
    if (client.subject !== null) addIds(client, this.access.x509Ids(client.subject));
  }

  auth(client: Client, xid: number, bytes: Buffer, start: number, end: number): void {
    const packet = decoded(client, authPacket, bytes, start, end);
    if (packet === null) return;
    const { scheme, auth } = packet;
    // A reply would make the client give up. Without one, it tries the next server of its list.
    if (scheme === 'ensemble' && this.settings.schemes.has(scheme) && !this.isThisEnsemble(auth))
      return client.io.drop('it expects an ensemble whose name is not in ensembleAuthName');
    const granted = this.grant(client, scheme, auth);
    if (granted === null) {
      this.meter.authFailed();
      this.meter.clientRefused?.(client, this.refusalOf(scheme ?? 'null'));
      return this.fail(client, xid, errorCodes.AUTHFAILED, false);
    }
    const writer = client.io.output();
    endReply(writer, beginReply(writer, xid, 0, 0, errorCodes.OK));
    countAnswer(client, this.meter);
    addIds(client, granted);
  }

  private refusalOf(scheme: string): Refusal {
    const { schemes: known } = this.settings;
    return known.has(scheme) ? { kind: 'authFailed', scheme } : { kind: 'unknownScheme', scheme, known };
  }

  /** Returns the ids that an auth packet grants, or null if it is rejected. */
  private grant(
    { remoteAddress, subject }: Client,
    scheme: string | null,
    auth: Buffer | null,
  ): readonly Id[] | null {
    if (scheme === 'ensemble' && this.settings.schemes.has(scheme)) return [];
    if (scheme === 'key' && this.settings.schemes.has(scheme)) return keyIds(this.nodes, auth);
    return this.access.authenticate(scheme, auth, remoteAddress, subject);
  }

  /** Apache's EnsembleAuthenticationProvider. The check is skipped unless both sides have a name. */
  private isThisEnsemble(auth: Buffer | null): boolean {
    const name = auth?.toString('utf8') ?? '';
    const isKnown = name === '' ? undefined : this.settings.ensembleNames?.includes(name);
    this.meter.ensembleChecked(isKnown === undefined ? 'skip' : isKnown ? 'success' : 'fail');
    return isKnown !== false;
  }

  /** If SASL is not configured, the reply is an empty token, and clients continue without SASL. */
  sasl(client: Client, xid: number, bytes: Buffer, start: number, end: number): void {
    const request = decoded(client, saslRequest, bytes, start, end);
    if (request === null) return;
    if (request.token === null) return client.io.drop('a SASL request has no token');
    if (this.mechanism === null) return this.answerToken(client, xid, null);
    client.saslExchange ??= this.mechanism.begin();
    const step = client.saslExchange(request.token);
    if ('answer' in step) {
      if (step.user !== null) addIds(client, this.access.saslIds(step.user));
      return this.answerToken(client, xid, step.answer);
    }
    this.meter.authFailed();
    this.meter.clientRefused?.(client, { kind: 'saslFailed', fault: step.fault });
    const isRequired = this.settings.enforcedSchemes?.has('sasl') ?? false;
    if (this.settings.allowSaslFailedClients && !isRequired) return this.answerToken(client, xid, null);
    const err = isRequired ? errorCodes.SESSIONCLOSEDREQUIRESASLAUTH : errorCodes.AUTHFAILED;
    this.fail(client, xid, err, true);
  }

  private answerToken(client: Client, xid: number, token: Buffer | null): void {
    const writer = client.io.output();
    const start = beginReply(writer, xid, 0, 0, errorCodes.OK);
    writer.buffer(token);
    endReply(writer, start);
    countAnswer(client, this.meter);
  }

  /** A SASL reply contains a token even on failure, so `withToken` writes a null one. */
  private fail(client: Client, xid: number, err: number, withToken: boolean): void {
    const writer = client.io.output();
    const start = beginReply(writer, xid, 0, 0, err);
    if (withToken) writer.buffer(null);
    endReply(writer, start);
    countAnswer(client, this.meter);
    endConnection(client);
  }
}

function addIds(client: Client, granted: readonly Id[]): void {
  const known = client.authInfo;
  const fresh = granted.filter((id) => !known.some((one) => one.scheme === id.scheme && one.id === id.id));
  client.authInfo = [...known, ...fresh];
}

/** Closes the connection and returns null if the body cannot be decoded. */
function decoded<Body>(
  client: Client,
  codec: RecordCodec<Body>,
  bytes: Buffer,
  start: number,
  end: number,
): Body | null {
  try {
    return codec.read(new JuteReader(bytes, start, end));
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    client.io.drop(error.message);
    return null;
  }
}
