import http from 'node:http';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { alertEntry, alertTargetOf, type AlertTarget } from '@/lib/config/alert-targets';

/** One alert target of each type. All that they receive is collected as it arrives. */
export interface Receivers {
  readonly targets: AlertTarget[];
  readonly received: { readonly type: string; readonly text: string }[];
}

async function listen(server: net.Server): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return (server.address() as net.AddressInfo).port;
}

function relay(onMail: (mail: string) => void): net.Server {
  return net.createServer((socket) => {
    let mail: string | null = null;
    socket.on('error', () => undefined).write('220 relay\r\n');
    socket.on('data', (chunk) => {
      if (mail !== null && !(mail += chunk.toString()).endsWith('\r\n.\r\n')) return;
      // Both encodings of a body wrap its lines.
      if (mail !== null) onMail(mail.replaceAll(/=?\r\n/g, ''));
      mail = chunk.toString().startsWith('DATA') ? '' : null;
      socket.write(mail === null ? '250 ok\r\n' : '354 go on\r\n');
    });
  });
}

export async function startReceivers(): Promise<Receivers> {
  const received: Receivers['received'] = [];
  const webPort = await listen(
    http.createServer((request, response) => {
      void text(request).then((body) => {
        received.push({ type: request.url!.split('/')[1]!, text: body });
        response.end(request.method === 'GET' ? '[]' : '');
      });
    }),
  );
  const mailPort = await listen(relay((mail) => received.push({ type: 'email', text: mail })));
  const entries = [
    ...['webhook', 'slack', 'alertmanager'].map((type) => ({
      type,
      url: `http://127.0.0.1:${webPort}/${type}`,
    })),
    { type: 'email', smtp: `smtp://127.0.0.1:${mailPort}`, from: 'zk@example.org', to: ['ops@example.org'] },
  ];
  const targets = entries.map((entry) =>
    alertTargetOf(alertEntry.parse({ ...entry, name: entry.type }), () => '')!,
  );
  return { targets, received };
}
