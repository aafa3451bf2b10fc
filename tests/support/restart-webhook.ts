import http from 'node:http';
import { json } from 'node:stream/consumers';

/** The receiver of a rolling restart's webhook. It answers when `restart` has ended, and reports a failure as status 500. */
export function restartWebhook(restart: (memberId: number) => Promise<void>): http.Server {
  return http.createServer((request, response) => {
    json(request)
      .then((body) => restart(Number((body as { id: string }).id)))
      .then(
        () => response.end(),
        (error: unknown) => response.writeHead(500).end(String(error)),
      );
  });
}
