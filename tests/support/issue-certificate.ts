import { generateKeyPairSync } from 'node:crypto';
import { isIP } from 'node:net';
import forge from 'node-forge';

/** A key and its certificate, as PEM texts. */
export interface Identity {
  readonly key: string;
  readonly cert: string;
}

export interface CertificateOptions {
  /** Without one, the result is a self-signed CA. */
  readonly issuer?: Identity;
  /** Host names and IP addresses. */
  readonly names?: readonly string[];
  readonly bits?: number;
  readonly digest?: 'sha1' | 'sha256';
}

export function issueCertificate({
  issuer,
  names = [],
  bits = 2_048,
  digest = 'sha256',
}: CertificateOptions = {}): Identity {
  const { publicKey, privateKey: key } = generateKeyPairSync('rsa', {
    modulusLength: bits,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = forge.pki.publicKeyFromPem(publicKey);
  certificate.serialNumber = '01';
  certificate.validity.notBefore = new Date(Date.now() - 86_400_000);
  certificate.validity.notAfter = new Date(Date.now() + 86_400_000);
  certificate.setSubject([{ name: 'commonName', value: issuer === undefined ? 'authority' : 'member' }]);
  certificate.setIssuer([{ name: 'commonName', value: 'authority' }]);
  const altNames = names.map((name) => (isIP(name) === 0 ? { type: 2, value: name } : { type: 7, ip: name }));
  certificate.setExtensions([
    issuer === undefined ? { name: 'basicConstraints', cA: true } : { name: 'subjectAltName', altNames },
  ]);
  certificate.sign(forge.pki.privateKeyFromPem(issuer?.key ?? key), forge.md[digest].create());
  return { key, cert: forge.pki.certificateToPem(certificate) };
}
