import { isApiError } from '@/lib/api/errors';
import type { ClusterApi } from '@/lib/queries/api';
import { errorOf } from '@/lib/queries/fetcher';
import { LiveClient, type LiveTransport } from '@/lib/queries/live-client';
import type { Output } from '@/components/terminal/commands/context';
import { Terminal } from '@/components/terminal/commands/terminal';
import { askRoute, routes } from './routes';

/** The terminal, using the routes in this process. It has no event stream, so watches are covered by the browser tests. */

type Headers = Readonly<Record<string, string>>;

/** A function can do something else while the question is pending. */
export type Answer = string | (() => Promise<string>);

const find = (wanted: string) => routes.find(({ id }) => id === wanted)!;

interface Sent {
  readonly id?: string;
  readonly query?: Readonly<Record<string, string | number>>;
  readonly body?: unknown;
  readonly reason?: string;
}

async function send(route: string, cluster: string, headers: Headers, sent: Sent = {}) {
  const { id = 'none', query = {}, body, reason = '' } = sent;
  const { status, text } = await askRoute(find(route), {
    headers: { ...headers, 'x-zoodeck-reason': encodeURIComponent(reason) },
    params: { cluster, id },
    query: new URLSearchParams(query as Record<string, string>).toString(),
    body,
  });
  if (status !== 200) throw errorOf(status, text);
  return JSON.parse(text);
}

export function apiOf(cluster: string, headers: Headers = {}): ClusterApi {
  return ((route: string, sent?: Sent) => send(route, cluster, headers, sent)) as ClusterApi;
}

/** Sends unchecked requests to a cluster's resources, such as `jobs/1f/approval`. */
export function sendTo(cluster: string, headers: Headers = {}) {
  return <Reply>(
    resource: string,
    { method = 'GET', ...sent }: Sent & { method?: string } = {},
  ): Promise<Reply> => {
    const [, id = 'none'] = /\/([\da-f-]+)(\/|$)/.exec(resource) ?? [];
    return send(`${method} clusters/[cluster]/${resource.replace(id, '[id]')}`, cluster, headers, {
      ...sent,
      id,
    });
  };
}

function textOf(output: Output): string {
  if ('text' in output)
    return output.text.map((span) => (typeof span === 'string' ? span : span.text)).join('');
  if ('note' in output) return `(${output.note})`;
  if ('job' in output) return output.job ? `(${output.job.state} ${output.job.items})` : '(review)';
  if ('help' in output) return output.help.join();
  return isApiError(output.failure) ? output.failure.code : (output.failure as Error).message;
}

/** Enters a text in a new terminal and answers its questions. It stops at a question that has no answer. */
export async function typeInto(
  cluster: string,
  text: string,
  answers: readonly Answer[] = [],
  headers: Headers = {},
): Promise<string> {
  const { clusters, version } = JSON.parse((await askRoute(find('GET clusters'), { headers })).text);
  const live = new LiveClient({} as LiveTransport);
  const terminal = new Terminal({ cluster, version, send: apiOf(cluster, headers), live, history: [] });
  const left = [...answers];
  terminal.subscribe(() => {
    if (terminal.getState().question === null) return;
    const next = left.shift();
    if (next === undefined) terminal.stop();
    else if (typeof next === 'string') terminal.answer(next);
    else void next().then((answer) => terminal.answer(answer));
  });
  await terminal.run(
    clusters.find(({ id }: { id: string }) => id === cluster),
    text,
  );
  const { entries } = terminal.getState();
  return entries.flatMap(({ outputs }) => outputs.map(textOf)).join('\n');
}
