import { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import { connectRequest, connectResponse, type ConnectRequest } from '@/lib/protocol/proto';
import { passwordBytes, sessionPassword } from '@/server/session/session-password';
import type { PipelineSettings } from './settings';

/** The first frame of a connection: a ConnectRequest, plus a read-only byte from clients since 3.4. */
export interface Handshake extends ConnectRequest {
  /** Whether the request had that byte. Only then does the response have it, because old clients check the length. */
  readonly hasReadOnly: boolean;
  /** Whether the client accepts a read-only server. */
  readonly readOnly: boolean;
}

/** Throws JuteError if the frame is malformed. */
export function readHandshake(bytes: Buffer, start: number, end: number): Handshake {
  const reader = new JuteReader(bytes, start, end);
  const request = connectRequest.read(reader);
  const hasReadOnly = reader.remaining > 0;
  return { ...request, hasReadOnly, readOnly: hasReadOnly && bytes[reader.offset] !== 0 };
}

export function negotiateTimeout(requestedMs: number, settings: PipelineSettings): number {
  return Math.min(Math.max(requestedMs, settings.minSessionTimeoutMs), settings.maxSessionTimeoutMs);
}

export function passwordMatches(sessionId: bigint, password: Buffer | null): boolean {
  return password !== null && sessionId !== 0n && sessionPassword(sessionId).equals(password);
}

/**
 * Writes the ConnectResponse and returns its size. Session 0 with timeout 0 means that the session has expired.
 * `isReadOnly` is null if the client sent no read-only byte.
 */
export function writeHandshakeReply(
  writer: JuteWriter,
  sessionId: bigint,
  timeoutMs: number,
  isReadOnly: boolean | null,
): number {
  const start = writer.size;
  writer.int(0);
  connectResponse.write(writer, {
    protocolVersion: 0,
    timeOut: timeoutMs,
    sessionId,
    passwd: sessionId === 0n ? Buffer.alloc(passwordBytes) : sessionPassword(sessionId),
  });
  if (isReadOnly !== null) writer.boolean(isReadOnly);
  const length = writer.size - start;
  writer.patchInt(start, length - 4);
  return length;
}
