import { isApiError } from '@/lib/api/errors';
import { errorOf } from '@/lib/queries/fetcher';
import { LiveClient, type LiveTransport } from '@/lib/queries/live-client';
import type { Output, Send } from '@/components/terminal/commands/context';
import { Terminal } from '@/components/terminal/commands/terminal';
import { askRoute, routes } from './routes';

/** The terminal on the routes of this process. It has no event stream: the browser's tests have watches. */

type Headers = Readonly<Record<string, string>>;

/** A function does something else while the question waits. */
export type Answer = string | (() => Promise<string>);

const find = (wanted: string) => routes.find(({ id }) => id === wanted)!;

export function sendTo(cluster: string, headers: Headers = {}): Send {
  return async (resource, { method = 'GET', query = {}, body, reason = '' } = {}) => {
    const [, id = 'none'] = /\/([\da-f-]+)(\/|$)/.exec(resource) ?? [];
    const { status, text } = await askRoute(
      find(`${method} clusters/[cluster]/${resource.replace(id, '[id]')}`),
      {
        headers: { ...headers, 'x-zoodeck-reason': encodeURIComponent(reason) },
        params: { cluster, id },
        query: new URLSearchParams(query as Record<string, string>).toString(),
        body,
      },
    );
    if (status !== 200) throw errorOf(status, text);
    return JSON.parse(text);
  };
}

function textOf(output: Output): string {
  if ('text' in output)
    return output.text.map((span) => (typeof span === 'string' ? span : span.text)).join('');
  if ('note' in output) return `(${output.note})`;
  if ('job' in output) return `(${output.job.state} ${output.job.items})`;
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
  const terminal = new Terminal({ cluster, version, send: sendTo(cluster, headers), live, history: [] });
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
