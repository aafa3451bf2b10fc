import 'server-only';
import { isReadable } from '@/lib/base/readable';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isKeeperError } from '@/lib/protocol/errors';
import type { ValueGate } from '@/lib/services/core/redaction/gate';

/** Longer values are no names of owners, and are not read. */
const bytesMax = 4_096;
const shownMax = 200;

/** The beginning of a short text; null for anything else, and for what is gone or may not be read. */
export async function shortValue(
  gate: ValueGate,
  client: ZooKeeperClient,
  path: string,
): Promise<string | null> {
  if (await gate.hides(path)) return null;
  try {
    const length = (await client.exists(path)).value?.dataLength ?? 0;
    if (length === 0 || length > bytesMax) return null;
    const { data } = (await client.getData(path)).value;
    if (data === null) return null;
    const text = new TextDecoder('utf-8', { fatal: true }).decode(data).trim();
    return text === '' || !isReadable(text) ? null : text.slice(0, shownMax);
  } catch (error) {
    if (error instanceof TypeError || isKeeperError(error, 'NOAUTH') || isKeeperError(error, 'NONODE'))
      return null;
    throw error;
  }
}
