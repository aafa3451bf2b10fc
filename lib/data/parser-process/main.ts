import { sentError, sizeOf, type ParserReply, type ParserRequest } from './messages';
import { streams, tasks } from './tasks';

/** A parser process. The console limits its heap, and kills it if a reply is late (lib/services/core/parser-pool). */

/** A batch returns early, so that other users get a turn and the console never receives much at once. */
const sliceMs = 100;
const sliceBytes = 4 * 1_048_576;
/** A reply must fit into the console's heap. */
const replyMiBMax = 48;

type Parse = (input: unknown) => unknown;
const prepared = new Map<string, Parse>();
let stream: AsyncIterator<unknown> | undefined;

async function resultsOf(request: ParserRequest): Promise<unknown[]> {
  if (!('task' in request)) {
    if ('stream' in request) stream = streams[request.stream as keyof typeof streams](request.input as never);
    const part = await stream!.next();
    return part.done === true ? [] : [part.value];
  }
  const { task, shared, inputs } = request;
  if (shared !== undefined)
    prepared.set(task, (await tasks[task as keyof typeof tasks](shared.value as never)) as Parse);
  const began = performance.now();
  const results: unknown[] = [];
  let bytes = 0;
  for (const input of inputs) {
    results.push(await prepared.get(task)!(input));
    bytes += sizeOf(results.at(-1), true);
    if (bytes > sliceBytes || performance.now() - began > sliceMs) break;
  }
  return results;
}

async function replyTo(request: ParserRequest): Promise<ParserReply> {
  try {
    const results = await resultsOf(request);
    const fits = sizeOf(results, false) <= replyMiBMax * 1_048_576;
    return fits ? { results } : { exceeded: `produces more than ${replyMiBMax} MiB` };
  } catch (error) {
    const isTooDeep = error instanceof RangeError && error.message.includes('call stack');
    return isTooDeep ? { exceeded: 'overflows the stack' } : { error: sentError(error) };
  }
}

process.on(
  'message',
  (request: ParserRequest) => void replyTo(request).then((reply) => process.send!(reply)),
);
process.on('disconnect', () => process.exit());
