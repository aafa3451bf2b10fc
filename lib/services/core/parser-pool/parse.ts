import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { BackupError } from '@/lib/data/backup/error';
import { consoleHost } from '@/lib/config/host';
import { receivedError, sizeOf, type ParserReply } from '@/lib/data/parser-process/messages';
import type { streams, tasks } from '@/lib/data/parser-process/tasks';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parserPool } from './process';

/** Parses values and files in another process, with time and memory limits (docs/reference/limits.md). */

const valueMs = 20_000;
/** The timeout for each part of a file. Most formats are parsed completely before their first part is returned. */
const filePartMs = 120_000;
const batchItems = 500;
const batchBytes = 2 * 1_048_576;

type Tasks = typeof tasks;
type Shared<Task extends keyof Tasks> = Parameters<Tasks[Task]>[0];
type Input<Task extends keyof Tasks> = Parameters<Awaited<ReturnType<Tasks[Task]>>>[0];
export type Result<Task extends keyof Tasks> = Awaited<ReturnType<Awaited<ReturnType<Tasks[Task]>>>>;

/** The caller must refuse or mark an input that exceeds a limit. `exceeded` completes the sentence "Parsing it …". */
export type Outcome<Value> = { readonly value: Value } | { readonly exceeded: string };

function logExceeded(task: string, reason: string): void {
  consoleHost().log.warn(
    { event: 'parserLimit', task, reason },
    'a value or file exceeds a limit of the parser',
  );
}

async function ask(task: string, shared: unknown, inputs: readonly unknown[]): Promise<ParserReply> {
  const parser = await parserPool().take('values');
  try {
    const isKnown = parser.shared.has(task) && parser.shared.get(task) === shared;
    parser.shared.delete(task);
    const reply = await parser.ask({ task, inputs, ...(!isKnown && { shared: { value: shared } }) }, valueMs);
    if ('results' in reply) parser.shared.set(task, shared);
    return reply;
  } finally {
    parserPool().release('values', parser);
  }
}

/** Yields one outcome per input. If a batch exceeds a limit, its inputs are retried singly to find the cause. */
async function* outcomesOf<Task extends keyof Tasks>(
  task: Task,
  shared: Shared<Task>,
  inputs: readonly Input<Task>[],
): AsyncGenerator<Outcome<Result<Task>>, void> {
  let size = inputs.length;
  for (let at = 0; at < inputs.length;) {
    const batch = inputs.slice(at, at + size);
    const reply = await ask(task, shared, batch);
    if ('error' in reply) throw receivedError(reply.error);
    if ('results' in reply) {
      at += reply.results.length;
      for (const value of reply.results) yield { value: value as Result<Task> };
    } else if (batch.length > 1) size = 1;
    else {
      logExceeded(task, reply.exceeded);
      at += 1;
      size = inputs.length;
      yield reply;
    }
  }
}

/** `shared` is sent to a process once, as long as it is the same object. It must not be changed. */
export async function parseOne<Task extends keyof Tasks>(
  task: Task,
  shared: Shared<Task>,
  input: Input<Task>,
): Promise<Outcome<Result<Task>>> {
  return (await outcomesOf(task, shared, [input]).next()).value!;
}

/** Returns the result, or throws TOO_LARGE with `what` in the message. */
export function requireParsed<Value>(outcome: Outcome<Value>, what: string): Value {
  if ('value' in outcome) return outcome.value;
  throw new ApiError('TOO_LARGE', `Parsing ${what} ${outcome.exceeded}.`);
}

/** Parses in batches, and returns the items in their order. An item without an input needs no parser, and has no outcome. */
export async function* parseEach<Task extends keyof Tasks, Item>(
  task: Task,
  shared: Shared<Task>,
  items: Iterable<Item> | AsyncIterable<Item>,
  inputOf: (item: Item) => Input<Task> | null,
): AsyncGenerator<readonly [Item, Outcome<Result<Task>> | null]> {
  const slice = new TimeSlice();
  let batch: (readonly [Item, Input<Task> | null])[] = [];
  let bytes = 0;
  async function* flush() {
    const inputs = batch.flatMap(([, input]) => (input === null ? [] : [input]));
    const outcomes = outcomesOf(task, shared, inputs);
    for (const [item, input] of batch) {
      yield [item, input === null ? null : (await outcomes.next()).value!] as const;
      await slice.yieldIfDue();
    }
    batch = [];
    bytes = 0;
  }
  for await (const item of items) {
    await slice.yieldIfDue();
    const input = inputOf(item);
    if (input === null && batch.length === 0) yield [item, null];
    else {
      batch.push([item, input]);
      bytes += sizeOf(input, true);
      if (batch.length >= batchItems || bytes >= batchBytes) yield* flush();
    }
  }
  yield* flush();
}

type Streams = typeof streams;
type Part<Stream extends keyof Streams> =
  ReturnType<Streams[Stream]> extends AsyncIterable<infer Yielded> ? Yielded : never;

/** Yields the parts of a file. Throws a BackupError if the file exceeds a limit. */
export async function* parseFile<Stream extends keyof Streams>(
  stream: Stream,
  input: Parameters<Streams[Stream]>[0],
): AsyncGenerator<Part<Stream>> {
  const parser = await parserPool().take('files');
  let isOpen = true;
  try {
    for (let next = parser.ask({ stream, input }, filePartMs); ;) {
      const reply = await next;
      if ('exceeded' in reply) {
        logExceeded(stream, reply.exceeded);
        throw new BackupError(`parsing it ${reply.exceeded}`);
      }
      isOpen = 'results' in reply && reply.results.length > 0;
      if ('error' in reply) throw receivedError(reply.error);
      if (!isOpen) return;
      // The process reads ahead while the caller stores this part.
      next = parser.ask({ next: true }, filePartMs);
      yield reply.results[0] as Part<Stream>;
    }
  } finally {
    if (isOpen) parser.end();
    parserPool().release('files', parser);
  }
}
