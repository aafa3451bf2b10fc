import { createPrivateKey } from 'node:crypto';
import { decodeText } from '@/lib/store/files/text-file';
import type { StoreContents } from './contents';

/** Blocks of PEM text, with whatever editors and other tools leave around them. */
const certificates = /-----BEGIN (?:X509 )?CERTIFICATE-----[^-]+-----END (?:X509 )?CERTIFICATE-----/g;
const privateKeys = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----[^]+?-----END \1-----/;

/** A key may be encrypted; its certificate comes first, those of authorities behind it. */
export function readPemStore(content: Buffer, password: string): StoreContents {
  const text = decodeText(content).replaceAll(/\r\n?/g, '\n');
  const found = text.match(certificates) ?? [];
  const [encrypted] = privateKeys.exec(text) ?? [];
  if (encrypted === undefined) return { identities: [], trusted: found };
  const key = createPrivateKey({ key: encrypted, passphrase: password });
  return {
    identities: [{ key: key.export({ type: 'pkcs8', format: 'pem' }).toString(), chain: found }],
    trusted: found,
  };
}
