import type { HttpPort } from '@/server/config/ensemble-config';
import type { ServerConfig } from '@/server/config/server-config';
import { PeerTls } from '@/server/transport/peer-tls';
import { TlsDoor } from '@/server/transport/tls-door';

/** The TLS layers in front of the client, AdminServer and Prometheus ports. */

interface DoorLog {
  info(sentence: string): void;
  /** Rate-limited, because any remote client can cause these. */
  warn(sentence: string): void;
}

export interface Doors {
  readonly clients: { readonly plain: TlsDoor | null; readonly secure: TlsDoor | null };
  readonly admin: TlsDoor | null;
  /** One per port, in the order of `ServerConfig.prometheus`. */
  readonly prometheus: readonly (TlsDoor | null)[];
  /** The number of client handshakes in progress. */
  waiting(): number;
  close(): void;
}

/** Calls `refused` for each rejected client. Throws a CredentialsError if keys or certificates are unusable. */
export function openDoors(config: ServerConfig, log: DoorLog, refused: () => void): Doors {
  const { clientTls, adminServer, prometheus } = config;
  const spoken: PeerTls[] = [];
  const speak = (settings: ConstructorParameters<typeof PeerTls>[0]): PeerTls => {
    const tls = new PeerTls(settings, log);
    spoken.push(tls);
    return tls;
  };
  const ofClients = clientTls === null ? null : speak(clientTls.tls);
  const clientDoor = (plainFault: string | null): TlsDoor | null => {
    if (clientTls === null || ofClients === null) return null;
    const { tls, handshakesMax: waitingMax } = clientTls;
    const options = { timeoutMs: tls.handshakeDetectionTimeoutMs, plainFault, waitingMax };
    return new TlsDoor(ofClients.acceptor(), options, log, refused);
  };
  const plain = clientTls?.portUnification ? clientDoor(null) : null;
  const secure =
    (clientTls?.securePort ?? null) === null
      ? null
      : clientDoor('it does not speak TLS, which secureClientPort asks for');
  return {
    clients: { plain, secure },
    admin: httpDoor(adminServer?.tls ?? null, 'admin.forceHttps', speak, log),
    prometheus: prometheus.map(({ tls }) => httpDoor(tls, 'metricsProvider.httpsPort', speak, log)),
    waiting: () => (plain?.size ?? 0) + (secure?.size ?? 0),
    close() {
      for (const tls of spoken) tls.close();
    },
  };
}

/** `key` is the setting that requires TLS. */
function httpDoor(
  settings: HttpPort['tls'],
  key: string,
  speak: (config: ConstructorParameters<typeof PeerTls>[0]) => PeerTls,
  log: DoorLog,
): TlsDoor | null {
  if (settings === null) return null;
  const { config, plainToo } = settings;
  const plainFault = plainToo ? null : `it does not speak TLS, which ${key} asks for`;
  return new TlsDoor(
    speak(config).acceptor(),
    { timeoutMs: config.handshakeDetectionTimeoutMs, plainFault },
    log,
  );
}
