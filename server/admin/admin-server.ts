import type { ServerResponse } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { AdminServerConfig } from '@/server/config/ensemble-config';
import type { ConnectionGate } from '@/server/net/client-port';
import type { Log } from '@/server/runtime/log';
import { commandNames, runCommand } from './commands';
import { GuardedCommands, guardedNames, takesPost } from './guarded-commands';
import { HttpListener, refuse, sendText } from './http-listener';
import { jsonText } from './json';
import type { ServerActions } from './server-actions';
import type { ServerView } from './server-view';

/** HSTS for one day, as in Apache. */
const strictTransport = 'max-age=86400; includeSubDomains';

/**
 * Serves the commands of `commands.ts` over HTTP or HTTPS, like Apache's JettyAdminServer. Anyone may call it, but
 * callers without permission can change only counters and the trace mask.
 */
export function openAdminServer(
  config: AdminServerConfig,
  view: ServerView,
  actions: ServerActions,
  log: Log,
  gate: ConnectionGate | null = null,
): Promise<HttpListener> {
  const { address, commandUrl, idleTimeoutMs } = config;
  const guarded = new GuardedCommands(config, view, actions);
  // `/commands`, without a trailing slash.
  const root = commandUrl.replace(/\/+$/, '');
  return HttpListener.open({
    name: 'The AdminServer',
    address,
    idleTimeoutMs,
    log,
    gate,
    post: {
      takes: (path) => path.startsWith(`${root}/`) && takesPost(path.slice(root.length + 1)),
      answer(target, body, response) {
        secure(response);
        return guarded.post(target.path.slice(root.length + 1), target, body, response);
      },
    },
    async answer(target, response) {
      const { path, query } = target;
      secure(response);
      if (path === root || path === `${root}/`) return sendIndex(root, response);
      if (!path.startsWith(`${root}/`))
        return refuse(response, 404, `Not found. The commands are at ${root}/.`);
      const name = path.slice(root.length + 1);
      if (await guarded.get(name, target, response)) return;
      const answer = await runCommand(name, view, query);
      await sendText(response, 'application/json', jsonText(answer));
    },
  });
}

function secure(response: ServerResponse): void {
  if ((response.socket as Partial<TLSSocket> | null)?.encrypted)
    response.setHeader('Strict-Transport-Security', strictTransport);
}

function sendIndex(root: string, response: ServerResponse): Promise<void> {
  const link = (name: string): string => `<a href="${root}/${name}">${name}</a>\n<br/>\n`;
  return sendText(response, 'text/html', [...commandNames, ...guardedNames].sort().map(link));
}
