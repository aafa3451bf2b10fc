import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { startMember, type Member, type MemberKind } from '../support/member';
import { freePorts } from '../support/ports';

/** Writes a data folder with millions of znodes in seconds, without a server. */

const valueBytes = 100;
const firstZxid = 1n << 32n;

export interface LargeTree {
  /** The leaves, spread evenly over the parents `/m/p0`, `/m/p1` and so on. */
  readonly nodes: number;
  readonly parents?: number;
  /** Included in every hundredth value, so that two trees can differ. */
  readonly variant?: string;
}

export const leafName = (index: number): string => `item-${index}.x`;

/** Starts with the leaf's number. The rest compresses about as well as JSON with ids does. */
function valueOf(index: number, variant: string): Buffer {
  const id = (Math.imul(index, 0x9e3779b1) >>> 0).toString(16);
  const note = index % 100 === 0 ? variant : '';
  const json = `{"number":${index},"id":"${id}","host":"app-${index % 977}.example","note":"${note}`;
  return Buffer.from(`${json.padEnd(valueBytes - 2, '.')}"}`);
}

type Entry = readonly [path: string, data: Buffer, children: number];

function* entries({ nodes, parents = 1_000, variant = 'a' }: LargeTree): Generator<Entry> {
  const none = Buffer.alloc(0);
  yield ['', none, 2];
  yield ['/zookeeper', none, 0];
  yield ['/zookeeper/quota', none, 0];
  yield ['/m', none, parents];
  const each = Math.ceil(nodes / parents);
  for (let parent = 0; parent < parents; parent += 1) {
    const from = Math.min(nodes, parent * each);
    const to = Math.min(nodes, (parent + 1) * each);
    yield [`/m/p${parent}`, none, to - from];
    for (let index = from; index < to; index += 1)
      yield [`/m/p${parent}/${leafName(index)}`, valueOf(index, variant), 0];
  }
}

function writeEntry(writer: JuteWriter, [name, data, children]: Entry, zxid: bigint, time: bigint): void {
  writer.ustring(name);
  writer.buffer(data);
  writer.long(1n);
  for (const value of [zxid, zxid, time, time]) writer.long(value);
  for (const version of [0, children, 0]) writer.int(version);
  writer.long(0n);
  writer.long(zxid);
}

/** Writes `version-2` with one snapshot, and returns the snapshot's path. */
export async function writeLargeTree(dataDir: string, tree: LargeTree): Promise<string> {
  const snapDir = path.join(dataDir, 'version-2');
  await mkdir(snapDir, { recursive: true });
  const pending = entries(tree);
  const time = BigInt(Date.now());
  const zxid = firstZxid + BigInt(tree.nodes + (tree.parents ?? 1_000) + 4);
  let written = firstZxid;
  const writeNodes = (writer: JuteWriter, nodesMax: number): boolean => {
    for (let count = 0; count < nodesMax; count += 1) {
      const next = pending.next();
      if (next.done === true) return false;
      written += 1n;
      writeEntry(writer, next.value, written, time);
    }
    return true;
  };
  const digest = () => ({ zxid, treeDigest: 0n });
  const cursor = { zxid, sessions: [], acls: [{ aclId: 1n, acl: openAcl }], writeNodes, digest };
  return writeSnapshot(cursor, { snapDir, compression: 'none', hasDigest: false, isUrgent: true });
}

/** Starts an ensemble of one member on the folder. Unlike a standalone server, it is a leader that a recorder can follow. */
export async function startLeader(kind: MemberKind, dataDir: string, nodes: number): Promise<Member> {
  const [quorumPort, electionPort] = await freePorts(2);
  await writeFile(path.join(dataDir, 'myid'), '1\n');
  const config = {
    initLimit: 300,
    syncLimit: 10,
    standaloneEnabled: false,
    'server.1': `127.0.0.1:${quorumPort}:${electionPort}`,
  };
  const heapMb = Math.max(1_000, Math.ceil(nodes / 1_400));
  const flags = kind === 'zoodeck' ? [`--max-old-space-size=${heapMb}`] : [];
  return startMember(kind, { dataDir, config, heapMb, flags, readyMs: 900_000 });
}
