import type { IncomingMessage, ServerResponse } from 'node:http';

/**
 * Aborts a request whose body has stalled. Node can only limit a request's total time, which would also abort a large
 * upload on a slow connection.
 */

/** After an outage, TCP retransmits at intervals of up to two minutes. */
export const stalledMs = 180_000;

const timeoutAnswer = 'HTTP/1.1 408 Request Timeout\r\nConnection: close\r\nContent-Length: 0\r\n\r\n';

export function endWhenStalled(request: IncomingMessage, response: ServerResponse): void {
  const { headers, socket } = request;
  if (headers['transfer-encoding'] === undefined && Number(headers['content-length'] ?? 0) === 0) return;
  let received = socket.bytesRead;
  const timer = setInterval(() => {
    // Buffered bytes mean that the console is slow, not the sender.
    const isMoving = socket.bytesRead > received || request.readableLength > 0;
    received = socket.bytesRead;
    if (request.complete) clearInterval(timer);
    if (request.complete || isMoving) return;
    clearInterval(timer);
    if (!response.headersSent) socket.write(timeoutAnswer);
    socket.destroySoon();
  }, stalledMs).unref();
  // The socket outlives the request, and would collect one listener for each.
  const stop = (): void => {
    clearInterval(timer);
    socket.off('close', stop);
  };
  request.once('close', stop);
  socket.once('close', stop);
}
