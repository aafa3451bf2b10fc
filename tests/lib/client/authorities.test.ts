import fs from 'node:fs';
import path from 'node:path';
import tls from 'node:tls';
import { afterEach, expect, test, vi } from 'vitest';
import { removeDir, tempDir } from '../../support/temp';
import { caPem } from '../../support/tls-certificates';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.resetModules();
});

test('trusts the CAs in NODE_EXTRA_CA_CERTS in addition to Node’s own', async () => {
  const dir = await tempDir('authorities');
  try {
    const file = path.join(dir, 'extra.pem');
    fs.writeFileSync(file, caPem.replace(/\n/g, '\r\n'));
    vi.stubEnv('NODE_EXTRA_CA_CERTS', file);
    vi.resetModules();
    const { systemAuthorities } = await import('@/lib/client/authorities');
    expect(systemAuthorities()).toContain(caPem.trim());
    expect(systemAuthorities()).toContain(tls.rootCertificates[0]!.trim());
  } finally {
    await removeDir(dir);
  }
});
