import type { ProtobufHint, ProtobufResponse } from '@/lib/api/protobuf';
import type { ZstdResponse } from '@/lib/api/values';
import { fromBase64, toBase64 } from '@/lib/data/values/bytes';
import type { Schema } from '@/lib/data/values/reading';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** Zstandard, unpacked by the console's server, which keeps to the same bound as the page. */
export async function unpackOnServer(bytes: Uint8Array): Promise<Uint8Array> {
  const body = { data: toBase64(bytes) };
  const { data } = await request<ZstdResponse>(apiPaths.zstd(), { method: 'POST', body });
  return fromBase64(data);
}

/** The messages of a cluster, by their revision: read once for all values. */
const held = new Map<string, Promise<(message: string) => Schema | null>>();

/** How values of a message are read; null where no file defines it, or the console does not answer. */
export async function schemaFor(cluster: string, hint: ProtobufHint): Promise<Schema | null> {
  if (hint.fault !== null) return null;
  const key = `${cluster} ${hint.revision}`;
  const schemas = held.get(key) ?? loadSchemas(cluster);
  held.clear();
  held.set(key, schemas);
  try {
    return (await schemas)(hint.message);
  } catch {
    held.delete(key);
    return null;
  }
}

async function loadSchemas(cluster: string) {
  const [{ openSchemas, schemaOf }, { set }] = await Promise.all([
    import('@/lib/data/values/proto/schemas'),
    request<ProtobufResponse>(apiPaths.of(cluster, 'protobuf')),
  ]);
  const registry = openSchemas(fromBase64(set));
  return (message: string) => schemaOf(registry, message);
}
