import { generateKeyPairSync, randomBytes } from 'node:crypto';
import forge from 'node-forge';
import type { Files } from './kubernetes';

/** Creates a new CA. The returned function issues the content of a Secret for some host names, as cert-manager does. */
export function newIssuer(authority: string): (name: string, hosts?: readonly string[]) => Files {
  const newKey = () => {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    return forge.pki.privateKeyFromPem(privateKey.export({ type: 'pkcs1', format: 'pem' }).toString());
  };
  const authorityKey = newKey();
  const sign = (name: string, key: forge.pki.rsa.PrivateKey, extensions: object[]): string => {
    const certificate = forge.pki.createCertificate();
    certificate.publicKey = forge.pki.setRsaPublicKey(key.n, key.e);
    certificate.serialNumber = `01${randomBytes(8).toString('hex')}`;
    certificate.validity.notBefore = new Date(Date.now() - 86_400_000);
    certificate.validity.notAfter = new Date(Date.now() + 365 * 86_400_000);
    certificate.setSubject([{ name: 'commonName', value: name }]);
    certificate.setIssuer([{ name: 'commonName', value: authority }]);
    certificate.setExtensions(extensions);
    certificate.sign(authorityKey, forge.md.sha256.create());
    return forge.pki.certificateToPem(certificate);
  };
  const ca = sign(authority, authorityKey, [{ name: 'basicConstraints', cA: true }]);
  return (name, hosts = [name]) => {
    const key = newKey();
    const altNames = hosts.map((value) => ({ type: 2, value }));
    return {
      'ca.crt': ca,
      'tls.crt': sign(name, key, [{ name: 'subjectAltName', altNames }]),
      'tls.key': forge.pki.privateKeyToPem(key),
    };
  };
}
