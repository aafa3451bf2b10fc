import { keyTypeOf, SshReader, sshStrings } from './ssh-encoding';

/** Reads OpenSSH's certificates (PROTOCOL.certkeys). */

export interface Certificate {
  /** The public key that it certifies. */
  readonly key: Buffer;
  readonly isForHost: boolean;
  readonly principals: readonly string[];
  /** Seconds since 1970. */
  readonly validFrom: number;
  readonly validUntil: number;
  readonly hasCriticalOptions: boolean;
  /** The public key of the CA. */
  readonly authority: Buffer;
  readonly signed: Buffer;
  readonly signature: Buffer;
}

export const certificateSuffix = '-cert-v01@openssh.com';

export const isCertificate = (key: Buffer): boolean => keyTypeOf(key).endsWith(certificateSuffix);

export function readCertificate(bytes: Buffer): Certificate {
  const reader = new SshReader(bytes);
  const type = reader.text().replace(certificateSuffix, '');
  // A security key also has the name of its application.
  const isSecurityKey = type.startsWith('sk-');
  const count = (type.endsWith('ed25519') ? 1 : type === 'ssh-dss' ? 4 : 2) + Number(isSecurityKey);
  const [, ...fields] = Array.from({ length: 1 + count }, () => reader.string());
  const key = sshStrings(isSecurityKey ? `${type}@openssh.com` : type, ...fields);
  reader.uint64();
  const isForHost = reader.uint32() === 2;
  reader.string();
  const principals: string[] = [];
  for (const names = new SshReader(reader.string()); !names.isDone;) principals.push(names.text());
  const validFrom = reader.uint64();
  const validUntil = reader.uint64();
  const hasCriticalOptions = reader.string().length > 0;
  reader.string();
  reader.string();
  const authority = reader.string();
  const signed = bytes.subarray(0, reader.offset);
  const signature = reader.string();
  return {
    key,
    isForHost,
    principals,
    validFrom,
    validUntil,
    hasCriticalOptions,
    authority,
    signed,
    signature,
  };
}

/** Returns the key of a certificate, or the key itself. */
export const plainKeyOf = (key: Buffer): Buffer => (isCertificate(key) ? readCertificate(key).key : key);
