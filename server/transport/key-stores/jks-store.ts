import { createRequire } from 'node:module';
import type * as Jks from 'jks-js';
import { toPem, type TlsIdentity, type StoreContents } from './contents';

/** JKS files, the default format of keytool up to Java 8. */

const load = createRequire(import.meta.url);

/** The keys must have the same password as the store, as Apache's server requires. */
export function readJksStore(content: Buffer, password: string): StoreContents {
  const { parseJks, decrypt } = load('jks-js') as typeof Jks;
  const identities: TlsIdentity[] = [];
  const trusted: string[] = [];
  for (const entry of parseJks(content, password)) {
    if ('cert' in entry) trusted.push(toPem('CERTIFICATE', entry.cert.value));
    else
      identities.push({
        key: decrypt(entry.protectedPrivateKey, password),
        chain: entry.chain.map(({ value }) => toPem('CERTIFICATE', value)),
      });
  }
  return { identities, trusted };
}
