import { createPrivateKey } from 'node:crypto';
import { foreignText } from '@/lib/base/file-text';
import type { StoreContents } from './contents';

/** PEM blocks. Any text around them is ignored. */
const certificates = /-----BEGIN (?:X509 )?CERTIFICATE-----[^-]+-----END (?:X509 )?CERTIFICATE-----/g;
const privateKeys = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----[^]+?-----END \1-----/;

/** The key may be encrypted. Its certificate comes first, followed by the CA certificates. */
export function readPemStore(content: Buffer, password: string): StoreContents {
  const text = foreignText(content).replaceAll(/\r\n?/g, '\n');
  const found = text.match(certificates) ?? [];
  const [encrypted] = privateKeys.exec(text) ?? [];
  if (encrypted === undefined) return { identities: [], trusted: found };
  const key = createPrivateKey({ key: encrypted, passphrase: password });
  return {
    identities: [{ key: key.export({ type: 'pkcs8', format: 'pem' }).toString(), chain: found }],
    trusted: found,
  };
}
