import net from 'node:net';
import tls, { type SecureContextOptions } from 'node:tls';

/**
 * Sends a four-letter word, and resolves with the whole reply. Rejects after `timeoutMs` of silence. With `keys` it
 * uses TLS, without verifying the server, because it sends nothing secret.
 */
export function askFourLetterWord(
  host: string,
  port: number,
  word: string,
  timeoutMs: number,
  keys: SecureContextOptions | null = null,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const address = { host, port };
    const socket: net.Socket =
      keys === null
        ? net.connect(address, () => socket.end(word))
        : tls.connect({ ...address, ...keys, rejectUnauthorized: false }, () => socket.write(word));
    const chunks: Buffer[] = [];
    socket.setTimeout(timeoutMs, () => socket.destroy(new Error(`no answer within ${timeoutMs} ms`)));
    socket.on('data', (chunk: Buffer) => chunks.push(chunk));
    socket.on('error', reject);
    socket.on('close', () => resolve(Buffer.concat(chunks).toString('utf8')));
  });
}
