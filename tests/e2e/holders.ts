import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';

/** The znodes in which Kafka, HBase and ClickHouse record which server holds a role, with their real names and values. */

/** Encodes a server name like HBase's protobufs: the host and port 16020. */
const serverName = (host: string): Buffer =>
  Buffer.from([0x0a, host.length, ...Buffer.from(host), 0x10, 0x94, 0x7d]);

/** Encodes an HBase message whose field `tag` is a server name. */
const named = (tag: number, host: string): number[] => {
  const name = serverName(host);
  return [tag, name.length, ...name];
};

/**
 * HBase's value format: 0xFF, the combined length of the writer's name and eight random bytes, that name and those
 * bytes, then `PBUF` and a protobuf message.
 */
const hbaseValue = (writer: string, message: readonly number[]): Buffer =>
  Buffer.concat([
    Buffer.from([0xff, 0, 0, 0, writer.length + 8]),
    Buffer.from(writer),
    Buffer.alloc(8, 0x5a),
    Buffer.from('PBUF'),
    Buffer.from(message),
  ]);

const regionServer = 'region-1.example.org,16020,1767225600123';
const hits = '/clickhouse/tables/01/hits';

/** Ephemeral znodes that each identify the holder of a role. */
export const holders: Readonly<Record<string, Buffer>> = {
  '/kafka/controller': Buffer.from(
    '{"version":2,"brokerid":1,"timestamp":"1767225600123","kraftControllerEpoch":-1}',
  ),
  '/hbase/master': hbaseValue('master:16000', named(0x0a, 'master-1.example.org')),
  [`/hbase/rs/${regionServer}`]: hbaseValue('regionserver:16020', [0x08, 0x94, 0x7d]),
  [`${hits}/replicas/ch-1.example.org/is_active`]: Buffer.from("UUID_'6a0f2a2e-8f8e-4c0a-9d53-0d6a3f1f5f10'"),
};
/** An election between two replicas with sequential ephemeral znodes. The first replica leads. */
export const election = `${hits}/leader_election`;
/** A worker's task. It is not ephemeral; its value names the worker that took it. */
export const splitTask = `/hbase/splitWAL/WALs%2F${regionServer.replaceAll(',', '%2C')}-splitting%2Fwal.1767225600456`;

export async function makeHolders(client: ZooKeeperClient): Promise<void> {
  for (const [path, value] of Object.entries(holders)) {
    await ensure(client, parentPath(path));
    await client.create(path, value, openAcl, 'ephemeral');
  }
  await ensure(client, parentPath(splitTask));
  // The task's state (1 means owned) and its owner.
  const task = hbaseValue('regionserver:16020', [0x08, 1, ...named(0x12, 'region-1.example.org')]);
  await client.create(splitTask, task, openAcl, 'persistent');
  await ensure(client, election);
  for (const replica of ['ch-1.example.org', 'ch-2.example.org'])
    await client.create(`${election}/leader_election-`, Buffer.from(replica), openAcl, 'ephemeralSequential');
}

async function ensure(client: ZooKeeperClient, path: string): Promise<void> {
  if (path === '/') return;
  await ensure(client, parentPath(path));
  await client.create(path, null, openAcl, 'persistent').catch((error: unknown) => {
    if (!isKeeperError(error, 'NODEEXISTS')) throw error;
  });
}
