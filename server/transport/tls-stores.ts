import { X509Certificate, createPrivateKey } from 'node:crypto';
import fs from 'node:fs';
import { readFile as readInPool } from 'node:fs/promises';
import path from 'node:path';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { weakTlsMessage } from '@/lib/base/weak-tls';
import type { StoreConfig, TlsConfig, TlsPrefix } from '@/server/config/ensemble-config';
import { CredentialsError } from './credentials-error';
import type { TlsIdentity, StoreContents } from './key-stores/contents';
import { readJksStore } from './key-stores/jks-store';
import { spellingsOf } from './key-stores/passwords';
import { readPemStore } from './key-stores/pem-store';
import { readPkcs12Store } from './key-stores/pkcs12-store';

/**
 * Key and trust stores (Apache's PEMFileLoader, PKCS12FileLoader and JKSFileLoader). The format is detected from the
 * content, not the name: since Java 9, keytool writes PKCS12 into .jks files, and Java reads both.
 */

type ReadFile = (file: string) => Buffer;
type Read = (content: Buffer, password: string) => StoreContents;

/** The first byte of an ASN.1 sequence, and so of a PKCS12 file. */
const asn1Sequence = 0x30;
const magics: ReadonlyMap<number, Read | string> = new Map<number, Read | string>([
  [0xfeed_feed, readJksStore],
  [0xcece_cece, 'JCEKS'],
]);

function readerOf(content: Buffer): Read | string {
  const magic = content.length < 4 ? 0 : content.readUInt32BE(0);
  return magics.get(magic) ?? (content[0] === asn1Sequence ? readPkcs12Store : readPemStore);
}

const passwordErrorPattern = /password|passphrase|decrypt|cannot recover key/i;

/** Tries every spelling of the password. If none works, throws the error for the original spelling. */
function withPassword<Result>(password: string, open: (spelling: string) => Result): Result {
  let first: unknown = null;
  for (const spelling of spellingsOf(password)) {
    try {
      return open(spelling);
    } catch (error) {
      if (!passwordErrorPattern.test((error as Error).message)) throw error;
      first ??= error;
    }
  }
  throw first;
}

/** A TLS Secret of Kubernetes has the certificate and its key in two files with fixed names. */
const keyFileOf = (location: string): string | null =>
  path.basename(location) === 'tls.crt' ? path.join(path.dirname(location), 'tls.key') : null;

function readWithKey(location: string, readFile: ReadFile): Buffer {
  const content = readFile(location);
  const keyFile = keyFileOf(location);
  if (keyFile === null || content.includes('PRIVATE KEY-----')) return content;
  return Buffer.concat([content, readFile(keyFile)]);
}

/** `key` is the zoo.cfg key, for messages. Throws a CredentialsError. */
export function readStore(
  key: string,
  { location, text, password }: StoreConfig,
  readFile: ReadFile = fs.readFileSync,
): StoreContents {
  let content: Buffer;
  try {
    content = text === undefined ? readFile(location) : Buffer.from(text);
  } catch (error) {
    throw new CredentialsError(`${key}=${location} cannot be read: ${(error as Error).message}.`);
  }
  const read = readerOf(content);
  if (typeof read === 'string')
    throw new CredentialsError(
      `${key}=${location} is a ${read} file, which is not read; convert it with "keytool -importkeystore -srckeystore ${location} -srcstoretype ${read} -destkeystore store.p12 -deststoretype PKCS12".`,
    );
  try {
    return withPassword(password, (spelling) => read(content, spelling));
  } catch (error) {
    const { message } = error as Error;
    throw new CredentialsError(
      passwordErrorPattern.test(message)
        ? `${key}=${location} does not open with its password (${key.replace('location', 'password')}, or its passwordPath): ${message}`
        : `${key}=${location} cannot be used: ${message}.`,
    );
  }
}

/**
 * Picks one identity per key type (RSA, EC), because a TLS handshake chooses by type. As in Java, a currently valid
 * certificate is preferred over an expired one.
 */
function usedIdentities(identities: readonly TlsIdentity[]): readonly TlsIdentity[] {
  const now = new Date();
  const used = new Map<string | undefined, { readonly identity: TlsIdentity; readonly isValid: boolean }>();
  for (const identity of identities) {
    const { validFrom, validTo } = new X509Certificate(identity.chain[0]!);
    const isValid = new Date(validFrom) <= now && now <= new Date(validTo);
    const kind = createPrivateKey(identity.key).asymmetricKeyType;
    const before = used.get(kind);
    if (before === undefined || (isValid && !before.isValid)) used.set(kind, { identity, isValid });
  }
  return [...used.values()].map(({ identity }) => identity);
}

