import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface ReceivedAlert {
  readonly status: string;
  readonly event: string;
  readonly tone: string;
  readonly cluster: string;
  readonly kind: string;
  readonly check?: string;
  readonly target?: string;
  readonly since: string;
  readonly label: string;
  readonly text: string;
  readonly link: string;
  readonly reason?: string;
}

export interface Webhook {
  /** Its path is a secret, as with Slack's webhooks. */
  readonly url: string;
  /** The status that it responds with. */
  status: number;
  /** Returns the alerts that it accepted since the last call. */
  take(): ReceivedAlert[];
  /** The texts that it accepted as a Slack target. */
  readonly chat: string[];
  stop(): Promise<void>;
}

export const webhookSecret = 'hunter2';

export async function startWebhook(status = 200): Promise<Webhook> {
  const accepted: ReceivedAlert[] = [];
  const server = createServer((request, response) => {
    let text = '';
    request.on('data', (chunk) => (text += chunk));
    request.on('end', () => {
      if (hook.status === 200) {
        const body = JSON.parse(text) as { alerts?: ReceivedAlert[]; text?: string };
        accepted.push(...(body.alerts ?? []));
        if (body.text !== undefined) hook.chat.push(body.text);
      }
      // Some servers quote the request in an error.
      response.writeHead(hook.status).end(request.url);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const hook: Webhook = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${webhookSecret}`,
    status,
    chat: [],
    take: () => accepted.splice(0),
    async stop() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return hook;
}
