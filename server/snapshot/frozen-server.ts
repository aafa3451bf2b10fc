import { createHash, timingSafeEqual } from 'node:crypto';
import type { Socket } from 'node:net';
import { errorCodes } from '@/lib/protocol/errors';
import { snapshotValueBytesMax } from '@/lib/snapshot/messages';
import { dataFolders } from '@/server/admin/four-letter-replies';
import { answerFirstBytes } from '@/server/admin/four-letter-words';
import { parseConfig } from '@/server/config/parse';
import type { ServerConfig } from '@/server/config/server-config';
import { ServerMetrics } from '@/server/metrics/registry';
import { ServerStats } from '@/server/metrics/server-stats';
import { ClientListener } from '@/server/net/client-listener';
import type { ConnectionGate } from '@/server/net/client-port';
import { createView } from '@/server/node/node-view';
import { meterOf } from '@/server/node/pipeline-meter';
import type { Database } from '@/server/processors/database';
import { Pipeline } from '@/server/processors/pipeline';
import type { RequestPath } from '@/server/processors/request-path';
import { systemClock as clock } from '@/server/runtime/clock';
import { TurnScheduler } from '@/server/runtime/turn-scheduler';
import { LocalSessions } from '@/server/session/local-sessions';
import { SessionIds } from '@/server/session/session-ids';
import { SessionTracker } from '@/server/session/session-tracker';
import { systemDisk } from '@/server/storage/disk';
import { FolderSizes } from '@/server/storage/folder-sizes';

/**
 * Serves a tree that never changes. It has no log and applies no transaction: writes are refused, the console's
 * sessions are local, and nothing expires the tree's own sessions, containers and TTL znodes.
 */

const tokenWaitMs = 10_000;
const digestOf = (bytes: Buffer | string): Buffer => createHash('sha256').update(bytes).digest();

/**
 * Other users of this machine can reach the port, so each connection must begin with the token. This server enforces no
 * ACLs.
 */
function tokenGate(token: string): ConnectionGate {
  const admit = (socket: Socket, accepted: (socket: Socket) => void): void => {
    const timer = setTimeout(() => socket.destroy(), tokenWaitMs);
    let received = Buffer.alloc(0);
    const read = (chunk: Buffer): void => {
      received = Buffer.concat([received, chunk]);
      if (received.length < token.length) return;
      clearTimeout(timer);
      if (!timingSafeEqual(digestOf(received), digestOf(token))) return void socket.destroy();
      socket.off('data', read).write('\n');
      accepted(socket);
    };
    socket.on('data', read).on('error', () => socket.destroy());
  };
  return { admit, close() {} };
}

/** Anyone who has the file can read all of it, so ACLs are shown but not enforced. */
function frozenConfig(folder: string): ServerConfig {
  const settings = new Map(
    Object.entries({
      dataDir: folder,
      clientPort: '0',
      clientPortAddress: '127.0.0.1',
      maxClientCnxns: '0',
      skipACL: 'yes',
      extendedTypesEnabled: 'true',
      '4lw.commands.whitelist': '*',
    }),
  );
  const properties = new Map([['jute.maxbuffer', String(snapshotValueBytesMax)]]);
  return parseConfig({ name: 'The snapshot', file: null, settings, properties }).config;
}

/** Unlike that of a member without a quorum, this path serves clients that do not allow read-only mode. */
const frozenPath = (pipeline: Pipeline): RequestPath => ({
  outstanding: 0,
  isPrimary: false,
  isReadOnly: false,
  canLag: false,
  submit: ({ type, xid }, client) =>
    void (client && pipeline.refused(client, type, xid, errorCodes.NOTREADONLY)),
  sync() {},
  claim: () => false,
});

/** Returns the port on the loopback address. The server runs until the process ends. */
export async function serveFrozen(database: Database, folder: string, token: string): Promise<number> {
  const config = frozenConfig(folder);
  const stats = new ServerStats();
  const metrics = new ServerMetrics();
  const settings = { ...config, znodesMax: 0, limitShares: () => 1, random: Math.random };
  const locals = new LocalSessions(new SessionTracker(config.tickTimeMs, clock.monotonicMs()));
  const sessionIds = new SessionIds(0, clock.wallMs());
  const meter = meterOf(stats, metrics, false, clock);
  const pipeline = new Pipeline(database, sessionIds, settings, meter, locals);
  const { dataDir } = dataFolders(config);
  const common = { stats, metrics, pipeline, clock };
  const view = createView({
    ...common,
    config,
    database,
    startedMs: clock.monotonicMs(),
    listener: () => listener,
    lastSnapshot: () => null,
    folderSizes: new FolderSizes(systemDisk, { snapDir: dataDir, logDir: dataDir }),
    ensemble: () => null,
    handshakes: () => 0,
    isServing: () => true,
  });
  const listener: ClientListener = new ClientListener({
    ...common,
    settings: config,
    scheduler: new TurnScheduler(clock),
    descriptorsMax: Infinity,
    gates: { plain: tokenGate(token), secure: null },
    fourLetterWords: { answer: (first, rest, port) => answerFirstBytes(view, first, rest, port) },
    log: { info() {}, warn() {}, error() {} },
    refusals: { warn() {} },
  });
  pipeline.serve(frozenPath(pipeline));
  await listener.listen();
  const expire = (): void => listener.tick();
  setInterval(() => setImmediate(expire), config.tickTimeMs);
  return listener.address.port;
}
