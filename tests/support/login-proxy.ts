import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chmod, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { startChild } from './child';
import { root } from './member';
import { removeDir, tempDir } from './temp';
import { memberKey, memberPem } from './tls-certificates';
import { until } from './wait';

/**
 * nginx as docs/deploy/login-providers.md configures it, with TLS and the console below /console. A mock replaces
 * oauth2-proxy: it answers nginx in the same way, with the user that the test sets.
 */
export interface LoginProxy {
  /** Sets the user who is logged in at the proxy. With null nobody is, but the proxy still lets requests through. */
  admit(person: { readonly name: string; readonly groups: string } | null): void;
  stop(): Promise<void>;
}

export interface LoginProxyOptions {
  readonly port: number;
  /** The console's port. */
  readonly target: number;
}

export async function startLoginProxy({ port, target }: LoginProxyOptions): Promise<LoginProxy> {
  let person: { readonly name: string; readonly groups: string } | null = null;
  const gate = createServer((_request, response) => {
    const headers =
      person === null
        ? {}
        : {
            'x-auth-request-user': Buffer.from(person.name).toString('latin1'),
            'x-auth-request-groups': person.groups,
          };
    response.writeHead(202, headers).end();
  });
  await new Promise<void>((resolve) => gate.listen(0, '127.0.0.1', resolve));
  const dir = await tempDir('login-proxy');
  // The nginx workers run as a different user.
  await chmod(dir, 0o755);
  const certificate = path.join(dir, 'certificate.pem');
  await writeFile(certificate, memberPem + memberKey);
  const page = await readFile(path.join(root, 'docs/deploy/login-providers.md'), 'utf8');
  const changes = [
    ['listen 443 ssl', `listen 127.0.0.1:${port} ssl`],
    ['127.0.0.1:4180', `127.0.0.1:${(gate.address() as AddressInfo).port}`],
    ['127.0.0.1:3000', `127.0.0.1:${target}`],
    ['/etc/ssl/zk.example.com.pem', certificate],
    ['/etc/ssl/zk.example.com.key', certificate],
  ] as const;
  let text = /```nginx\n([^]*?)```/.exec(page)?.[1] ?? '';
  for (const [from, to] of changes) {
    if (!text.includes(from)) throw new Error(`the configuration of the docs has no "${from}"`);
    text = text.replaceAll(from, () => to);
  }
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${dir}/${name};`,
  );
  const file = path.join(dir, 'nginx.conf');
  await writeFile(
    file,
    `daemon off; pid ${dir}/pid; error_log stderr; ${process.getuid?.() === 0 ? 'user root;' : ''}
     events {} http { access_log off; ${temporary.join(' ')} ${text} }`,
  );
  const child = startChild('/usr/sbin/nginx', ['-p', dir, '-c', file, '-e', 'stderr']);
  const stop = async () => {
    await child.stop();
    gate.close();
    gate.closeAllConnections();
    await removeDir(dir);
  };
  try {
    await until('nginx listens', async () => {
      if (!child.running()) return true;
      // nginx rejects plain HTTP on this port, which proves that it is listening.
      return (await fetch(`http://127.0.0.1:${port}/`)).status === 400 ? true : undefined;
    });
    if (!child.running()) throw new Error('it ended');
  } catch (error) {
    await stop();
    throw new Error(`nginx did not start:\n${child.output()}`, { cause: error });
  }
  return { admit: (next) => void (person = next), stop };
}
