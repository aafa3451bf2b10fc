import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { AuditConfig, ServerConfig } from '@/server/config/server-config';
import { BurstLog } from '@/server/runtime/burst-log';
import { systemClock } from '@/server/runtime/clock';
import type { Log } from '@/server/runtime/log';
import { monitorPauses } from '@/server/runtime/pause-monitor';
import { loggedPurgeAtStart } from '@/server/storage/purge-log';
import { AuditLog } from './audit-log';
import { EnsembleNode } from './ensemble-node';
import { exitConfiguration, ServerFailure } from './server-failure';
import { type NodeOptions, type RunningServer, type StartOptions } from './server-node';
import { StandaloneNode } from './standalone-node';

export { ServerFailure } from './server-failure';
export { type RunningServer, type StartOptions } from './server-node';

/** The top byte of a standalone server's session ids, as in Apache. */
const standaloneServerId = 1;

/** Starts a standalone server or an ensemble member. Throws a StorageError or the listener's error if it cannot. */
export async function startServer(config: ServerConfig, given: StartOptions): Promise<RunningServer> {
  const options = { ...given, isPurgeDue: await loggedPurgeAtStart(config, given.log) };
  const { audit } = config;
  if (audit === null) return startNode(config, { ...options, auditLog: null });
  return startAudited(config, options, openAuditLog(audit, config.dataDirAutocreate, options.log));
}

async function startNode(config: ServerConfig, given: Omit<NodeOptions, 'bursts'>): Promise<RunningServer> {
  const { ensemble, pauses } = config;
  const bursts = new BurstLog(given.log);
  const onFailure = (failure: ServerFailure): void => {
    bursts.close();
    given.onFailure(failure);
  };
  const options = { ...given, bursts, onFailure };
  const node =
    ensemble === null
      ? new StandaloneNode(config, standaloneServerId, options)
      : new EnsembleNode(config, ensemble, options);
  const server = await node.start();
  // The start may block, and no client waits for it.
  const { jvm_pause_time_ms: delays } = server.view.metrics.percentiles;
  const stopMonitor = monitorPauses(pauses, given.clock ?? systemClock, bursts, (ms) => delays.add(ms));
  const close = (): Promise<void> => {
    stopMonitor();
    return server.close().finally(() => bursts.close());
  };
  return { ...server, close };
}

function openAuditLog(config: AuditConfig, makesFolder: boolean, log: Log): AuditLog {
  try {
    if (makesFolder) mkdirSync(path.dirname(config.file), { recursive: true });
    return AuditLog.open(config, log);
  } catch (error) {
    const sentence = `The audit log cannot be opened (audit.enable=true, zookeeper.log.dir): ${(error as Error).message}.`;
    throw new ServerFailure(sentence, exitConfiguration, { cause: error });
  }
}

/** Records the start, including a failed one, and the shutdown request in the audit log. */
async function startAudited(
  config: ServerConfig,
  options: Omit<NodeOptions, 'bursts' | 'auditLog'>,
  auditLog: AuditLog,
): Promise<RunningServer> {
  try {
    const server = await startNode(config, { ...options, auditLog });
    auditLog.started('success');
    const close = async (): Promise<void> => {
      auditLog.stopping();
      await server.close();
      await auditLog.close();
    };
    return { ...server, close };
  } catch (error) {
    auditLog.started('failure');
    await auditLog.close();
    throw error;
  }
}
