import type { ProtobufHint } from '@/lib/api/protobuf';
import { nullAfterReport } from '@/lib/base/failed-loads';
import { fromBase64, toBase64 } from '@/lib/data/values/bytes';
import type { Schema } from '@/lib/data/values/decoded-value';
import { api } from './api';

/** Decompresses Zstandard on the console's server, which applies the same size limit as the page. */
export async function unpackOnServer(bytes: Uint8Array): Promise<Uint8Array> {
  const body = { data: toBase64(bytes) };
  const { data } = await api('POST zstd', { body });
  return fromBase64(data);
}

/** Caches the schemas of one cluster and revision for all values. */
const cache = new Map<string, Promise<(message: string) => Schema | null>>();

/** Returns a message's schema, or null if no file defines it or the request fails. */
export async function schemaFor(cluster: string, hint: ProtobufHint): Promise<Schema | null> {
  if (hint.fault !== null) return null;
  const key = `${cluster} ${hint.revision}`;
  const schemas = cache.get(key) ?? loadSchemas(cluster);
  cache.clear();
  cache.set(key, schemas);
  try {
    return (await schemas)(hint.message);
  } catch (error) {
    cache.delete(key);
    return nullAfterReport(error);
  }
}

async function loadSchemas(cluster: string) {
  const [{ openSchemas, schemaOf }, { set }] = await Promise.all([
    import('@/lib/data/values/proto/schemas'),
    api('GET clusters/[cluster]/protobuf', { cluster }),
  ]);
  const registry = openSchemas(fromBase64(set));
  return (message: string) => schemaOf(registry, message);
}
