import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { startChild } from './child';
import { freePort } from './ports';
import { removeDir, tempDir } from './temp';
import { memberKey, memberPem } from './tls-certificates';
import { until } from './wait';

/** Exim acting as a corporate mail server. It stores accepted mail in one file and relays nothing. */
export interface MailServer {
  readonly port: number;
  /** All mail that it delivered, each with its `Envelope-to`. */
  mailbox(): Promise<string>;
  /** Makes it accept the recipients that it rejected so far. */
  takeAll(): Promise<void>;
  stop(): Promise<void>;
}

export interface MailServerOptions {
  /** STARTTLS, with the tests' certificate for 127.0.0.1 and localhost. */
  readonly tls: boolean;
  /** Requires a login, and accepts it even without encryption: `zoodeck`, `hunter2`. */
  readonly asksForPassword?: boolean;
  readonly host?: '127.0.0.1' | '::1';
}

/** Rejects every address that begins with `gone`, until the file `back` exists in its folder. */
const configuration = (dir: string, { tls, asksForPassword = false }: MailServerOptions): string => `
primary_hostname = mail.example.org
spool_directory = ${dir}/spool
log_file_path = ${dir}/spool/%slog
pid_file_path = ${dir}/spool/pid
smtp_accept_max_per_connection = 0
host_lookup =
rfc1413_query_timeout = 0s
keep_environment =
queue_only = false
tls_advertise_hosts = ${tls ? '*' : ''}
tls_certificate = ${dir}/certificate.pem
acl_smtp_rcpt = recipient
domainlist local_domains = example.org

begin acl
recipient:
  deny ${asksForPassword ? '!authenticated = *' : 'hosts = :'}
  deny local_parts = ^gone
       condition = \${if exists{${dir}/back}{no}{yes}}
       message = no such user
  accept

begin routers
all:
  driver = accept
  transport = file

begin transports
file:
  driver = appendfile
  file = ${dir}/spool/mailbox
  user = Debian-exim
  envelope_to_add = true

begin authenticators
plain:
  driver = plaintext
  public_name = PLAIN
  server_prompts = :
  server_condition = \${if and{{eq{$auth2}{zoodeck}}{eq{$auth3}{hunter2}}}{yes}{no}}
  server_set_id = $auth2
`;

export async function startMailServer(options: MailServerOptions): Promise<MailServer> {
  const { host = '127.0.0.1' } = options;
  const dir = await tempDir('mail');
  await chmod(dir, 0o755);
  await mkdir(path.join(dir, 'spool'), { mode: 0o777 });
  await chmod(path.join(dir, 'spool'), 0o777);
  await writeFile(path.join(dir, 'certificate.pem'), memberPem + memberKey);
  const file = path.join(dir, 'exim.conf');
  await writeFile(file, configuration(dir, options), { mode: 0o644 });
  const port = await freePort();
  const child = startChild('/usr/sbin/exim4', ['-C', file, '-bdf', '-oX', `<; [${host}]:${port}`]);
  const stop = async (): Promise<void> => {
    await child.stop();
    await removeDir(dir);
  };
  await until(`Exim listens (${child.output()})`, () => {
    if (!child.running()) throw new Error(child.output());
    return new Promise<true>((resolve, reject) => {
      const socket = net.connect(port, host);
      socket.once('error', reject).once('data', () => {
        socket.destroy();
        resolve(true);
      });
    });
  }).catch(async (error: unknown) => {
    await stop();
    throw new Error(child.output(), { cause: error });
  });
  return {
    port,
    mailbox: () => readFile(path.join(dir, 'spool/mailbox'), 'utf8').catch(() => ''),
    takeAll: () => writeFile(path.join(dir, 'back'), ''),
    stop,
  };
}
