import type { AddressInfo } from 'node:net';
import { FrameReader } from '@/lib/client/framing';
import { startRelay, type Relay } from './relay';

/**
 * Makes our server behave like an older release, following ZooKeeperServer.submitRequest and
 * UnimplementedRequestProcessor in 3.4 and 3.5. An unknown operation gets UNIMPLEMENTED at once, ahead of earlier
 * requests, and the connection closes. So the responses that those releases lose are lost here too.
 */
export interface OlderMember extends Relay {
  /** The codes of the unsupported operations that it received, in order. */
  readonly refused: readonly number[];
  /** The number of connections with a session so far. */
  readonly sessions: () => number;
  /** Acts as another release from the next connection on. */
  become(release: OldRelease): void;
}

export type OldRelease = '3.4.14' | '3.5.10' | 'present';

/** From ZooDefs.OpCode and Request.isValid of each release. */
const unknownSince36 = [22, 103, 104, 105, 106, 107];
const unknown: Readonly<Record<OldRelease, readonly number[]>> = {
  '3.4.14': [15, 16, 17, 18, 19, 20, 21, ...unknownSince36],
  '3.5.10': unknownSince36,
  present: [],
};

const configPath = Buffer.from('/zookeeper/config');

function refusal(xid: number): Buffer {
  const reply = Buffer.alloc(20);
  reply.writeInt32BE(16, 0);
  reply.writeInt32BE(xid, 4);
  reply.writeInt32BE(-6, 16);
  return reply;
}

/** With `isSilent`, it closes the connection without a response, as ClickHouse Keeper does. */
export async function startOlderMember(
  targetPort: number,
  first: OldRelease,
  isSilent = false,
): Promise<OlderMember> {
  const refused: number[] = [];
  let release = first;
  let sessions = 0;
  const relay = await startRelay(targetPort, (client, open) => {
    const codes = unknown[release];
    const { port } = client.address() as AddressInfo;
    const version = release;
    const member = open();
    const frames = new FrameReader(100_000_000, 0);
    let isWord: boolean | null = null;
    let isFirst = true;
    client.on('data', (chunk) => {
      isWord ??= chunk.length === 4;
      if (isWord) return void member.write(chunk);
      frames.push(chunk, ({ bytes }) => {
        if (client.writableEnded) return;
        const code = isFirst ? 0 : bytes.readInt32BE(4);
        if (isFirst) sessions += 1;
        isFirst = false;
        if (codes.includes(code)) {
          refused.push(code);
          return void (isSilent ? client.end() : client.end(refusal(bytes.readInt32BE(0))));
        }
        // 3.4 has no such znode.
        const at = version === '3.4.14' ? bytes.indexOf(configPath) : -1;
        if (at >= 0) bytes.write('/zookeeper/nothin', at);
        const length = Buffer.alloc(4);
        length.writeInt32BE(bytes.length);
        member.write(Buffer.concat([length, bytes]));
      });
    });
    member.on('data', (chunk) => {
      if (client.writableEnded) return;
      if (isWord !== true || version === 'present') return void client.write(chunk);
      const text = chunk
        .toString()
        .replace(/(version[:\t] ?)3\.[^,\n]*/i, `$1${version}-4c25d480e66aadd371de8bd2fd8da255ac140bcf`);
      client.write(text.replaceAll(String(targetPort), String(port)));
    });
  });
  return {
    ...relay,
    refused,
    sessions: () => sessions,
    become: (next) => void (release = next),
  };
}
