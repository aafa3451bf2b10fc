import type { HttpPort } from '@/server/config/ensemble-config';
import type { ServerConfig } from '@/server/config/server-config';
import type { TurnScheduler } from '@/server/runtime/turn-scheduler';
import { PeerTls } from '@/server/transport/peer-tls';
import { TlsGate } from '@/server/transport/tls-gate';

/** The estimated CPU time for answering a ClientHello. */
const handshakeMs = 0.5;

const clientPhrases = {
  handshake: 'Unsuccessful handshake with session 0x0: SSLHandshakeException.',
  plaintext: 'Unsuccessful handshake with session 0x0: NotSslRecordException: not an SSL/TLS record.',
};

interface GateLog {
  info(sentence: string): void;
  /** Rate-limited, because any remote client can cause these. */
  warn(sentence: string): void;
}

export interface TlsGates {
  readonly clients: { readonly plain: TlsGate | null; readonly secure: TlsGate | null };
  readonly admin: TlsGate | null;
  /** One per port, in the order of `ServerConfig.prometheus`. */
  readonly prometheus: readonly (TlsGate | null)[];
  waiting(): number;
  close(): void;
}

/** Calls `refused` for each rejected client. Throws a CredentialsError if keys or certificates are unusable. */
export function openTlsGates(
  config: ServerConfig,
  scheduler: TurnScheduler,
  log: GateLog,
  refused: () => void,
): TlsGates {
  const { clientTls, adminServer, prometheus } = config;
  const opened: PeerTls[] = [];
  const openTls = (settings: ConstructorParameters<typeof PeerTls>[0]): PeerTls => {
    const tls = new PeerTls(settings, log);
    opened.push(tls);
    return tls;
  };
  const shared = clientTls === null ? null : openTls(clientTls.tls);
  const clientGate = (plaintextError: string | null): TlsGate | null => {
    if (clientTls === null || shared === null) return null;
    const { tls, handshakesMax: waitingMax } = clientTls;
    const options = {
      timeoutMs: tls.handshakeDetectionTimeoutMs,
      plaintextError,
      phrases: clientPhrases,
      waitingMax,
      lane: scheduler.lane(handshakeMs),
    };
    return new TlsGate(shared.acceptor(), options, log, refused);
  };
  const plain = clientTls?.portUnification ? clientGate(null) : null;
  const secure =
    (clientTls?.securePort ?? null) === null
      ? null
      : clientGate('it does not speak TLS, which secureClientPort asks for');
  return {
    clients: { plain, secure },
    admin: httpGate(adminServer?.tls ?? null, 'admin.forceHttps', openTls, log),
    prometheus: prometheus.map(({ tls }) => httpGate(tls, 'metricsProvider.httpsPort', openTls, log)),
    waiting: () => (plain?.size ?? 0) + (secure?.size ?? 0),
    close() {
      for (const tls of opened) tls.close();
    },
  };
}

/** `key` is the setting that requires TLS. */
function httpGate(
  settings: HttpPort['tls'],
  key: string,
  openTls: (config: ConstructorParameters<typeof PeerTls>[0]) => PeerTls,
  log: GateLog,
): TlsGate | null {
  if (settings === null) return null;
  const { config, plainToo } = settings;
  const plaintextError = plainToo ? null : `it does not speak TLS, which ${key} asks for`;
  return new TlsGate(
    openTls(config).acceptor(),
    { timeoutMs: config.handshakeDetectionTimeoutMs, plaintextError },
    log,
  );
}
