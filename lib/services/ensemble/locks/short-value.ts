import 'server-only';
import { isReadable } from '@/lib/base/readable';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isKeeperError } from '@/lib/protocol/errors';
import type { ValueGate } from '@/lib/services/core/redaction/gate';

/** A longer value is unlikely to be an owner's name, so it is not read. */
const bytesMax = 4_096;
const shownMax = 200;

/** Returns the start of a short text value, or null if the value is anything else, missing or unreadable. */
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
    if (text === '' || !isReadable(text)) return null;
    return text.length > shownMax ? `${text.slice(0, shownMax - 1)}…` : text;
  } catch (error) {
    if (error instanceof TypeError || isKeeperError(error, 'NOAUTH') || isKeeperError(error, 'NONODE'))
      return null;
    throw error;
  }
}
