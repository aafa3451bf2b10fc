import { spawnSync } from 'node:child_process';
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { get } from 'node:https';
import path from 'node:path';
import { startChild } from './child';
import { root } from './member';
import { freePort } from './ports';
import { removeDir, tempDir } from './temp';
import { memberKey, memberPem } from './tls-certificates';
import { until } from './wait';

/** The web servers of docs/deploy/proxies.md, as it configures them: real programs, with this test's ports and files filled in. */

export const webProxyKinds = ['nginx', 'apache', 'haproxy', 'traefik'] as const;
export type WebProxyKind = (typeof webProxyKinds)[number];

export interface WebProxy {
  /** With TLS, on 127.0.0.1. */
  readonly port: number;
  stop(): Promise<void>;
}

/**
 * The proxies' idle timeout: a third of the usual value, so that tests need not wait for a minute. The console's event
 * streams are never idle for longer than 15 s.
 */
export const idleSeconds = 20;

/** The user who logs in at the proxies. */
export const proxyUser = 'Zoë';
export const proxyLogin = `${proxyUser}:secret`;
const sha256Hash = '$5$zoodeck$cUUyTToeFRfqtNYWuUyo9aLh0OOjTQB6CgAVd/qfggC';
const sha1Hash = '{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=';

const names: Readonly<Record<WebProxyKind, string>> = {
  nginx: 'nginx',
  apache: 'Apache httpd',
  haproxy: 'HAProxy',
  traefik: 'Traefik',
};

/** Traefik has two files. */
const nextFile = '\n# The next file\n';

/** The configuration from the docs page. With `subPath`, uses the page's sub-path line instead of the normal one. */
async function configurationOf(kind: WebProxyKind, subPath: boolean): Promise<string> {
  const page = await readFile(path.join(root, 'docs/deploy/proxies.md'), 'utf8');
  const section = new RegExp(`\n## ${names[kind]}\n([^]*?)\n## `).exec(page)?.[1] ?? '';
  const files = [...section.matchAll(/```\w+\n([^]*?)```/g)].map(([, file]) => file);
  if (files.length === 0) throw new Error(`docs/deploy/proxies.md has no configuration for ${kind}`);
  const text = files.join(nextFile);
  if (!subPath) return text;
  const [, line, other] =
    new RegExp(`^\\| ${names[kind]} +\\| \`+(.+?)\`+ +\\| \`+(.+?)\`+ +\\|$`, 'm').exec(page) ?? [];
  if (line === undefined || other === undefined)
    throw new Error(`docs/deploy/proxies.md has no sub-path for ${kind}`);
  return replaced(text, line, other);
}

/** Removes the lines that the page lists for a console with its own login. */
export async function withoutProxyLogin(text: string, from: 'nginx' | '`zoodeck.yaml`'): Promise<string> {
  const page = await readFile(path.join(root, 'docs/deploy/proxies.md'), 'utf8');
  const section = /\n## With the console's own login\n([^]*?)\n## /.exec(page)?.[1] ?? '';
  const cell = new RegExp(`^\\| ${from} +\\|(.+)\\|$`, 'm').exec(section)?.[1] ?? '';
  const marks = [...cell.matchAll(/`(.+?)`/g)].map(([, mark = '']) => mark);
  if (marks.length === 0) throw new Error(`docs/deploy/proxies.md lists no lines to remove from ${from}`);
  return text
    .split('\n')
    .filter((line) => !marks.some((mark) => line.includes(mark)))
    .join('\n');
}

function replaced(text: string, from: string, to: string): string {
  if (!text.includes(from)) throw new Error(`the configuration has no "${from}"`);
  return text.replaceAll(from, () => to);
}

