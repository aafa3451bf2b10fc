import fs from 'node:fs';
import type { Socket } from 'node:net';
import tls, { type Server, type TLSSocket } from 'node:tls';
import { weakTlsMessage } from '@/lib/base/weak-tls';
import type { TlsConfig } from '@/server/config/ensemble-config';
import { describeSubject, hostnameError } from './peer-names';
import { reloadContexts, secureContexts, storeFiles, type SecureContexts } from './tls-stores';
import { remoteOf } from './transport';

/**
 * TLS between members and for clients (Apache's X509Util). Certificates are checked against the trust store, and those
 * of members also against their host. A dialled server must always present a certificate. For accepted connections,
 * `clientAuth` decides.
 */

/** How often the store files are polled if reloading is enabled. */
const reloadMs = 1_000;

export type Secured = (socket: Socket) => void;
export type Refused = (reason: string) => void;

export interface TlsAcceptor {
  /** Calls one of the two callbacks, unless the connection closes first. */
  accept(socket: Socket, secured: Secured, refused: Refused): void;
  close(): void;
}

export class PeerTls {
  private contexts: SecureContexts;
  private readonly acceptors = new Set<Server>();
  private readonly files: readonly string[];
  private isReloading = false;
  private hasChanged = false;

  /** Throws a CredentialsError if the stores are unusable. */
  constructor(
    private readonly settings: TlsConfig,
    private readonly log: { info(sentence: string): void; warn(sentence: string): void },
  ) {
    this.contexts = secureContexts(settings);
    this.files = settings.reloadCertFiles ? storeFiles(settings) : [];
    for (const file of this.files)
      fs.watchFile(file, { interval: reloadMs, persistent: false }, this.changed);
  }

  private readonly changed = (): void => {
    this.hasChanged = true;
    if (!this.isReloading) void this.catchUp();
  };

  /** One reload at a time, so that an older one cannot finish last. */
  private async catchUp(): Promise<void> {
    this.isReloading = true;
    while (this.hasChanged) {
      this.hasChanged = false;
      await this.reload();
    }
    this.isReloading = false;
  }

  /** Reloads the stores for new connections. Open connections are not affected. */
  private async reload(): Promise<void> {
    try {
      this.contexts = await reloadContexts(this.settings);
      for (const acceptor of this.acceptors) {
        acceptor.setSecureContext(this.contexts.accept);
        allowPartialTrustChain(acceptor);
      }
      this.log.info(`The stores of ${this.settings.prefix}keyStore and trustStore were reloaded.`);
    } catch (error) {
      this.log.warn(`${(error as Error).message} The certificates read before stay in use.`);
    }
  }

