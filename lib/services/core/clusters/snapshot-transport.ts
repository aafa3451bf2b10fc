import 'server-only';
import { once } from 'node:events';
import { memberName } from '@/lib/base/connection-string';
import type { Transport } from '@/lib/client/dialer';
import type { Secret } from '@/lib/config/secret';
import type { ClusterSettings } from '@/lib/config/settings';

/** Connects to the process of a read-only snapshot, and never to the members that its data names. */
export const snapshotTransport =
  ({ members }: ClusterSettings, token: Secret, direct: Transport): Transport =>
  async (target, how) => {
    if (memberName(target) !== memberName(members[0]!)) throw new Error('a snapshot has no other members');
    const stream = await direct(target, how);
    try {
      stream.write(token.reveal());
      await once(stream, 'readable', { signal: how.signal });
      if (stream.read() === null) throw new Error('the process of the snapshot closed the connection');
      // A stream notices only in the next tick that it has lost its `readable` listener.
      await new Promise((resolve) => process.nextTick(resolve));
      return stream;
    } catch (error) {
      stream.destroy();
      throw error;
    }
  };
