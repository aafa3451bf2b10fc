import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { foreignText } from '@/lib/base/file-text';
import { weakTlsMessage } from '@/lib/base/weak-tls';
import type { ConfigIssueCollector } from './collector';
import { Secret } from './secret';
import { type MemoryInputs, readOrKeep } from './secret-memory';

const certificateHeader = /-----BEGIN (TRUSTED )?CERTIFICATE-----/;
const keyHeader = /-----BEGIN ([A-Z]+ )?PRIVATE KEY-----/;

export interface PemFiles {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** Null for a file that is not configured. */
export interface PemTexts {
  readonly ca: string | null;
  readonly cert: string | null;
  readonly key: Secret | null;
}

interface PemInputs extends MemoryInputs {
  readonly file: { readonly name: string } | null;
}

export function pemOf(
  files: PemFiles,
  field: string,
  inputs: PemInputs,
  collect: ConfigIssueCollector,
): PemTexts {
  const reference = [files.ca, files.cert, files.key];
  return readOrKeep({ field, reference }, inputs, collect, (own, issues) =>
    readPem(files, field, own, issues),
  );
}

function readPem(files: PemFiles, field: string, inputs: PemInputs, collect: ConfigIssueCollector): PemTexts {
  const source = inputs.file?.name ?? '';
  const pem = (name: keyof PemFiles, header: RegExp): string | null => {
    const path = files[name];
    if (path === undefined) return null;
    const where = `${field}.${name}`;
    const text = collect.attempt(source, where, path, () =>
      inputs.readText(path, foreignText).replaceAll(/\r\n?/g, '\n'),
    );
    if (text === null || header.test(text)) return text;
    const issue = { source, field: where, message: `${path} holds no PEM text` };
    if (text.trim() === '') collect.addMissing(issue, path);
    else collect.faults.push(issue);
    return null;
  };
  const key = pem('key', keyHeader);
  const ca = pem('ca', certificateHeader);
  const cert = pem('cert', certificateHeader);
  try {
    // createSecureContext would silently ignore an invalid CA certificate.
    if (ca !== null) new X509Certificate(ca);
    createSecureContext({ cert: cert ?? undefined, key: key ?? undefined });
  } catch (error) {
    // A corrupt file, or a key that does not match the certificate, would otherwise fail every connection attempt.
    const { code, message: text } = error as NodeJS.ErrnoException;
    const weakness = weakTlsMessage(text);
    const message = weakness === null ? `cannot be used (${code ?? text})` : `cannot be used: ${weakness}`;
    collect.faults.push({ source, field, message });
  }
  return { ca, cert, key: key === null ? null : new Secret(key) };
}