/** Returns one key per type and its certificate chain, as PEM texts. Throws a CredentialsError. */
export function keyOptions(
  prefix: TlsPrefix,
  store: StoreConfig,
  name: 'keyStore' | 'client.keyStore' = 'keyStore',
  readFile: ReadFile = fs.readFileSync,
): { readonly key: string[]; readonly cert: string[] } {
  const key = `${prefix}${name}.location`;
  const contents = readStore(key, store, (file) => readWithKey(file, readFile));
  const complete = contents.identities.filter(({ chain }) => chain.length > 0);
  if (complete.length === 0)
    throw new CredentialsError(`${key}=${store.location} holds no private key with its certificate.`);
  try {
    const identities = usedIdentities(complete);
    const options = {
      key: identities.map((one) => one.key),
      cert: identities.map(({ chain }) => chain.join('\n')),
    };
    createSecureContext(options);
    return options;
  } catch (error) {
    const { message } = error as Error;
    throw new CredentialsError(
      `${key}=${store.location} cannot be used: ${weakTlsMessage(message) ?? message}.`,
    );
  }
}

export function trusted(
  prefix: TlsPrefix,
  store: StoreConfig,
  name: 'trustStore' | 'server.trustStore' = 'trustStore',
  readFile: ReadFile = fs.readFileSync,
): readonly string[] {
  const key = `${prefix}${name}.location`;
  const found = readStore(key, store, readFile).trusted;
  if (found.length === 0)
    throw new CredentialsError(
      `${key}=${store.location} holds no certificate of an authority; add one with "keytool -importcert -keystore ${store.location} -file ca.pem".`,
    );
  try {
    found.forEach((text) => new X509Certificate(text));
  } catch (error) {
    throw new CredentialsError(`${key}=${store.location} cannot be used: ${(error as Error).message}.`);
  }
  return found;
}

export interface SecureContexts {
  readonly dial: SecureContextOptions;
  readonly accept: SecureContextOptions;
}

export function storeFiles({ keyStore, trustStore, clientKeyStore, serverTrustStore }: TlsConfig): string[] {
  return [keyStore, trustStore, clientKeyStore, serverTrustStore].flatMap((store) => store?.location ?? []);
}

/** Like `secureContexts`, without blocking. It reads one file at a time, so a stalled disk holds one thread of the pool. */
export async function reloadContexts(settings: TlsConfig): Promise<SecureContexts> {
  const contents = new Map<string, Buffer | Error>();
  for (const file of storeFiles(settings).flatMap((one) => [one, keyFileOf(one) ?? one]))
    if (!contents.has(file)) contents.set(file, await readInPool(file).catch((error: Error) => error));
  return secureContexts(settings, (file) => {
    const content = contents.get(file)!;
    if (content instanceof Error) throw content;
    return content;
  });
}

/** Reads all stores; throws a CredentialsError. */
export function secureContexts(settings: TlsConfig, readFile: ReadFile = fs.readFileSync): SecureContexts {
  const { prefix, keyStore, trustStore, clientKeyStore, serverTrustStore, protocols, ciphers } = settings;
  const common = {
    ...(keyStore === null ? {} : keyOptions(prefix, keyStore, 'keyStore', readFile)),
    // Without an explicit CA list, Node would trust its default CAs.
    ca: trustStore === null ? [] : [...trusted(prefix, trustStore, 'trustStore', readFile)],
    // As in Java, every certificate of a trust store is a trust anchor, not only a self-signed root.
    allowPartialTrustChain: true,
    minVersion: protocols[0]!,
    maxVersion: protocols.at(-1)!,
    ...(ciphers === null ? {} : { ciphers: ciphers.join(':'), honorCipherOrder: true }),
  };
  return {
    dial:
      clientKeyStore === null
        ? common
        : { ...common, ...keyOptions(prefix, clientKeyStore, 'client.keyStore', readFile) },
    accept:
      serverTrustStore === null
        ? common
        : { ...common, ca: [...trusted(prefix, serverTrustStore, 'server.trustStore', readFile)] },
  };
}
