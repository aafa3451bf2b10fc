import { JuteWriter } from '@/lib/jute/writer';
import { errorCodes } from '@/lib/protocol/errors';
import { eventStateSyncConnected, xids } from '@/lib/protocol/proto';
import type { Cause } from '@/server/tree/watch-manager';

const noCause: Cause = { zxidHigh: -1, zxidLow: -1 };

/**
 * Encodes watch events: length, ReplyHeader, WatcherEvent. Since 3.9 the header has the zxid of the change, or −1 if
 * the change is older than the watch. All watchers of a change get the same bytes, so the last frame is cached.
 */
export class EventFrames {
  private readonly writer = new JuteWriter();
  private lastType = -1;
  private lastPath = '';
  private lastHigh = 0;
  private lastLow = 0;
  private last: Buffer = Buffer.alloc(0);

  /** Returns the event's frame. The caller must not modify it. */
  of(eventType: number, path: string, cause: Cause | null): Buffer {
    const { zxidHigh, zxidLow } = cause ?? noCause;
    const isSame = zxidLow === this.lastLow && zxidHigh === this.lastHigh && eventType === this.lastType;
    if (isSame && path === this.lastPath) return this.last;
    const { writer } = this;
    writer.reset();
    writer.int(0);
    writer.int(xids.notification);
    writer.int(zxidHigh);
    writer.int(zxidLow);
    writer.int(errorCodes.OK);
    writer.int(eventType);
    writer.int(eventStateSyncConnected);
    writer.ustring(path);
    writer.patchInt(0, writer.size - 4);
    this.lastType = eventType;
    this.lastPath = path;
    this.lastHigh = zxidHigh;
    this.lastLow = zxidLow;
    return (this.last = writer.copy());
  }
}