  /** Starts TLS on an outgoing connection, and calls one of the two callbacks. */
  dial(socket: Socket, host: string, secured: Secured, refused: Refused): void {
    const secure = tls.connect({
      ...this.contexts.dial,
      socket,
      // `certificateError` does both checks. It accepts more names and gives better messages.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    });
    let isDone = false;
    const abort = (reason: string): void => {
      if (isDone) return;
      isDone = true;
      secure.destroy();
      refused(reason);
    };
    const failed = (error: Error): void => abort(`the TLS handshake failed: ${reasonOf(error)}`);
    const hungUp = (): void => abort('it closed the connection during the TLS handshake');
    secure.on('error', failed);
    secure.on('close', hungUp);
    secure.once('secureConnect', () => {
      void this.certificateError(secure, this.settings.hostnameVerification, host).then((problem) => {
        if (isDone) return;
        if (problem !== null) return abort(problem);
        isDone = true;
        // Keep the listeners: an error on a socket without an error listener would end the process.
        secured(secure);
      });
    });
  }

  acceptor(): TlsAcceptor {
    const server = tls.createServer({
      ...this.contexts.accept,
      requestCert: this.settings.clientAuth !== 'none',
      // `clientCertificateError` does this check, and can report the reason.
      rejectUnauthorized: false,
      handshakeTimeout: this.settings.handshakeDetectionTimeoutMs,
    });
    allowPartialTrustChain(server);
    // A TLS socket is matched to its plain socket by the remote address.
    const waiting = new Map<string, { readonly secured: Secured; readonly refused: Refused }>();
    const take = (socket: Socket) => {
      const found = waiting.get(remoteOf(socket));
      waiting.delete(remoteOf(socket));
      return found;
    };
    server.on('secureConnection', (secure) => void this.verifyClient(secure, take(secure)));
    server.on('tlsClientError', (error, secure) => {
      take(secure)?.refused(`the TLS handshake failed: ${reasonOf(error)}`);
      secure.destroy();
    });
    this.acceptors.add(server);
    return {
      accept: (socket, secured, refused) => {
        const remote = remoteOf(socket);
        waiting.set(remote, { secured, refused });
        socket.once('close', () => waiting.delete(remote));
        server.emit('connection', socket);
      },
      close: () => this.acceptors.delete(server),
    };
  }

  private async verifyClient(
    secure: TLSSocket,
    waiting: { readonly secured: Secured; readonly refused: Refused } | undefined,
  ): Promise<void> {
    secure.on('error', () => {});
    const problem = waiting === undefined ? 'it is late' : await this.clientCertificateError(secure);
    if (secure.destroyed) return;
    if (problem === null) {
      waiting!.secured(secure);
    } else {
      waiting?.refused(problem);
      secure.destroy();
    }
  }

  /** A client without a certificate is accepted unless clientAuth=need. A presented certificate must be valid. */
  private clientCertificateError(secure: TLSSocket): Promise<string | null> {
    const { clientAuth, clientHostnameVerification } = this.settings;
    if (clientAuth === 'none') return Promise.resolve(null);
    if (secure.getPeerX509Certificate() === undefined)
      return Promise.resolve(clientAuth === 'need' ? 'it has no certificate' : null);
    return this.certificateError(secure, clientHostnameVerification, null);
  }

  /** Returns null if the peer's certificate is trusted and matches its name. */
  private async certificateError(
    secure: TLSSocket,
    checksName: boolean,
    host: string | null,
  ): Promise<string | null> {
    const certificate = secure.getPeerCertificate();
    const what = `its certificate (${describeSubject(certificate)})`;
    if (!secure.authorized) return `${what} is not trusted: ${trustReason(secure)}`;
    if (!checksName) return null;
    const { allowReverseDnsLookup } = this.settings;
    const problem = await hostnameError(secure, certificate, { host, allowReverseDnsLookup }).catch(
      (error: Error) => `has names that cannot be read: ${error.message}`,
    );
    return problem === null ? null : `${what} ${problem}`;
  }

  close(): void {
    for (const file of this.files) fs.unwatchFile(file, this.changed);
  }
}

/**
 * Node's TLS server drops this option when it creates its context, and accepts no prepared context. If a release lacks
 * these internals, the server only trusts less: chains must then end in a root.
 */
function allowPartialTrustChain(server: Server): void {
  const { _sharedCreds } = server as { _sharedCreds?: { context?: { setAllowPartialTrustChain?(): void } } };
  _sharedCreds?.context?.setAllowPartialTrustChain?.();
}

/** Returns OpenSSL's reason without the source location. */
function reasonOf(error: Error): string {
  const { reason } = error as { reason?: string };
  return weakTlsMessage(error.message) ?? reason ?? error.message;
}

/** Turns a code such as `SELF_SIGNED_CERT_IN_CHAIN` into words. The types say Error, but Node sets a string. */
function trustReason(secure: TLSSocket): string {
  // The code of a weak key is UNSPECIFIED, and only Node's handle has the reason.
  const { ssl } = secure as { ssl?: { verifyError(): Error | null } };
  const weakness = weakTlsMessage(ssl?.verifyError()?.message ?? '');
  if (weakness !== null) return weakness;
  const error = secure.authorizationError as Error | string | null;
  const code = typeof error === 'string' ? error : (error?.message ?? 'no reason');
  return code.toLowerCase().replaceAll('_', ' ');
}
