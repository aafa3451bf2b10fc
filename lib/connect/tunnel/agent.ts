import type { Duplex } from 'node:stream';
import { abortable } from './abortable';
import { SshReader, sshStrings, uint32 } from './ssh-encoding';

/** A client of the SSH agent. The one in ssh2 drops certificates and security keys. */

const messages = { list: 11, keys: 12, sign: 13, signature: 14 } as const;
const signFlags: Readonly<Record<string, number>> = { 'rsa-sha2-256': 2, 'rsa-sha2-512': 4 };
const replyBytesMax = 256 * 1024;

export class SshAgent {
  constructor(
    private readonly socket: string,
    private readonly signal: AbortSignal,
  ) {}

  private async ask(type: number, body: Buffer, expected: number): Promise<SshReader> {
    const { default: ssh2 } = await import('ssh2');
    const opening = new Promise<Duplex>((resolve, reject) =>
      ssh2.createAgent(this.socket).getStream!((error, stream) => (error ? reject(error) : resolve(stream!))),
    );
    const stream = await abortable(opening, this.signal, (late) => late.destroy());
    const reply = new Promise<SshReader>((resolve, reject) => {
      let bytes = Buffer.alloc(0);
      stream.on('error', reject).once('close', () => reject(new Error('the agent closed the connection')));
      stream.on('data', (chunk: Buffer) => {
        bytes = Buffer.concat([bytes, chunk]);
        if (bytes.length < 5) return;
        if (bytes[4] !== expected || bytes.readUInt32BE() > replyBytesMax)
          reject(new Error('the agent refused the request'));
        else if (bytes.length >= 4 + bytes.readUInt32BE()) resolve(new SshReader(bytes, 5));
      });
      stream.write(sshStrings(Buffer.concat([Buffer.from([type]), body])));
    });
    return abortable(reply, this.signal).finally(() => stream.destroy());
  }

  /** Returns its public keys and certificates. */
  async keys(): Promise<Buffer[]> {
    const reader = await this.ask(messages.list, Buffer.alloc(0), messages.keys);
    const keys: Buffer[] = [];
    for (let left = reader.uint32(); left > 0; left -= 1) {
      keys.push(reader.string());
      reader.string();
    }
    return keys;
  }

  async sign(key: Buffer, algorithm: string, data: Buffer): Promise<Buffer> {
    const body = Buffer.concat([sshStrings(key, data), uint32(signFlags[algorithm] ?? 0)]);
    return (await this.ask(messages.sign, body, messages.signature)).string();
  }
}
