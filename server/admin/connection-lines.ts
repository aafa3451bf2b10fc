import { javaHex } from '@/lib/base/java-text';
import type { ConnectionView } from './server-view';

/** `/127.0.0.1:41812`, and IPv6 as Java prints it: in full, without brackets. */
export function peerAddress(connection: ConnectionView): string {
  return `/${connection.remoteAddress}:${connection.remotePort}`;
}

/** Formats a connection as `stat` prints it. */
export function briefConnection(connection: ConnectionView): string {
  const { interestOps, outstandingRequests, packetsReceived, packetsSent } = connection;
  return ` ${peerAddress(connection)}[${interestOps.toString(16)}](queued=${outstandingRequests},recved=${packetsReceived},sent=${packetsSent})\n`;
}

/** Formats a connection as `cons` prints it. Session fields appear only once the session is established. */
export function fullConnection(connection: ConnectionView): string {
  const brief = briefConnection(connection);
  if (connection.sessionId === 0n) return brief;
  const fields = [
    `sid=${javaHex(connection.sessionId)}`,
    `lop=${connection.lastOperation}`,
    `est=${Math.floor(connection.establishedMs)}`,
    `to=${connection.sessionTimeoutMs}`,
    ...(connection.lastCxid < 0 ? [] : [`lcxid=0x${connection.lastCxid.toString(16)}`]),
    `lzxid=${javaHex(connection.lastZxid)}`,
    `lresp=${Math.floor(connection.lastResponseTimeMs)}`,
    `llat=${connection.lastLatencyMs}`,
    `minlat=${connection.minLatencyMs}`,
    `avglat=${Math.floor(connection.avgLatencyMs)}`,
    `maxlat=${connection.maxLatencyMs}`,
  ];
  return `${brief.slice(0, -2)},${fields.join(',')})\n`;
}
