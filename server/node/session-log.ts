import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import type { PipelineMeter, QuotaExcess } from '@/server/processors/meter';
import type { BurstLog } from '@/server/runtime/burst-log';
import type { LimitedLog } from '@/server/transport/limited-log';
import { logRefusal } from './refusal-log';

function quotaLine({ owner, unit, total, limit, isHard }: QuotaExcess): string {
  const name = `${isHard ? 'hard' : 'soft'}${unit === 'count' ? 'Count' : 'Byte'}Limit`;
  return `Quota exceeded: ${owner} [current ${unit}=${total}, ${name}=${limit}]`;
}

/** Adds log lines in the wording of Apache's ZooKeeperServer, because operators and their alerts search for it. */
export function withSessionLog(meter: PipelineMeter, log: BurstLog, refusals: LimitedLog): PipelineMeter {
  return {
    ...meter,
    sessionExpired(session) {
      meter.sessionExpired(session);
      log.info(
        'Expiring session',
        `Expiring session ${formatSessionId(session.sessionId)}, timeout of ${session.timeoutMs}ms exceeded`,
      );
    },
    clientRefused: (client, refusal) => logRefusal(client, refusal, log, refusals),
    overQuota: (excess) =>
      refusals.warnAs(`${excess.owner} ${excess.unit} ${excess.isHard}`, quotaLine(excess)),
    clientAhead: ({ remoteAddress, io }, { sessionId, lastZxidSeen }, lastZxid) =>
      log.info(
        'Refusing session',
        `Refusing session(${formatSessionId(sessionId)}) request for client /${remoteAddress}:${io.remotePort ?? 0} as it has seen zxid ${formatZxid(lastZxidSeen)} our last zxid is ${formatZxid(lastZxid)} client must try another server.`,
      ),
  };
}
