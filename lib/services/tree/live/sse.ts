import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { callerValidator } from '@/lib/services/core/access/caller';
import { requireCurrent } from '@/lib/services/core/clusters/require-current';
import { earlySampler } from '@/lib/services/ensemble/metrics/early-sampler';
import { liveHub } from './feeds';
import { HeldStreams } from './held-streams';
import type { LiveStream, StreamSink } from './stream';

/** A browser counts as slow if its response has this many buffered bytes. */
const unreadBytesMax = 65_536;
/** A stream authenticated by a proxy ends after this time. Browsers reconnect automatically. */
const proxyMs = 600_000;
/** Shared by all clusters, because they share the browser's connections. */
const heldStreams = singleton('heldStreams', () => new HeldStreams());

export const eventStreamHeaders = {
  'content-type': 'text/event-stream; charset=utf-8',
  // Proxies must not cache, modify or buffer the stream.
  'cache-control': 'no-cache, no-transform',
  'x-accel-buffering': 'no',
} as const;

/** Returns the response of GET /events: server-sent events until either side closes it. */
export function eventStream(
  cluster: ClusterSettings,
  request: Request,
  lastEventId: string | null,
): Response {
  const encoder = new TextEncoder();
  let stream: LiveStream | null = null;
  let sink: StreamSink | null = null;
  const mayRead = callerValidator(request, proxyMs, cluster.id);
  const release = heldStreams().hold(request.headers.get('cookie'));
  let open = true;
  const detach = () => {
    if (sink !== null) stream?.detach(sink);
  };
  const body = new ReadableStream<Uint8Array>(
    {
      start(controller) {
        sink = {
          isBrief: release === null,
          mayRead,
          ready: () => open && (controller.desiredSize ?? 0) > 0,
          write: (text) => {
            if (open) controller.enqueue(encoder.encode(text));
          },
          close: () => {
            release?.();
            if (open) controller.close();
            open = false;
          },
        };
        request.signal.addEventListener('abort', detach, { once: true });
        try {
          requireCurrent(cluster);
          const hub = liveHub(cluster);
          stream = hub.open(sink, lastEventId);
          earlySampler(cluster).follow(hub);
        } catch (error) {
          release?.();
          throw error;
        }
      },
      pull() {
        stream?.drain();
      },
      cancel() {
        // The response has already ended, and closing it again would throw.
        open = false;
        release?.();
        detach();
      },
    },
    new ByteLengthQueuingStrategy({ highWaterMark: unreadBytesMax }),
  );
  return new Response(body, { headers: eventStreamHeaders });
}
