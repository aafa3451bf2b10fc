import { X509Certificate, createPrivateKey } from 'node:crypto';
import { createRequire } from 'node:module';
import type Forge from 'node-forge';
import { toPem, type TlsIdentity, type StoreContents } from './contents';

/**
 * PKCS12 files, including those with Java 8's ciphers (RC2 and Triple DES), which OpenSSL 3 no longer reads. Java
 * trusts a certificate as a CA only if keytool marked it with this attribute.
 */

const trustedOid = '2.16.840.1.113894.746875.1.1';

type Library = typeof Forge;

/** The function that decrypts bags. The library's types omit it. */
interface Ciphers {
  getCipherForPBES2(oid: string, parameters: unknown, password: string): unknown;
}

const load = createRequire(import.meta.url);
let library: Library | null = null;

/** Loaded lazily, because it costs 10 MB. */
function forge(): Library {
  if (library !== null) return library;
  library = load('node-forge') as Library;
  // The library drops attributes that have no name.
  library.pki.oids[trustedOid] = 'authority';
  passUtf8((library.pki as unknown as { pbe: Ciphers }).pbe, library.util.encodeUtf8);
  return library;
}

/** PBES2 needs the password as UTF-8. The older ciphers and the MAC need UTF-16, which the library handles itself. */
function passUtf8(ciphers: Ciphers, encode: (text: string) => string): void {
  const original = ciphers.getCipherForPBES2;
  ciphers.getCipherForPBES2 = (oid, parameters, password) => original(oid, parameters, encode(password));
}

export function readPkcs12Store(content: Buffer, password: string): StoreContents {
  const { asn1, pkcs12, pki, util } = forge();
  const parsed = asn1.fromDer(util.createBuffer(content.toString('latin1')));
  const bags = pkcs12.pkcs12FromAsn1(parsed, password).safeContents.flatMap(({ safeBags }) => safeBags);
  const der = (part: Forge.asn1.Asn1): Buffer => Buffer.from(asn1.toDer(part).getBytes(), 'latin1');
  const keys: string[] = [];
  const certificates: string[] = [];
  const trusted: string[] = [];
  for (const { type, key, cert, asn1: other, attributes } of bags) {
    if (type === pki.oids.certBag) {
      const text = toPem('CERTIFICATE', der(cert ? pki.certificateToAsn1(cert) : other));
      certificates.push(text);
      if ('authority' in (attributes as object)) trusted.push(text);
    } else if (type === pki.oids.keyBag || type === pki.oids.pkcs8ShroudedKeyBag) {
      const info = key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(key)) : other;
      keys.push(toPem('PRIVATE KEY', der(info)));
    }
  }
  return { identities: keys.map((key) => ({ key, chain: chainOf(key, certificates) })), trusted };
}

/** Builds the chain from the key's certificate upwards, as far as the store has it. */
function chainOf(key: string, certificates: readonly string[]): TlsIdentity['chain'] {
  const all = certificates.map((text) => ({ text, certificate: new X509Certificate(text) }));
  const own = createPrivateKey(key);
  const chain: string[] = [];
  let next = all.find(({ certificate }) => certificate.checkPrivateKey(own));
  while (next !== undefined && !chain.includes(next.text)) {
    const { text, certificate } = next;
    chain.push(text);
    next = all.find((one) => certificate.checkIssued(one.certificate));
  }
  return chain;
}