/** The page is for the newest nginx, and says in a comment what an older one needs. */
function forOlderNginx(text: string, command: string): string {
  const [line = '', since, listen] = /^.* # before nginx ([\d.]+), .*"(listen [^"]+)".*\n/m.exec(text) ?? [];
  if (since === undefined || listen === undefined)
    throw new Error('the configuration has nothing for an older nginx');
  const version = /nginx\/([\d.]+)/.exec(spawnSync(command, ['-v'], { encoding: 'utf8' }).stderr)?.[1] ?? '';
  const isOlder = version.localeCompare(since, 'en', { numeric: true }) < 0;
  const own = text.replace(line, isOlder ? '' : line.replace(/ #.*/, ''));
  return isOlder ? replaced(own, 'listen 443 ssl;', listen) : own;
}

interface Program {
  readonly command: string;
  readonly args: (file: string, dir: string) => readonly string[];
  /** The listen directive in the configuration, and its replacement for the test's port. */
  readonly listens: readonly [string, (port: number) => string];
  /** Wraps the page's snippet in a complete file, with the settings that the package's own configuration has elsewhere. */
  readonly around: (text: string, dir: string, port: number) => string;
}

const modules =
  'mpm_event authn_core authn_file authz_core authz_user auth_basic headers proxy proxy_http http2 ssl socache_shmcb mime reqtimeout';

const programs: Readonly<Record<WebProxyKind, Program>> = {
  nginx: {
    command: '/usr/sbin/nginx',
    args: (file, dir) => ['-p', dir, '-c', file, '-e', 'stderr'],
    listens: ['listen 443', (port) => `listen 127.0.0.1:${port}`],
    around: (text, dir) => `
      daemon off; pid ${dir}/pid; error_log stderr; ${process.getuid?.() === 0 ? 'user root;' : ''}
      events {}
      http {
        access_log off; proxy_read_timeout ${idleSeconds}s;
        ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${dir}/${name};`).join(' ')}
        gzip on; gzip_types *; gzip_proxied any; # the harshest that a site may have
        ${text}
      }`,
  },
  apache: {
    command: '/usr/sbin/apache2',
    args: (file) => ['-D', 'FOREGROUND', '-f', file],
    listens: ['*:443', (port) => `127.0.0.1:${port}`],
    around: (text, dir, port) => `
      ServerRoot ${dir}
      ServerName localhost
      PidFile ${dir}/pid
      ErrorLog "|/bin/cat"
      Mutex file:${dir}
      User www-data
      Group www-data
      Listen 127.0.0.1:${port}
      TypesConfig /dev/null
      Timeout ${idleSeconds}
      RequestReadTimeout header=20-40,minrate=500 body=10,minrate=500
      ${modules
        .split(' ')
        .map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`)
        .join('\n')}
      ${text}`,
  },
  haproxy: {
    command: '/usr/sbin/haproxy',
    args: (file) => ['-db', '-f', file],
    listens: ['bind :443', (port) => `bind 127.0.0.1:${port}`],
    around: (text) =>
      ['client', 'server'].reduce(
        (result, side) => replaced(result, `timeout ${side} 60s`, `timeout ${side} ${idleSeconds}s`),
        text,
      ),
  },
  traefik: {
    command: '/opt/traefik/bin/traefik',
    args: (file) => [`--configFile=${file}`],
    listens: ['address: :443', (port) => `address: 127.0.0.1:${port}`],
    around: (text) => `${text}\nglobal: { checkNewVersion: false, sendAnonymousUsage: false }\n`,
  },
};

export interface WebProxyOptions {
  /** The console's port. */
  readonly target: number;
  readonly subPath?: boolean;
  /** Only for nginx: the console has its own login. */
  readonly withoutLogin?: boolean;
}

export async function startWebProxy(kind: WebProxyKind, options: WebProxyOptions): Promise<WebProxy> {
  const { command, args, listens, around } = programs[kind];
  const dir = await tempDir(kind);
  // The proxy's workers run as a different user.
  await chmod(dir, 0o755);
  const port = await freePort();
  const certificate = path.join(dir, 'certificate.pem');
  const users = path.join(dir, 'users');
  await writeFile(certificate, memberPem + memberKey);
  await writeFile(users, `${proxyUser}:${sha1Hash}\n`);
  let text = await configurationOf(kind, options.subPath ?? false);
  if (kind === 'nginx') text = forOlderNginx(text, command);
  text = replaced(text, listens[0], listens[1](port));
  text = replaced(text, '127.0.0.1:3000', `127.0.0.1:${options.target}`);
  text = replaced(text, '/etc/ssl/zk.example.com.pem', certificate);
  if (kind === 'haproxy') {
    text = replaced(text, 'user operator', `user ${proxyUser}`);
    text = replaced(text, '$5$zoodeck$HASH', sha256Hash);
  } else {
    text = replaced(text, '/etc/ssl/zk.example.com.key', certificate);
    text = replaced(text, '/etc/zoodeck.users', users);
  }
  if (options.withoutLogin) text = await withoutProxyLogin(text, 'nginx');
  const file = path.join(dir, 'configuration.yaml');
  const second = path.join(dir, 'second.yaml');
  if (kind === 'traefik') text = replaced(text, '/etc/traefik/zoodeck.yaml', second);
  const [first = '', more] = text.split(nextFile);
  await writeFile(file, around(first, dir, port));
  if (more !== undefined) await writeFile(second, more);
  const child = startChild(command, args(file, dir));
  const stop = async () => {
    await child.stop();
    await removeDir(dir);
  };
  try {
    // Traefik listens before it knows its routes.
    await until(`${kind} asks for a login`, () => {
      if (!child.running()) return true;
      const path = `${options.subPath ? '/zk' : ''}/${options.withoutLogin ? 'api/clusters' : ''}`;
      const request = { port, host: '127.0.0.1', path, headers: { host: 'zk.example.com' } };
      return new Promise<true | undefined>((resolve, reject) => {
        get({ ...request, agent: false, rejectUnauthorized: false }, (response) => {
          response.resume();
          resolve(response.statusCode === 401 ? true : undefined);
        }).once('error', reject);
      });
    });
    if (!child.running()) throw new Error('it ended');
  } catch (error) {
    await stop();
    throw new Error(`${kind} did not start:\n${child.output()}`, { cause: error });
  }
  return { port, stop };
}
