import 'server-only';
import { pause } from '@/lib/client/run-after';
import { consoleHost } from '@/lib/config/host';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** The delay before the connection is aborted, so that the last bytes, which explain the failure, get sent. */
const lastBytesMs = 500;

type MakeFile = (emit: (part: string | Uint8Array) => Promise<void>, gone: () => boolean) => Promise<void>;

export interface DownloadOptions {
  /** The name of the saved file, in ASCII. */
  readonly name: string;
  readonly type: string;
}

/**
 * Streams a file while it is generated, with backpressure. `gone` returns true once the browser has stopped reading. A
 * failure aborts the connection, so that no client mistakes the file for a complete one.
 */
export function downloadOf(make: MakeFile, { name, type }: DownloadOptions): Response {
  const encoder = new TextEncoder();
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
  const writer = writable.getWriter();
  let gone = false;
  writer.closed.catch(() => (gone = true));
  const slice = new TimeSlice();
  const emit = async (part: string | Uint8Array): Promise<void> => {
    await writer.write(typeof part === 'string' ? encoder.encode(part) : part);
    // A fast reader never makes the writer wait.
    await slice.yieldIfDue();
  };
  void make(emit, () => gone)
    .then(() => writer.close())
    .catch(async (error: unknown) => {
      if (gone) return;
      consoleHost().log.warn({ event: 'downloadCut', name, err: error }, 'a download was cut off');
      await pause(lastBytesMs);
      return writer.abort(error);
    })
    .catch(() => undefined);
  return new Response(readable, {
    headers: {
      'content-type': type,
      'content-disposition': `attachment; filename="${name}"`,
      'cache-control': 'no-store',
    },
  });
}

/** Like `downloadOf`, but waits for the first part. A failure before it is thrown, so that the client gets the reason. */
export async function startedDownloadOf(make: MakeFile, options: DownloadOptions): Promise<Response> {
  let response!: Response;
  await new Promise<void>((resolve, reject) => {
    let hasStarted = false;
    response = downloadOf(
      (emit, gone) =>
        make((part) => {
          hasStarted = true;
          resolve();
          return emit(part);
        }, gone).then(resolve, (error: unknown) => {
          if (hasStarted) throw error;
          reject(error);
        }),
      options,
    );
  });
  return response;
}

/** See `downloadQuery`. */
export const isDownloadCheck = (request: Request): boolean =>
  new URL(request.url).searchParams.get('check') === '1';
