import { createPrivateKey, type KeyObject } from 'node:crypto';
import { sshPublicKeyOf } from './signatures';
import { SshReader } from './ssh-encoding';

/** Reads the key formats of ssh-keygen: its own, PEM and PKCS #8. */

interface PrivateKey {
  readonly publicKey: Buffer;
  readonly secret: KeyObject;
}

/** Throws an error that says why the key cannot be used. */
export async function readPrivateKey(written: string, passphrase: string | undefined): Promise<PrivateKey> {
  const text = written.replace(/[ \t]+$/gm, '').trim();
  if (/-----BEGIN (ENCRYPTED |RSA |EC )?PRIVATE KEY-----/.test(text)) {
    const isEncrypted = /BEGIN ENCRYPTED|,ENCRYPTED/.test(text);
    if (isEncrypted && passphrase === undefined)
      throw new Error('the key is encrypted, but no passphrase given');
    let secret: KeyObject;
    try {
      secret = createPrivateKey({ key: text, passphrase });
    } catch (cause) {
      throw new Error(isEncrypted ? 'the passphrase is wrong' : 'the key is damaged', { cause });
    }
    return { secret, publicKey: sshPublicKeyOf(secret) };
  }
  const { default: ssh2 } = await import('ssh2');
  const key = ssh2.utils.parseKey(text, passphrase);
  if (key instanceof Error) throw key;
  if (!key.isPrivateKey()) throw new Error('it is a public key, and no agent has its private key');
  return { secret: createPrivateKey(key.getPrivatePEM()), publicKey: key.getPublicSSH() };
}

/** Reads a `.pub` file, or the public part of a private key in OpenSSH's format, which needs no passphrase. */
export function readPublicKey(text: string): Buffer | null {
  const [, line] = /^[ \t]*(?:ssh|ecdsa|sk)-\S+[ \t]+(AAAA\S+)/m.exec(text) ?? [];
  if (line !== undefined) return Buffer.from(line, 'base64');
  const [, body] = /-----BEGIN OPENSSH PRIVATE KEY-----([^-]*)/.exec(text) ?? [];
  if (body === undefined) return null;
  const reader = new SshReader(Buffer.from(body, 'base64'), 'openssh-key-v1\0'.length);
  // The cipher, the key derivation with its options, and the number of keys.
  for (let field = 0; field < 3; field += 1) reader.string();
  reader.uint32();
  return reader.string();
}
