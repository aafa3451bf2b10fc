import type { BaseAgent, Client, ParsedKey, SigningRequestOptions } from 'ssh2';
import { certificateSuffix, plainKeyOf } from './certificate';
import type { SshIdentity } from './identities';
import { keyTypeOf, SshReader, sshStrings } from './ssh-encoding';

/**
 * Logs in with identities through ssh2. It labels each signature with the type of the offered key, which is wrong for
 * certificates, and it cannot pass on a security key's signature. So the signed request is written here, with members
 * that ssh2 does not publish. Its version is pinned, and the tests log in at a real sshd.
 */

type Signing = (data: Buffer, done: (signature: Buffer) => void) => void;

interface Protocol {
  authPK(user: string, key: ParsedKey, algorithm?: string, sign?: Signing): void;
  readonly _authsQueue: string[];
  readonly _cipher: { encrypt(packet: Buffer): void };
  readonly _packetRW: {
    readonly write: { allocStart: number; alloc(size: number): Buffer; finalize(packet: Buffer): Buffer };
  };
}

/** Call it after `connect`. */
export function sendWholeSignatures(client: Client): void {
  const protocol = (client as unknown as { _protocol: Protocol })._protocol;
  const authPK = protocol.authPK.bind(protocol);
  const send = (data: Buffer, signature: Buffer): void => {
    // The signed data is the session id, followed by the request.
    const request = data.subarray(4 + new SshReader(data).uint32());
    const payload = Buffer.concat([request, sshStrings(signature)]);
    const { write } = protocol._packetRW;
    const packet = write.alloc(payload.length);
    packet.set(payload, write.allocStart);
    protocol._authsQueue.push('publickey');
    protocol._cipher.encrypt(write.finalize(packet));
  };
  protocol.authPK = (user, key, algorithm, sign) =>
    authPK(user, key, algorithm, sign && ((data) => sign(data, (signature) => send(data, signature))));
}

/** Presents the identities to ssh2 as an agent. */
export async function keyringOf(identities: readonly SshIdentity[]): Promise<BaseAgent> {
  const { default: ssh2 } = await import('ssh2');
  // ssh2 accepts only keys that it has parsed, so each identity inherits from one.
  const parsed = ssh2.utils.parseKey(sshStrings('ssh-ed25519', Buffer.alloc(32, 1))) as ParsedKey;
  const byKey = new Map<unknown, SshIdentity>(
    identities.map((identity) => {
      const type = keyTypeOf(identity.key).replace(
        `ssh-rsa${certificateSuffix}`,
        `rsa-sha2-512${certificateSuffix}`,
      );
      return [Object.assign(Object.create(parsed), { type, getPublicSSH: () => identity.key }), identity];
    }),
  );
  type Done = (error: Error | null, signature?: Buffer) => void;
  return Object.assign(Object.create(ssh2.BaseAgent.prototype) as BaseAgent, {
    getIdentities: (done: (error: null, keys: unknown[]) => void) => done(null, [...byKey.keys()]),
    sign(key: unknown, data: Buffer, { hash = 'sha512' }: SigningRequestOptions, done: Done) {
      const identity = byKey.get(key)!;
      const type = keyTypeOf(plainKeyOf(identity.key));
      const algorithm = type === 'ssh-rsa' && hash !== 'sha1' ? `rsa-sha2-${hash.slice(3)}` : type;
      identity
        .sign(algorithm, data)
        .then((signature) => done(null, signature), done)
        // The connection has ended in the meantime, which fails the login.
        .catch(() => {});
    },
  });
}
